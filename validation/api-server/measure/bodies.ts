/** The measured objects, without their metadata. */
import { times } from '../../measure/objects.ts';

/** The user agent becomes the field manager, so it is part of the recorded object sizes. */
export const AGENT = { 'user-agent': 'Go-http-client' };
export const PROTOBUF = 'application/vnd.kubernetes.protobuf';
export const DIGEST = '0123456789'.repeat(7).slice(0, 64);
const PROBE = { httpGet: { path: '/healthz', port: 8080 } };
export const SERVING = {
  livenessProbe: PROBE,
  readinessProbe: PROBE,
  ports: [{ name: 'http', containerPort: 8080 }],
};
const FINDING = {
  id: '',
  resource: 'libssl3',
  installedVersion: '3.0.11-1',
  fixedVersion: '3.0.13-1',
  severity: 'MEDIUM',
  title: 'openssl: excessive time spent checking invalid keys',
  primaryLink: 'https://advisories.example/cve-2024-00000',
  published: '2024-01-15T12:15:00Z',
};

export const padded = (i: number, digits: number): string => `${i}`.padStart(digits, '0');

const container = (variables: number) => ({
  name: 'c',
  image: 'registry.example/app:1',
  resources: { requests: { cpu: '100m', memory: '200Mi' } },
  env: times(variables, (i) => ({ name: `SETTING_${i}`, value: 'v'.repeat(40) })),
});

/** `fill` is the bytes of text, or the number of variables, images, findings or rules. */
export const BODIES: Readonly<Record<string, (fill: number) => object>> = {
  configmap: (fill) => ({ data: { text: 'v'.repeat(fill) } }),
  secret: (fill) => ({ stringData: { text: 'v'.repeat(fill) } }),
  pod: (fill) => ({ spec: { containers: [container(fill)] } }),
  'running pod': (fill) => {
    const volumeMounts = [{ name: 'config', mountPath: '/etc/app' }];
    const volumes = [{ name: 'config', configMap: { name: 'app' } }];
    const containers = [{ ...container(fill), ...SERVING, volumeMounts }];
    return { spec: { containers, nodeName: 'n0', volumes } };
  },
  node: (fill) => {
    const images = times(fill, (i) => {
      const name = `registry.example/some/image-${i}`;
      return { names: [`${name}@sha256:${padded(i, 64)}`, `${name}:v1.2.3`], sizeBytes: 123456789 };
    });
    return { status: { capacity: { cpu: '8', memory: '32Gi', pods: '110' }, images } };
  },
  // Like an image scanner's report: a list of findings with short fields.
  report: (fill) => ({
    spec: { findings: times(fill, (i) => ({ ...FINDING, id: `CVE-2024-${padded(i, 5)}` })) },
  }),
  // A map of rules, each of which has its entry in managedFields.
  route: (fill) => {
    const backend = { service: 'backend.shop.svc', weight: 100 };
    const rule = (i: number) => [`rule-${i}`, { path: `/api/v1/shop/items/${i}`, ...backend }];
    return { spec: { rules: Object.fromEntries(times(fill, rule)) } };
  },
};

/** The full schema of `report` and `route`, like that of a generated CRD. */
export function reportSchema(): object {
  const of = (properties: object) => ({ type: 'object', properties });
  const text = { type: 'string' };
  const items = of(Object.fromEntries(Object.keys(FINDING).map((field) => [field, text])));
  const rule = of({ path: text, service: text, weight: { type: 'integer' } });
  const rules = { type: 'object', additionalProperties: rule };
  return { openAPIV3Schema: of({ spec: of({ findings: { type: 'array', items }, rules }) }) };
}

/** The status of a pod whose one container has just started. */
export function runningStatus(name: string, image: string): object {
  const now = new Date().toISOString();
  const types = 'PodReadyToStartContainers Initialized Ready ContainersReady PodScheduled';
  const imageID = `${image.split(':')[0]}@sha256:${DIGEST}`;
  const running = { ready: true, started: true, state: { running: { startedAt: now } } };
  return {
    phase: 'Running',
    hostIP: '10.1.0.1',
    podIP: '10.0.0.1',
    startTime: now,
    conditions: types.split(' ').map((type) => ({ type, status: 'True', lastTransitionTime: now })),
    containerStatuses: [
      { name, image, imageID, containerID: `containerd://${DIGEST}`, ...running },
    ],
  };
}
