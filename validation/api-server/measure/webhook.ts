/** An admission and conversion webhook that allows everything. */
import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import { text } from 'node:stream/consumers';
import type { ControlPlane } from '../../twin/processes/control-plane.ts';

function answer(review: string): string {
  const { apiVersion, kind, request } = JSON.parse(review);
  const convert = (object: object) => ({ ...object, apiVersion: request.desiredAPIVersion });
  const outcome =
    kind === 'ConversionReview'
      ? { result: { status: 'Success' }, convertedObjects: request.objects.map(convert) }
      : { allowed: true };
  return JSON.stringify({ apiVersion, kind, response: { uid: request.uid, ...outcome } });
}

/** Returns its `clientConfig`. Each response waits for `onCall`. */
export async function serveWebhook(plane: ControlPlane, onCall: () => unknown): Promise<object> {
  const server = createSecureServer({ ...plane.tls, allowHTTP1: true }, (request, response) => {
    Promise.all([text(request), onCall()])
      .then(([review]) => {
        response.writeHead(200, { 'content-type': 'application/json' }).end(answer(review));
      })
      .catch(() => response.destroy());
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const url = `https://127.0.0.1:${Object(server.address()).port}`;
  return { url, caBundle: plane.tls.cert.toString('base64') };
}

/** The path and the object that register it. `type` is `validating` or `mutating`. */
export function admission(type: string, resource: string, clientConfig: object): [string, object] {
  const scope = { apiGroups: ['', 'example.com'], apiVersions: ['*'], resources: [resource] };
  const rules = [{ ...scope, operations: ['CREATE', 'UPDATE'] }];
  const fixed = { name: 'hook.example.com', sideEffects: 'None', admissionReviewVersions: ['v1'] };
  return [
    `/apis/admissionregistration.k8s.io/v1/${type}webhookconfigurations`,
    { metadata: { name: 'hook' }, webhooks: [{ ...fixed, clientConfig, rules }] },
  ];
}
