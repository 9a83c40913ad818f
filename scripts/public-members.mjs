// Keeps the members of classes out of the published types, unless public-members.txt has them.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

// An import would scan the whole compiler for its exports, which doubles the time to load it.
const ts = createRequire(import.meta.url)('typescript');

export function parsePublicMembers(text) {
  const entries = text.replace(/^#.*/gm, '').matchAll(/^(\w+):(.*(?:\n .*)*)/gm);
  return new Map([...entries].map(([, type, names]) => [type, names.match(/\S+/g) ?? []]));
}

/** The classes and interfaces of a declaration file. */
function typesIn(text) {
  const file = ts.createSourceFile('types.d.ts', text, ts.ScriptTarget.Latest);
  return file.statements
    .filter((node) => ts.isClassDeclaration(node) || ts.isInterfaceDeclaration(node))
    .map((node) => ({
      name: node.name.text,
      // Constructors stay. So does `#private`, which keeps a class apart from others of its shape.
      members: node.members
        .filter(({ name }) => name !== undefined && !ts.isPrivateIdentifier(name))
        .map(({ name, pos, end }) => ({ name: name.getText(file), pos, end })),
    }));
}

export function membersIn(text) {
  return typesIn(text).flatMap((type) => type.members.map(({ name }) => `${type.name}.${name}`));
}

export function withPublicMembers(text, listed) {
  return typesIn(text)
    .filter((type) => listed.has(type.name))
    .flatMap((type) => type.members.filter(({ name }) => !listed.get(type.name).includes(name)))
    .reduceRight((rest, { pos, end }) => rest.slice(0, pos) + rest.slice(end), text);
}

/** A parameter's pattern, such as `{ waits }: Disk`, can name a member that is removed. */
function withPlainParameters(text, listed) {
  return text.replace(/(?<=\(|, )\{[^{}]*\}(?=\??: (\w+))/g, (pattern, type) =>
    listed.has(type) ? type[0].toLowerCase() + type.slice(1) : pattern,
  );
}

export function removeInternalMembers(directory, listFile) {
  const listed = parsePublicMembers(readFileSync(listFile, 'utf8'));
  for (const name of readdirSync(directory, { recursive: true })) {
    if (!name.endsWith('.d.ts')) continue;
    const path = join(directory, name);
    const text = readFileSync(path, 'utf8');
    const types = text.match(/(?<=\b(?:class|interface) )\w+/g) ?? [];
    const declaresListed = types.some((type) => listed.has(type));
    const kept = declaresListed ? withPublicMembers(text, listed) : text;
    writeFileSync(path, withPlainParameters(kept, listed));
  }
}
