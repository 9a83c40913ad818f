/** Sends each refusal case to a real API server on loopback, and prints its answers as CSV. */

import { stringify } from 'csv-stringify/sync';
import { collectionOf } from '../../measure/objects.ts';
import { ControlPlane } from '../../twin/processes/control-plane.ts';
import { refusalCases } from '../refusal-cases.ts';

const [bin, port] = process.argv.slice(2);
const OF_CLUSTER = /^(Namespace|Cluster.*|.*Class|.*Configuration)$/;

// No controller manager runs, so nothing creates the default service account.
const apiServerFlags = '--disable-admission-plugins=ServiceAccount';
const plane = new ControlPlane(bin, Number(port), { apiServerFlags });
try {
  await plane.startApiServer(0);
  const api = plane.client('admin');
  const send = (method: string, path: string, body: object) =>
    api.send(method, path, body, 'application/json');
  const rows = [];
  for (const { kind, name, manifest, stored } of refusalCases()) {
    const namespace = OF_CLUSTER.test(kind) ? undefined : 'default';
    const path = collectionOf(Object(manifest).apiVersion, kind, namespace);
    let answer = await send('POST', path, stored ?? manifest);
    if (stored !== undefined) {
      if (answer.code !== 201) throw new Error(`${kind} ${name}: ${answer.text}`);
      answer = await send('PATCH', `${path}/${Object(stored).metadata.name}`, manifest);
    }
    const causes: { field: string }[] = JSON.parse(answer.text).details?.causes ?? [];
    const fields = [...new Set(causes.map(({ field }) => field))].join(' ');
    rows.push({ kind, name, code: answer.code, fields });
  }
  process.stdout.write(stringify(rows, { header: true }));
} finally {
  await plane.stop();
}
