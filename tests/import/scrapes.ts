/** Builds small scrapes, and imports them without a simulation. */
import { ClusterDraft } from '../../src/import/draft/cluster-draft.ts';
import { observe } from '../../src/import/prometheus/observe.ts';
import { NO_WORK } from './support.ts';

export type Values = Record<string, number>;

/** Two scrapes, 100 s apart, of a process that has run for 10,000 s. */
export function scrapes(name: string, gauges: Values, rates: Values, start = 1000) {
  return [10_100, 10_000].map((uptime) => ({
    name: `${name}/${uptime}.txt`,
    text: [
      ...Object.entries({
        process_start_time_seconds: start,
        go_memstats_last_gc_time_seconds: start + 10_000,
        process_resident_memory_bytes: 1e8,
        ...gauges,
      }),
      ...Object.entries({ process_cpu_seconds_total: 0.5, ...rates }).map(([key, rate]) => [
        key,
        rate * uptime,
      ]),
    ]
      .map((pair) => `${pair.join(' ')}\n`)
      .join(''),
  }));
}

export const observed = (inputs: ReturnType<typeof scrapes>) =>
  observe(inputs, { elapsedSeconds: 100 });
export const call = (verb: string, resource: string, more = '') =>
  `apiserver_request_total{verb="${verb}",resource="${resource}"${more}}`;
export const objects = (counts: Values) =>
  Object.fromEntries(
    Object.entries(counts).map(([name, n]) => [`apiserver_storage_objects{resource="${name}"}`, n]),
  );

export function scenario(gauges: Values, rates: Values, own = {}, apiServers = 1) {
  const all = {
    ...objects({
      nodes: 10,
      pods: 100,
      deployments: 20,
      secrets: 500,
      customresourcedefinitions: 7,
    }),
    ...gauges,
  };
  const draft = new ClusterDraft(observed(scrapes('api', all, rates)).observation, {
    name: 'x',
    apiServers,
  });
  for (const step of draft.steps) step.apply({ ...NO_WORK, ...own });
  return draft.text();
}
