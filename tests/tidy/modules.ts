/**
 * Defines the allowed imports between modules and where each package may be used.
 * docs/dev/architecture.md draws the layers.
 */
import { posix } from 'node:path';
import ts from 'typescript';
import { type Finding, finding, LAYERS, nodes, type SourceFile } from './sources.ts';

export interface Module {
  readonly what: string;
  /** Modules whose code and types it may import, through their index.ts. */
  readonly code: readonly string[];
  /** Modules from which it may import only types. */
  readonly types?: readonly string[];
  /** Whether it may import node:* modules. Defaults to false. */
  readonly node?: boolean;
}

const BELOW_MODELS = [
  'engine/core',
  'engine/dist',
  'engine/metrics',
  'engine/resource',
  'spec/limits',
];
const MODELS = [
  'models/machine',
  'models/network',
  'models/etcd',
  'models/client',
  'models/faults',
  'spec/objects',
  'models/apiserver',
  'models/client-go',
  'models/scheduler',
  'models/controllers',
  'models/cloud',
  'models/node',
  'models/workload',
  'models/operators',
];
/** Modules that a Kubernetes component may import. It reaches the API only through client-go. */
const COMPONENT = [
  ...BELOW_MODELS,
  'models/machine',
  'models/network',
  'spec/objects',
  'models/client-go',
];

const LIBRARY: Module = {
  what: 'the library, safe in a browser',
  code: [
    'engine/core',
    'src/scenario',
    'src/import',
    'src/run',
    'src/analyze',
    'src/output',
    'src/validation',
    'src/plan',
    'src/study',
    'src/gate',
    'src/host',
    'spec/objects',
    'models/client-go',
  ],
  types: ['engine/resource'],
};

