/** Reports the parts of a scenario that the run did not test as they were written. */
import { groupsBy } from '../../../engine/core/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult, RunWarning } from '../../run/result.ts';
import type { PointSummary } from '../causes/diagnosis.ts';
import { troubleWarnings } from './gap-notes.ts';
import type { Finding } from './note.ts';
import { versionWarnings } from './version-notes.ts';

const WEBHOOK_METRIC = 'apiserver_admission_webhook_admission_duration_seconds';
/** It has a sample for each request that was dispatched or rejected. */
const SCHEMA_METRIC = 'apiserver_flowcontrol_request_wait_duration_seconds';
const DISPATCHED_METRIC = 'apiserver_flowcontrol_dispatched_requests_total';
const NAMES_MAX = 5;

/** The values of `label` in the series of these metrics that counted anything. */
function seen({ metrics }: PointSummary, label: string, ...names: readonly string[]): Set<string> {
  const used = metrics.filter(
    ({ name, estimates }) => names.includes(name) && (estimates.count?.mean ?? 0) > 0,
  );
  return new Set(used.map(({ labels }) => labels[label]));
}

function listed(names: readonly string[]): string {
  const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '';
  return `${names.slice(0, NAMES_MAX).join(', ')}${more}`;
}

// Only a single unused setting gets a clause: an imported cluster has many that no load reaches.

function webhookWarning(names: readonly string[]): RunWarning {
  const hint = 'Add a load that sends the verbs and resources in the rules of the webhook.';
  if (names.length > 1) {
    return {
      code: 'unused-webhook',
      message: `These webhooks were never called: ${listed(names)}.`,
      hint,
    };
  }
  const clause = `the webhook "${names[0]}" was never called`;
  const message = `The webhook "${names[0]}" was never called, so this run does not test it.`;
  return { code: 'unused-webhook', message, hint, clause };
}

function schemaWarning(names: readonly string[]): RunWarning {
  const hint =
    'Compare its subjects, verbs and resources with the loads. A schema with a lower ' +
    '`precedence` takes the requests first.';
  if (names.length > 1) {
    const message = `These flow schemas matched no request: ${listed(names)}.`;
    return { code: 'unused-flow-schema', message, hint };
  }
  const clause = `the flow schema "${names[0]}" matched nothing`;
  const message = `The flow schema "${names[0]}" matched no request in this run.`;
  return { code: 'unused-flow-schema', message, hint, clause };
}

/** Fields with the same reason share a warning. */
function fieldWarnings({ fieldNotes = [] }: Scenario): RunWarning[] {
  const ofFields = fieldNotes.filter(({ kind }) => kind !== 'trouble');
  return groupsBy(ofFields, ({ kind, text }) => `${kind} ${text}`).map((notes) => {
    const [{ kind, text }] = notes;
    const paths = listed(notes.map(({ path }) => path));
    if (kind === 'approximated') {
      return {
        code: 'approximated-field',
        message: `Approximated in ${paths}: ${text}.`,
        hint: '',
      };
    }
    const [has, it] = notes.length === 1 ? ['has', 'It needs'] : ['have', 'They need'];
    return {
      code: 'idle-field',
      message: `${paths} ${has} no effect here.`,
      hint: `${it} ${text}.`,
    };
  });
}

function flagWarnings({ etcd, kubernetes }: Scenario): (RunWarning & { subject: string })[] {
  const flags = [...etcd.flagsWithoutEffect, ...(kubernetes?.flagsWithoutEffect ?? [])];
  if (flags.length === 0) return [];
  return [
    {
      code: 'flags-without-effect',
      subject: flags.join(' '),
      message: `These flags have no effect in the simulation: ${flags.join(', ')}.`,
      hint:
        'They are accepted so that you can paste real settings, but their behaviour is not ' +
        'modelled.',
    },
  ];
}

/** The warnings about fields and flags that need no run. */
export function settingWarnings(scenario: Scenario): RunWarning[] {
  return [
    ...troubleWarnings(scenario),
    ...versionWarnings(scenario),
    ...fieldWarnings(scenario),
    ...flagWarnings(scenario),
  ];
}

/** The flow schemas and webhooks that no request reached. */
function unreached(
  summary: PointSummary,
  { kubernetes }: Scenario,
  runs: readonly RunResult[],
): RunWarning[] {
  if (kubernetes === null || runs.some(({ interrupted }) => interrupted)) return [];
  const unused = (all: readonly { name: string }[], used: ReadonlySet<string>): string[] => [
    ...new Set(all.map(({ name }) => name).filter((name) => !used.has(name))),
  ];
  // A schema that cannot match any request already has a warning that says why.
  const reported = runs[0].warnings.flatMap(({ flowSchemas = [] }) => flowSchemas);
  const matched = seen(summary, 'flow_schema', SCHEMA_METRIC, DISPATCHED_METRIC);
  const schemas = unused(kubernetes.apiServer.flowSchemas, new Set([...matched, ...reported]));
  const own = kubernetes.apiServer.webhooks.filter(({ operator }) => operator === undefined);
  const webhooks = unused(own, seen(summary, 'name', WEBHOOK_METRIC));
  return [
    ...(schemas.length > 0 ? [schemaWarning(schemas)] : []),
    ...(webhooks.length > 0 ? [webhookWarning(webhooks)] : []),
  ];
}

function findingsOf(warnings: readonly RunWarning[], point: number): Finding[] {
  return warnings.map((warning) => ({ subject: warning.message, ...warning, point, weight: 0 }));
}

export function settingFindings(scenario: Scenario, point: number): Finding[] {
  return findingsOf(settingWarnings(scenario), point);
}

export function unusedSettings(
  summary: PointSummary,
  scenario: Scenario,
  runs: readonly RunResult[],
): Finding[] {
  const warnings = [...settingWarnings(scenario), ...unreached(summary, scenario, runs)];
  return findingsOf(warnings, summary.point);
}
