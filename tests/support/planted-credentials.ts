/** Puts dummy credentials into manifests, at random places and in random YAML styles. */
import { Document, type Scalar, visit } from 'yaml';
import { createStream, type Stream } from '../../engine/core/index.ts';

const STYLES: readonly Scalar.Type[] = [
  'PLAIN',
  'QUOTE_SINGLE',
  'QUOTE_DOUBLE',
  'BLOCK_LITERAL',
  'BLOCK_FOLDED',
];
const ALPHABETS = ['abcdefghilmnoprstu', '23456789', 'ABCDEFabcdef23456789'];
const SIGNS = ['', '-', ' ', ': ', ' #', '"', "'", '\\', '\n', '$', '=', '/', ',', '%', 'é', '@'];
const KEYS = ['password', 'auth', 'color', 'value', 'name', 'image', 'dsn'];
const NUMBER_KEYS = ['apiKey', 'code', 'id', 'port', 'replicas'];

export class Planter {
  readonly #planted: string[] = [];
  readonly #numbers: string[] = [];
  readonly #random: Stream;

  constructor(seed: string) {
    this.#random = createStream(seed, 'credentials');
  }

  #pick<T>(items: ArrayLike<T>): T {
    return items[this.#random.u32() % items.length];
  }

  /** Keeps each field with a chance of two in three. */
  #some(fields: object): object {
    return Object.fromEntries(Object.entries(fields).filter(() => this.#random.uniform() < 2 / 3));
  }

  word(): string {
    const alphabet = this.#pick(ALPHABETS);
    const word = Array.from({ length: 11 }, () => this.#pick(alphabet)).join('');
    this.#planted.push(word);
    return word;
  }

  text(): string {
    return this.word() + this.#pick(SIGNS) + this.word();
  }

  number(): number {
    const digits = Array.from({ length: this.#pick([7, 8, 9]) }, () => this.#pick('23456789'));
    this.#numbers.push(digits.join(''));
    return Number(digits.join(''));
  }

  /** For a place without a schema, which also takes numbers and nested maps. */
  settings(): object {
    return {
      ...this.map(),
      [this.#pick(NUMBER_KEYS)]: this.number(),
      env: [{ name: 'A', value: this.number() }],
      [this.word()]: { [this.#pick(NUMBER_KEYS)]: this.number(), [this.number()]: true },
    };
  }

  map(): Record<string, string> {
    return { [this.#pick(KEYS)]: this.text(), [this.#pick(KEYS)]: this.word(), [this.word()]: 'a' };
  }

  /** The planted words that the text has, also as Base64. */
  foundIn(text: string): string[] {
    // A simulated figure can have the digits of a number in it by chance.
    const whole = new Set(text.match(/(?<!\d\.?)\d{7,9}(?!\d)/g));
    const words = this.#planted.filter(
      (word) => text.includes(word.slice(1)) || text.includes(btoa(word)),
    );
    return [...words, ...this.#numbers.filter((one) => whole.has(one))];
  }

  #podSpec(cpu: string): object {
    const httpGet = {
      port: 80,
      path: `/?key=${this.word()}`,
      httpHeaders: [{ name: 'A', value: this.text() }],
    };
    const container = {
      name: 'main',
      image: 'registry.test/web:1',
      resources: { requests: { cpu } },
      ...this.#some({
        command: ['sh', '-c', `login ${this.word()}; sleep 3600`],
        args: [`--${this.#pick(KEYS)}`, this.text(), `--url=https://me:${this.word()}@db`],
        env: [{ value: this.text(), name: this.#pick(KEYS) }],
        workingDir: this.text(),
        livenessProbe: { httpGet },
        lifecycle: { preStop: { exec: { command: ['sh', '-c', `KEY=${this.word()} sleep 1`] } } },
      }),
    };
    return {
      containers: [container],
      ...this.#some({
        volumes: [{ name: 'a', csi: { driver: 'a', volumeAttributes: this.map() } }],
        dnsConfig: { options: [{ name: 'a', value: this.text() }] },
      }),
    };
  }

  /** A Deployment whose pod asks for `cpu`, a Secret, a ConfigMap and a custom resource. */
  objects(cpu: string): object[] {
    const labels = { auth: 'oidc' };
    const metadata = () => ({ labels, ...this.#some({ annotations: this.map() }) });
    const head = (apiVersion: string, kind: string) => ({
      apiVersion,
      kind,
      metadata: { name: 'web', ...metadata() },
    });
    const template = { metadata: metadata(), spec: this.#podSpec(cpu) };
    return [
      {
        ...head('apps/v1', 'Deployment'),
        spec: { replicas: 2, selector: { matchLabels: labels }, template },
      },
      { stringData: this.map(), data: { a: btoa(this.word()) }, ...head('v1', 'Secret') },
      { ...head('v1', 'ConfigMap'), data: { ...this.map(), file: JSON.stringify(this.map()) } },
      { ...head('example.test/v1', 'Database'), spec: { ...this.settings(), users: [this.map()] } },
    ];
  }

  /** JSON, or YAML with any style of scalar, flow collections, aliases, tags and comments. */
  yaml(value: object): string {
    const isChosen = (): boolean => this.#random.uniform() < 0.15;
    if (isChosen()) return `${JSON.stringify(value, null, 1)}\n`;
    const document = new Document(value);
    document.commentBefore = ` ${this.word()}`;
    visit(document, {
      Collection: (_, node) => {
        node.flow = isChosen();
      },
      Scalar: (key, node) => {
        if (key === 'key' || typeof node.value !== 'string') return;
        if (this.foundIn(node.value).length === 0) return;
        node.type = this.#pick(STYLES);
        if (isChosen()) node.comment = ` was ${this.word()}`;
        if (isChosen()) node.tag = 'tag:yaml.org,2002:str';
      },
    });
    const text = document.toString({ lineWidth: this.#pick([0, 30]), indentSeq: isChosen() });
    return isChosen() ? text.replaceAll('\n', '\r\n') : text;
  }

  manifests(cpu: string): string {
    return this.objects(cpu)
      .map((one) => this.yaml(one))
      .join('---\n');
  }
}
