/** How each benchmark tool's configuration is recognized, and how the tool treats its templates. */
import type { BenchmarkTool } from '../../../spec/scenario/index.ts';
import { hasTopLevel } from '../syntax/flow-style.ts';

interface ToolRules {
  /** The top-level field that marks a configuration. */
  readonly field: string;
  /** Otherwise `/` is the directory of the configuration. */
  readonly hasAbsolutePaths: boolean;
  /** Whether every template has the variables as fields. Otherwise only the configuration has. */
  readonly sharesVariables: boolean;
}

export const TOOL_RULES: Readonly<Record<BenchmarkTool, ToolRules>> = {
  'kube-burner': { field: 'jobs', hasAbsolutePaths: true, sharesVariables: false },
  clusterloader2: { field: 'steps', hasAbsolutePaths: false, sharesVariables: true },
};

// `Object.keys` forgets the type of the keys.
const TOOLS = Object.keys(TOOL_RULES) as readonly BenchmarkTool[];

/** Which tool a configuration is for; null for any other text. */
export function toolOf(text: string): BenchmarkTool | null {
  // A field can follow a template action on its line.
  const has = (field: string): boolean =>
    hasTopLevel(text, field) || new RegExp(`\\}\\}["']?${field}["']? *:`).test(text);
  if (/^apiVersion *:|wavetank\/v\d/m.test(text)) return null;
  return TOOLS.find((tool) => has(TOOL_RULES[tool].field)) ?? null;
}
