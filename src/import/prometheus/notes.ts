/** Collects import messages and drops duplicates. */
export interface ObservedNote {
  readonly level: 'info' | 'warning' | 'error';
  readonly file: string;
  readonly message: string;
  /** The suggested fix, or ''. */
  readonly hint: string;
}

export class Notes {
  readonly list: ObservedNote[] = [];

  /** Adds a message that needs no action from the user. */
  info(file: string, message: string, hint = ''): void {
    this.#add('info', file, message, hint);
  }

  warn(file: string, message: string, hint = ''): void {
    this.#add('warning', file, message, hint);
  }

  /** Adds an error that makes the import fail. */
  fail(file: string, message: string, hint = ''): void {
    this.#add('error', file, message, hint);
  }

  get failed(): boolean {
    return this.list.some(({ level }) => level === 'error');
  }

  #add(level: ObservedNote['level'], file: string, message: string, hint: string): void {
    if (this.list.some((note) => note.file === file && note.message === message)) return;
    this.list.push({ level, file, message, hint });
  }
}