export const MODULES: Readonly<Record<string, Module>> = {
  'engine/core': { what: 'time, events, random streams, digest, mathematics', code: [] },
  'engine/dist': { what: 'distributions and their samplers', code: ['engine/core'] },
  'engine/metrics': { what: 'counters, levels, tallies, selectors', code: ['engine/core'] },
  'engine/resource': {
    what: 'queues that measure themselves',
    code: ['engine/core', 'engine/metrics'],
  },
  'spec/scenario': {
    what: 'types of a resolved scenario',
    code: ['spec/objects'],
    types: ['engine/dist'],
  },
  'spec/units': { what: 'the grammar of numbers, durations and units', code: [] },
  'spec/limits': {
    what: 'how models declare their limits',
    code: ['spec/units'],
    types: ['spec/scenario'],
  },
  'models/machine': {
    what: 'hosts: cores, memory, disks, clocks',
    code: [...BELOW_MODELS, 'spec/scenario'],
  },
  'models/network': {
    what: 'connections, links, partitions',
    code: [...BELOW_MODELS, 'models/machine'],
    types: ['spec/scenario'],
  },
  'models/etcd': {
    what: 'etcd members',
    code: [...BELOW_MODELS, 'models/machine', 'models/network', 'spec/scenario'],
  },
  'models/client': {
    what: 'clients of etcd, stages of a request',
    code: [...BELOW_MODELS, 'models/etcd'],
    types: ['spec/scenario'],
  },
  'models/faults': {
    what: 'faults by the clock, and what clients saw of them',
    code: [
      ...BELOW_MODELS,
      'models/machine',
      'models/network',
      'models/etcd',
      'spec/objects',
      'models/apiserver',
      'models/client-go',
      'models/cloud',
      'models/node',
      'models/workload',
    ],
    types: ['spec/scenario'],
  },
  'spec/objects': {
    what: 'objects of the Kubernetes API, calls and watch events',
    code: ['engine/core', 'spec/units'],
    types: ['engine/metrics'],
  },
  'models/apiserver': {
    what: 'kube-apiserver: request path, priority and fairness, storage, watch cache',
    code: [...BELOW_MODELS, 'models/machine', 'models/network', 'spec/objects', 'models/etcd'],
    types: ['spec/scenario'],
  },
  'models/client-go': {
    what: 'clients of the API: transport, rate limits, informers, work queues, elections',
    code: [...BELOW_MODELS, 'models/machine', 'models/network', 'spec/objects'],
    types: ['spec/scenario'],
  },
  'models/scheduler': {
    what: 'kube-scheduler: queues, plugins, preemption',
    code: COMPONENT,
    types: ['spec/scenario'],
  },
  'models/controllers': {
    what: 'kube-controller-manager: its controllers as reconcile loops',
    code: COMPONENT,
    types: ['spec/scenario'],
  },
  'models/cloud': {
    what: 'cloud-controller-manager, cluster autoscaler, CSI, the cloud behind them',
    code: [...COMPONENT, 'models/scheduler'],
    types: ['spec/scenario'],
  },
  'models/node': {
    what: 'kubelets, runtimes, image pulls, kube-proxies',
    code: COMPONENT,
    types: ['spec/scenario'],
  },
  'models/workload': {
    what: 'what happens to a cluster: objects, churn, requests',
    code: [...COMPONENT, 'spec/scenario'],
  },
  'models/operators': {
    what: 'operators, JobSet, Kueue and agents',
    code: [...COMPONENT, 'spec/scenario', 'models/workload'],
  },
  'src/template': { what: 'Go templates', code: ['engine/core'] },
  'src/scenario': {
    what: 'texts to validated plain data',
    code: [
      'engine/core',
      'engine/dist',
      'engine/metrics',
      'spec/objects',
      'spec/limits',
      'src/template',
    ],
  },
  'src/stalls': {
    what: 'the tails of disks to elections and pauses per day',
    code: ['engine/core', 'engine/dist', 'src/scenario'],
  },
  'src/import': {
    what: 'measurements, dumps and traces to profiles and scenarios',
    code: [
      'engine/core',
      'engine/dist',
      'src/scenario',
      'src/stalls',
      'src/template',
      'spec/objects',
    ],
  },
  'src/run': {
    what: 'builds the cluster of a scenario and drives it',
    code: [...BELOW_MODELS, 'src/scenario', 'src/stalls', 'src/import', ...MODELS],
  },
  'src/executor': {
    what: 'runs a plan: in process, in threads, on workers behind a Redis',
    code: ['engine/core', 'engine/metrics', 'src/run', 'src/scenario', 'src/host'],
    node: true,
  },
  'src/analyze': {
    what: 'replications to verdicts',
    // From the models, it takes the declarations of their limits, and what piles up.
    code: [
      'engine/core',
      'engine/dist',
      'engine/metrics',
      'src/scenario',
      'src/stalls',
      'spec/scenario',
      'spec/limits',
      ...MODELS,
    ],
    types: ['src/run'],
  },
  'src/assess': {
    what: 'the assessment behind every command',
    code: [
      'engine/core',
      'engine/metrics',
      'src/scenario',
      'src/import',
      'src/run',
      'src/analyze',
      'src/host',
    ],
  },
  'src/plan': {
    what: 'the planner: demand, peak, margin, limits and confirmation',
    code: [
      'engine/core',
      'engine/dist',
      'engine/metrics',
      'spec/limits',
      'spec/objects',
      'spec/units',
      'models/machine',
      'models/etcd',
      'models/apiserver',
      'models/scheduler',
      'models/workload',
      'src/scenario',
      'src/import',
      'src/run',
      'src/analyze',
      'src/assess',
      'src/host',
    ],
  },
  'src/output': {
    what: 'summaries to text, Markdown, JSON, CSV',
    code: [
      'engine/core',
      'engine/dist',
      'engine/metrics',
      'src/scenario',
      'src/stalls',
      'src/analyze',
      'src/plan',
      'src/template',
      'spec/objects',
    ],
    types: ['src/run'],
  },
  'src/validation': {
    what: 'simulated against measured',
    code: [...BELOW_MODELS, 'src/scenario', 'src/run', 'src/analyze', 'src/output', ...MODELS],
  },
  'src/observed': {
    what: 'simulated against the metrics of a real cluster',
    code: ['engine/core', 'engine/metrics', 'src/scenario', 'src/import', 'src/analyze'],
    types: ['src/run'],
  },
  'src/study': {
    what: 'questions that take many runs',
    code: [
      'engine/core',
      'src/scenario',
      'src/stalls',
      'src/import',
      'src/run',
      'src/analyze',
      'src/assess',
      'src/plan',
      'src/observed',
      'src/output',
      'src/host',
    ],
  },
  'src/gate': {
    what: 'judges a change against a baseline',
    code: [
      'engine/core',
      'spec/limits',
      'spec/objects',
      'src/scenario',
      'src/import',
      'src/run',
      'src/analyze',
      'src/assess',
      'src/output',
      'src/plan',
      'src/study',
    ],
  },
  'src/repository': {
    what: 'what a repository deploys, rendered by helm and kustomize',
    code: ['engine/core', 'src/import', 'src/gate', 'src/host'],
    node: true,
  },
  'src/host': { what: 'files, signals', code: [], node: true },
  'src/cli': {
    what: 'the command',
    code: [
      'engine/core',
      'engine/dist',
      'engine/metrics',
      'src/scenario',
      'src/stalls',
      'src/import',
      'src/run',
      'src/executor',
      'src/assess',
      'src/repository',
      'src/analyze',
      'src/output',
      'src/validation',
      'src/observed',
      'src/plan',
      'src/study',
      'src/gate',
      'src/host',
    ],
    types: ['spec/objects'],
    node: true,
  },
  'src/compat': { ...LIBRARY, what: 'undocumented exports of the library' },
  'src/index.ts': { ...LIBRARY, code: [...LIBRARY.code, 'src/compat'] },
};

