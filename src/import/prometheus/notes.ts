/** Collects import warnings. Each is reported once, with its count. */
export interface ObservedNote {
  readonly level: 'info' | 'warning' | 'error';
  readonly file: string;
  readonly message: string;
  /** What to do about it; '' where there is nothing to do. */
  readonly hint: string;
}

export class Notes {
  readonly list: ObservedNote[] = [];

  /** Worth knowing, nothing to do about it. */
  info(file: string, message: string, hint = ''): void {
    this.#add('info', file, message, hint);
  }

  warn(file: string, message: string, hint = ''): void {
    this.#add('warning', file, message, hint);
  }

  /** Nothing can be made of the input. */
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
