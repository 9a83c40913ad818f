/** Collects what both readers find beside the plan: kinds, checks and skipped parts. */
import { createStream, type Stream } from '../../../engine/core/index.ts';
import { isPauseImage, type ResourceName } from '../../../spec/objects/index.ts';
import type {
  BenchmarkCheck,
  BenchmarkFigure,
  BenchmarkScenario,
  KindRef,
  SkippedPart,
  TemplateUse,
  WrittenValue,
} from '../../../spec/scenario/index.ts';
import { kindRefOf } from './kinds.ts';
import { Settings } from './settings.ts';
import { documentsOf, type TemplateFiles } from './template-files.ts';

export interface SampleObject {
  readonly kind: KindRef;
  readonly hasNamespace: boolean;
}

type Findings =
  | 'resources'
  | 'pauseImages'
  | 'clusterKinds'
  | 'operatorKinds'
  | 'checks'
  | 'skipped';

/** An API version outside the groups of Kubernetes itself. */
const CUSTOM_GROUP = /\..*(?<!\.k8s\.io)\//;

export class Survey {
  readonly files: TemplateFiles;
  readonly samples: WrittenValue[] = [];
  readonly #stream: Stream;
  readonly #resources = new Set<ResourceName>();
  readonly #pauseImages = new Set<string>();
  /** Whether each kind that the benchmark's CRDs define is cluster-scoped. */
  readonly #defined = new Map<string, boolean>();
  readonly #operatorKinds = new Set<string>();
  readonly #checks = new Map<string, BenchmarkCheck>();
  readonly #skipped = new Map<string, SkippedPart>();
  #runsPrograms = false;

  constructor(files: TemplateFiles, seed: string) {
    this.files = files;
    this.#stream = createStream(seed, 'benchmark/configuration');
  }

  /** Renders an object template or a patch. */
  #documents(use: TemplateUse): WrittenValue[] {
    const documents = this.#render(use);
    this.samples.push(...documents);
    return documents;
  }

  #render(use: TemplateUse): WrittenValue[] {
    return documentsOf(
      this.files.render(use, () => this.#stream.uniform()),
      use.file,
    );
  }

  settings(use: TemplateUse): Settings {
    return new Settings(this.#first(this.#render(use), use.file), use.file);
  }

  /** Renders one instance of a patch, so that its errors show before the run. */
  samplePatch(use: TemplateUse): void {
    this.#first(this.#documents(use), use.file);
  }

  #first(documents: readonly WrittenValue[], file: string): WrittenValue | undefined {
    if (documents.length > 1)
      this.skip('field', `later documents of ${file}`, 'only the first is read', false);
    return documents[0];
  }

  kind(apiVersion: string, kind: string, isCreated = false): KindRef {
    return kindRefOf(apiVersion, kind, { clusterKinds: this.#clusterKinds(), isCreated });
  }

  /** Renders one instance of an object template, so that its errors show before the run. */
  sample(use: TemplateUse): SampleObject[] {
    return this.#documents(use).map((document) => {
      const manifest = new Settings(document, use.file);
      const kind = this.kind(manifest.text('apiVersion'), manifest.text('kind'), true);
      this.#resources.add(kind.resource);
      if (CUSTOM_GROUP.test(manifest.text('apiVersion'))) this.#operatorKinds.add(kind.kind);
      for (const [, image] of JSON.stringify(document).matchAll(/"image":"([^"]*)"/g)) {
        if (isPauseImage(image)) this.#pauseImages.add(image);
        else this.#runsPrograms = true;
      }
      if (kind.kind === 'CustomResourceDefinition') {
        const spec = manifest.group('spec');
        this.#defined.set(spec.group('names').text('kind'), spec.text('scope', '') === 'Cluster');
      } else if (kind.resource === 'customresources' && !this.#defined.has(kind.kind)) {
        this.skip('kind', kind.kind, 'stored by size, but nothing acts on it', false);
      }
      return { kind, hasNamespace: manifest.group('metadata').text('namespace', '') !== '' };
    });
  }

  skip(part: SkippedPart['part'], name: string, reason: string, isCheck: boolean): void {
    const key = `${part} ${name}`;
    if (!this.#skipped.get(key)?.isCheck) this.#skipped.set(key, { part, name, reason, isCheck });
  }

  /** A field that was not read can be a misspelt limit or rate, so it counts as a check. */
  skipUnread(settings: Settings): void {
    for (const path of settings.unread()) {
      this.skip('field', path.replace(/\[\d+\]/g, ''), 'unknown, and not read', true);
    }
  }

  check(figure: BenchmarkFigure, title: string, limit: number): BenchmarkCheck {
    const plain = title.replace(/[^\w ,.:/-]/g, '_');
    let name = plain;
    for (let n = 2; this.#checks.has(name); n++) name = `${plain} (${n})`;
    this.#checks.set(name, { figure, name, limit });
    return { figure, name, limit };
  }

  #clusterKinds(): string[] {
    return [...this.#defined].flatMap(([kind, isOfCluster]) => (isOfCluster ? kind : []));
  }

  findings(): Pick<BenchmarkScenario, Findings> {
    const grantsAccess =
      this.#resources.has('rolebindings') || this.#resources.has('clusterrolebindings');
    if (grantsAccess && this.#runsPrograms) {
      const reason =
        'they have permissions, but no container runs; add the calls as a `requests` load';
      this.skip('step', 'API calls of its pods', reason, true);
    }
    return {
      resources: [...this.#resources],
      pauseImages: [...this.#pauseImages],
      clusterKinds: this.#clusterKinds(),
      ...(this.#operatorKinds.size > 0 && { operatorKinds: [...this.#operatorKinds] }),
      checks: [...this.#checks.values()],
      skipped: [...this.#skipped.values()],
    };
  }
}