/** Files that may be imported directly instead of through index.ts, each with its reason. */
export const OPEN_FILES: Readonly<Record<string, string>> = {
  'src/run/result.ts': 'plain data, types alone',
  'src/host/encoding.ts': 'safe in a browser',
  'src/host/user-error.ts': 'one class, safe in a browser',
  'src/study/defaults.ts': 'constants: --help must not load the models',
  'src/run/version.ts': 'two constants: --version must not load the models',
  'src/run/failure.ts': 'one class: the error handler must not load the models',
};

/** Each runtime dependency and the files or directories that may import it. */
export const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  '@expo-google-fonts/inter': ['src/cli/png.ts'],
  '@resvg/resvg-wasm': ['src/cli/png.ts'],
  '@streamparser/json': ['src/import/kubernetes/read-json.ts'],
  bullmq: ['src/executor/redis/redis-executor.ts', 'src/executor/redis/serve.ts'],
  'cli-progress': ['src/cli/progress.ts'],
  commander: [
    'src/cli/benchmark/flags.ts',
    'src/cli/command-line.ts',
    'src/cli/command-list.ts',
    'src/cli/commands/',
    'src/cli/corrections.ts',
    'src/cli/help.ts',
    'src/cli/main.ts',
    'src/cli/observed/source-options.ts',
    'src/cli/options.ts',
    'src/cli/program.ts',
    'src/cli/render-options.ts',
    'src/cli/workbench/plan-flags.ts',
  ],
  '@exodus/bytes': ['src/host/encoding.ts'],
  'csv-parse': [
    'src/cli/commands/explain-pod.ts',
    'src/scenario/csv-table.ts',
    'src/validation/rows.ts',
  ],
  'csv-stringify': ['src/output/csv.ts'],
  'hyparquet-writer': ['src/cli/parquet.ts'],
  'fast-priority-queue': ['engine/core/queue/reference-queue.ts'],
  ioredis: ['src/executor/redis/link.ts'],
  picocolors: ['src/cli/io.ts'],
  picomatch: ['src/repository/files/paths.ts'],
  seedrandom: ['engine/core/stream.ts'],
  'simple-statistics': ['src/analyze/statistics/simple-statistics.ts'],
  tinypool: ['src/executor/threads.ts'],
  undici: ['src/cli/observed/http.ts'],
  yaml: [
    'src/scenario/kubernetes/parse-manifest.ts',
    'src/import/replay/node-list.ts',
    'src/scenario/document.ts',
    'src/scenario/print-yaml.ts',
    'src/validation/published-rows.ts',
  ],
};

export interface Import {
  readonly node: ts.Node;
  readonly specifier: string;
  readonly typeOnly: boolean;
}

function isTypeOnly(node: ts.ImportDeclaration | ts.ExportDeclaration): boolean {
  if (ts.isExportDeclaration(node)) return node.isTypeOnly;
  const clause = node.importClause;
  if (clause === undefined) return false;
  if (clause.isTypeOnly) return true;
  const named = clause.namedBindings;
  if (clause.name !== undefined || named === undefined || !ts.isNamedImports(named)) return false;
  return named.elements.length > 0 && named.elements.every((element) => element.isTypeOnly);
}

