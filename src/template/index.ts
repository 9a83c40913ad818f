/** Go's text/template, with the functions of kube-burner and ClusterLoader2. */
export { TemplateError } from './errors.ts';
export { cleanPath } from './functions/strings.ts';
export { rfc3339 } from './functions/time.ts';
export { fieldsIn, hasLogic, mapLiterals } from './literal-text.ts';
export { logicIn, quotedVariablesIn } from './logic.ts';
export type { RenderOptions } from './runtime.ts';
export { type Dialect, parseTemplate, type Template } from './template.ts';
