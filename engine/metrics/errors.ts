/** The error for a run that asks for more metrics than the registry's limits allow. */
export class MetricsLimitError extends Error {
  readonly code: string;
  readonly hint: string;

  constructor(code: string, message: string, hint: string) {
    super(`${code}: ${message} (${hint})`);
    this.name = 'MetricsLimitError';
    this.code = code;
    this.hint = hint;
  }
}