export function imports(file: SourceFile): Import[] {
  const found: Import[] = [];
  for (const node of nodes(file.tree)) {
    if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
      if (node.moduleSpecifier === undefined || !ts.isStringLiteral(node.moduleSpecifier)) continue;
      found.push({ node, specifier: node.moduleSpecifier.text, typeOnly: isTypeOnly(node) });
    } else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      const argument = node.arguments[0];
      if (ts.isStringLiteral(argument))
        found.push({ node, specifier: argument.text, typeOnly: false });
    } else if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) {
      const { literal } = node.argument;
      if (ts.isStringLiteral(literal))
        found.push({ node, specifier: literal.text, typeOnly: true });
    }
  }
  return found;
}

/**
 * The module of a file: 'engine/core' for 'engine/core/math/pow.ts'.
 */
export function moduleOf(path: string): string {
  const parts = path.split('/');
  if (!LAYERS.includes(parts[0])) return parts[0];
  return parts.slice(0, 2).join('/');
}

function packageOf(specifier: string): string {
  const parts = specifier.split('/');
  return specifier.startsWith('@') ? parts.slice(0, 2).join('/') : parts[0];
}

function checkPackage(file: SourceFile, { node, specifier, typeOnly }: Import): Finding[] {
  const name = packageOf(specifier);
  // Its types only check the importer's field tables, so the package does not depend on it.
  if (name === 'kubernetes-types' && typeOnly && file.path.startsWith('src/import/')) return [];
  const wrappers = PACKAGES[name];
  if (wrappers === undefined)
    return [finding(file, node, `'${specifier}' is not in PACKAGES of tests/tidy/modules.ts`)];
  if (wrappers.some((path) => file.path.startsWith(path))) return [];
  return [finding(file, node, `'${name}' is wrapped by ${wrappers.join(', ')}: import that`)];
}

/** The directories of src/analyze. Each imports only those before it, types included. */
const ANALYSIS = [
  'statistics',
  'cluster',
  'runs',
  'figures',
  'verdicts',
  'diagnosis',
  'remedies',
  'notes',
  'summary.ts',
  'index.ts',
];

function checkDirection(file: SourceFile, node: ts.Node, target: string): Finding[] {
  const [from, to] = [file.path, target].map((path) => path.split('/')[2]);
  if (ANALYSIS.includes(to) && ANALYSIS.indexOf(to) <= ANALYSIS.indexOf(from)) return [];
  const order = ANALYSIS.join(', ');
  return [finding(file, node, `${from} must not import ${to}: the order is ${order}`)];
}

function checkModule(file: SourceFile, { node, specifier, typeOnly }: Import): Finding[] {
  const target = posix.join(posix.dirname(file.path), specifier);
  const from = moduleOf(file.path);
  const to = moduleOf(target);
  if (from === to) return from === 'src/analyze' ? checkDirection(file, node, target) : [];
  const module = MODULES[from];
  const isSpec = ['spec/scenario', 'spec/units'].includes(to) && from.startsWith('src/');
  const may = isSpec || module.code.includes(to) || (typeOnly && (module.types ?? []).includes(to));
  if (!may) {
    const hint = (module.types ?? []).includes(to) ? ' (but for types)' : '';
    return [
      finding(file, node, `${from} must not import ${to}${hint}: see docs/dev/architecture.md`),
    ];
  }
  if (target.endsWith('/index.ts') || target in OPEN_FILES) return [];
  return [finding(file, node, `import ${to}/index.ts, not ${target}`)];
}

/** Imports of one file of src/ or models/ that the table of modules does not allow. */
export function checkImports(file: SourceFile): Finding[] {
  const module = MODULES[moduleOf(file.path)];
  if (module === undefined)
    return [
      finding(file, file.tree, `${moduleOf(file.path)} is no module of tests/tidy/modules.ts`),
    ];
  return imports(file).flatMap((imported) => {
    const { node, specifier } = imported;
    if (specifier.startsWith('node:')) {
      if (module.node) return [];
      return [
        finding(
          file,
          node,
          `'${specifier}': only src/cli, src/executor, src/host, src/repository use node:*`,
        ),
      ];
    }
    if (!specifier.startsWith('.')) return checkPackage(file, imported);
    if (!/\.(ts|mjs|json)$/.test(specifier))
      return [finding(file, node, `'${specifier}': imports end in .ts`)];
    return checkModule(file, imported);
  });
}
