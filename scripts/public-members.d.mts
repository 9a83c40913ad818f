/** By the name of a class or an interface. */
export type PublicMembers = ReadonlyMap<string, readonly string[]>;

export function parsePublicMembers(text: string): PublicMembers;
/** `Type.member` for each member in a declaration file. */
export function membersIn(text: string): string[];
/** A type that is not listed stays whole. */
export function withPublicMembers(text: string, listed: PublicMembers): string;
export function removeInternalMembers(directory: string, listFile: string): void;
