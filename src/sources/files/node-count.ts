/** Applies `--nodes` to a user's scenario. */
import { UserError } from '../../host/user-error.ts';
import type { ParseOptions } from '../../scenario/experiments/parse-options.ts';
import { GROW_PATH, growthTo } from '../../scenario/kubernetes/grow.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { topLevelValues } from '../../scenario/syntax/flow-style.ts';

const SIZE_SETTING = /(^nodes|kubernetes\.(grow|nodeGroups([^=]*\.count)?))(?==)/;

function nodesError(message: string, hint: string): UserError {
  return new UserError({ code: 'WT8041', message: `--nodes: ${message}`, path: '', hint });
}

/** The `kubernetes.grow` that gives this many nodes; undefined if the file has errors. */
export function growthFor(nodes: number, text: string, options: ParseOptions): number | undefined {
  if (topLevelValues(text, 'kind').includes('Experiment'))
    throw nodesError(`'${options.file}' is an experiment`, `Use -s ${GROW_PATH}=FACTOR.`);
  const { scenario, experiment } = parseScenario(text, withGrowth(options, 1));
  const first = scenario ?? experiment?.points[0]?.scenario;
  if (first === undefined && parseScenario(text, options).problems.length > 0) return undefined;
  const today = first?.kubernetes;
  const factor = today && growthTo(today, nodes);
  if (factor) return factor;
  throw nodesError(
    `'${options.file}' cannot grow to ${nodes} nodes`,
    'It needs worker nodes in kubernetes.nodeGroups, and --nodes includes its control-plane nodes.',
  );
}

/** Throws if a setting, an axis or a range also decides the number of nodes. */
export function refuseOtherGrowth(settings: readonly string[]): void {
  const path = settings.map((setting) => SIZE_SETTING.exec(setting)?.[0]).find(Boolean);
  if (path === undefined) return;
  throw nodesError(
    `this command also sets ${path}`,
    'Remove --nodes, or vary another field. Without --vary, `capacity` grows the cluster.',
  );
}

export function withGrowth(options: ParseOptions, factor: number | undefined): ParseOptions {
  if (factor === undefined) return options;
  const { sweep, overrides = [] } = options;
  const setting = `${GROW_PATH}=${factor}`;
  return sweep === undefined
    ? { ...options, overrides: [setting, ...overrides] }
    : { ...options, sweep: { ...sweep, axes: [setting, ...sweep.axes] } };
}
