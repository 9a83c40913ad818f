/** The error that ends a command after Ctrl-C. */

export class Interrupted extends Error {}
