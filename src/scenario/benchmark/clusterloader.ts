/** Reads a rendered ClusterLoader2 test and its modules into a plan. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { selectorOf } from '../../../spec/objects/index.ts';
import type {
  KindRef,
  LoaderObject,
  LoaderPhase,
  LoaderPlan,
  LoaderStep,
  Pace,
} from '../../../spec/scenario/index.ts';
import { topLevelValues } from '../syntax/flow-style.ts';
import { MeasurementReader } from './clusterloader-measurements.ts';
import type { Settings } from './settings.ts';
import type { Survey } from './survey.ts';

const DEPTH_MAX = 20;
const MODULES_MAX = 5000;

const pauseOf = (load: Settings, rate: string): number =>
  Math.round(NS_PER_S / load.positive(rate));

const PACES: Readonly<Record<string, (load: Settings, name: string) => Pace>> = {
  qpsLoad: (load) => ({ kind: 'bursts', size: 1, pauseNs: pauseOf(load, 'qps') }),
  steppedLoad: (load) => ({
    kind: 'bursts',
    size: load.count('burstSize', undefined, 1),
    pauseNs: load.durationNs('stepDelay'),
  }),
  randomizedLoad: (load) => ({ kind: 'uniform', pauseNs: pauseOf(load, 'averageQps') }),
  poissonLoad: (load) => ({ kind: 'poisson', pauseNs: pauseOf(load, 'expectedActionsPerSecond') }),
  timeLimitedLoad: (load) => ({ kind: 'evenly', overNs: load.durationNs('timeLimit') }),
  randomizedTimeLimitedLoad: (load) => ({ kind: 'randomly', overNs: load.durationNs('timeLimit') }),
  parallelismLimitedLoad: (load) => ({
    kind: 'workers',
    count: load.count('parallelismLimit', undefined, 1),
  }),
  globalQPSLoad: (load, bucket) => ({
    kind: 'limited',
    bucket,
    qps: load.positive('qps'),
    burst: load.count('burst', 1, 1),
  }),
};

function tuningSetOf(set: Settings): [string, Pace] {
  const name = set.text('name');
  // The tool accepts this field, and never uses it.
  set.ignore('initialDelay');
  const loads = Object.keys(PACES);
  const load =
    loads.find((one) => set.has(one)) ?? set.wrong('name', `needs one of ${loads.join(', ')}`);
  return [name, PACES[load](set.group(load), name)];
}

function numbered(prefix: string, first: number, last: number): string[] {
  return Array.from({ length: last - first + 1 }, (_, i) => `${prefix}-${first + i}`);
}

/** A top-level field of a template. Its lines can be indented, or start with an action. */
function typeFieldOf(document: string, field: 'apiVersion' | 'kind'): string | undefined {
  const text = document.replace(/\{\{(?!\{).*?\}\}/gs, '');
  const indent = /^ *(?=[^\s#])/m.exec(text)?.[0] ?? '';
  const unindented = text.replace(new RegExp(`^${indent}`, 'gm'), '');
  // In flow style, a nested field can also start a line.
  const isFlow = /^\s*\{/.test(text.replace(/^\s*#.*/gm, ''));
  const [value] = topLevelValues(isFlow ? text.replace(/^/gm, ' ') : unindented, field);
  return /^[\w./-]+$/.test(value ?? '') ? value : undefined;
}

class StepReader {
  readonly #survey: Survey;
  readonly #prefix: string;
  readonly #paces: ReadonlyMap<string, Pace>;
  readonly #measurements: MeasurementReader;
  #modules = 0;

  constructor(config: Settings, prefix: string, survey: Survey) {
    this.#survey = survey;
    this.#prefix = prefix;
    this.#paces = new Map(config.list('tuningSets').map(tuningSetOf));
    this.#measurements = new MeasurementReader(survey);
  }

  read(config: Settings): LoaderStep[] {
    const steps = this.#stepsOf(config, 0);
    this.#measurements.skipUnread();
    return steps;
  }

  #stepsOf(owner: Settings, depth: number): LoaderStep[] {
    return owner.list('steps').flatMap((step) => {
      const name = step.text('name', '');
      if (step.has('module')) return this.#module(step.group('module'), depth);
      const phases = step.list('phases').map((phase) => this.#phase(phase));
      const measurements = step
        .list('measurements')
        .flatMap((one) => this.#measurements.callsOf(one));
      return { name, phases, measurements };
    });
  }

  #module(reference: Settings, depth: number): LoaderStep[] {
    if (depth === DEPTH_MAX || ++this.#modules > MODULES_MAX) {
      reference.wrong(
        'path',
        'leads to too many modules',
        'look for a module that includes itself',
      );
    }
    const file = this.#survey.files.pathOf(reference.text('path'));
    const module = this.#survey.settings({
      file,
      values: reference.values('params'),
      missingKey: 'default',
    });
    const steps = this.#stepsOf(module, depth + 1);
    // A module can also be a whole test, of which the tool takes only the steps.
    module.ignore('name', 'namespace', 'tuningSets');
    this.#survey.skipUnread(module);
    return steps;
  }

  #phase(phase: Settings): LoaderPhase {
    const namespaces = this.#namespacesOf(phase);
    const replicas = phase.count('replicasPerNamespace', 0);
    const pace =
      this.#paces.get(phase.text('tuningSet')) ??
      phase.wrong('tuningSet', `must be one of ${[...this.#paces.keys()].join(', ')}`);
    const bundle = phase
      .list('objectBundle')
      .map((object) => this.#object(object, namespaces, replicas));
    return { namespaces, replicas, pace, bundle };
  }

  #namespacesOf(phase: Settings): string[] {
    const range = phase.group('namespaceRange');
    const min = range.count('min', 0);
    const names = numbered(range.text('basename', this.#prefix), min, range.count('max', 0, min));
    if (phase.has('namespaceList')) return phase.items('namespaceList').map(String);
    return phase.has('namespaceRange') ? names : [''];
  }

  /** A phase that only deletes renders no sample, as it may lack the template's values. */
  #object(object: Settings, namespaces: readonly string[], replicas: number): LoaderObject {
    const basename = object.text('basename');
    const file = this.#survey.files.pathOf(object.text('objectTemplatePath'));
    const values = { ...object.values('templateFillMap'), BaseName: basename };
    const template = { file, values, missingKey: 'default' } as const;
    const [namespace] = namespaces;
    const copies = replicas * namespaces.length;
    const first = { ...values, Index: 0, Name: `${basename}-0`, Namespace: namespace };
    const samples = copies > 0 ? this.#survey.sample({ ...template, values: first }) : [];
    this.#survey.population.set(`${namespace} ${basename} ${file}`, copies, samples);
    const options = 'listUnknownObjectOptions';
    const labels = object.group(options).group('labelSelector').labels('matchLabels');
    const kinds = this.#kindsOf(file);
    if (kinds.length === 0) object.wrong('objectTemplatePath', 'names a template without a kind');
    return { basename, template, kinds, unknown: object.has(options) ? selectorOf(labels) : null };
  }

  /** Like the tool, it takes the kinds from the template before rendering. */
  #kindsOf(file: string): KindRef[] {
    return this.#survey.files
      .text(file)
      .split(/^---/m)
      .flatMap((document) => {
        const version = typeFieldOf(document, 'apiVersion') ?? 'v1';
        const kind = typeFieldOf(document, 'kind');
        return kind === undefined ? [] : this.#survey.kind(version, kind, true);
      });
  }
}

export function loaderPlanOf(config: Settings, nodes: number, survey: Survey): LoaderPlan {
  const namespace = config.group('namespace');
  const prefix = namespace.text('prefix', '') || 'test';
  const earlier = config.count('automanagedNamespaces', 0);
  namespace.ignore('deleteStaleNamespaces', 'enableExistingNamespaces');
  const plan: LoaderPlan = {
    tool: 'clusterloader2',
    name: config.text('name', 'test'),
    nodes,
    namespaces: numbered(prefix, 1, namespace.count('number', 0) || earlier || 1),
    deletesNamespaces: namespace.boolean('deleteAutomanagedNamespaces', true),
    deleteTimeoutNs: namespace.durationNs('deleteNamespaceTimeout', 600 * NS_PER_S),
    steps: new StepReader(config, prefix, survey).read(config),
  };
  if (plan.steps.length === 0) config.wrong('steps', 'is empty');
  if (Object.keys(config.values('chaosMonkey')).length > 0) {
    survey.skip('step', 'chaosMonkey', "use the cluster's `faults` instead", true);
  }
  for (const dependency of config.list('dependencies')) {
    dependency.ignoreAll();
    survey.skip('step', `dependency ${dependency.text('method', '')}`, 'not modelled', true);
  }
  survey.skipUnread(config);
  return plan;
}
