/** Takes credentials from the real issuers, and signs them again with all their dates shifted. */
import { execFileSync } from 'node:child_process';
import { createSign, X509Certificate } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { type RequestOptions, request } from 'node:https';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ControlPlane } from '../../twin/processes/control-plane.ts';
import type { Stage } from './stage.ts';

const CSRS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';

const directoryOf = (plane: ControlPlane): string => dirname(plane.access('admin').certificate);

/** Polls twice per second until the API server accepts the credential. */
async function rejectedSeconds(plane: ControlPlane, credential: RequestOptions): Promise<number> {
  const { server, certificate } = plane.access('admin');
  const options = { ...credential, ca: readFileSync(certificate) };
  const status = (): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      request(`${server}/api`, options, (response) => resolve(response.resume().statusCode))
        .on('error', reject)
        .end();
    });
  const startMs = performance.now();
  for (let attempt = 0; attempt < 600; attempt++) {
    const code = await status();
    if (code === 200) return attempt === 0 ? 0 : (performance.now() - startMs) / 1000;
    if (code !== 401) throw new Error(`unexpected status ${code}`);
    await sleep(500);
  }
  throw new Error('the credential was never accepted');
}

export async function token({ plane, name, aheadS, call }: Stage): Promise<number> {
  const accounts = '/api/v1/namespaces/default/serviceaccounts';
  await call('POST', accounts, { metadata: { name } });
  const issued = await call<{ status: { token: string } }>('POST', `${accounts}/${name}/token`, {
    spec: {},
  });
  const [header, payload] = issued.status.token.split('.');
  const claims = JSON.parse(Buffer.from(payload, 'base64url').toString());
  for (const date of ['iat', 'nbf', 'exp']) claims[date] += aheadS;
  const text = `${header}.${Buffer.from(JSON.stringify(claims)).toString('base64url')}`;
  const key = readFileSync(join(directoryOf(plane), 'key'));
  const signature = createSign('RSA-SHA256').update(text).sign(key, 'base64url');
  return rejectedSeconds(plane, { headers: { authorization: `Bearer ${text}.${signature}` } });
}

interface SigningRequest {
  readonly status: { readonly certificate?: string };
}

export async function certificate(stage: Stage): Promise<number> {
  const { plane, name, aheadS, call, when } = stage;
  const cwd = directoryOf(plane);
  const openssl = (flags: string): Buffer =>
    execFileSync('openssl', flags.split(/\s+/), { cwd, stdio: ['ignore', 'pipe', 'ignore'] });
  openssl(`req -new -key key -subj /CN=${name} -out ${name}.csr`);
  const spec = {
    request: readFileSync(join(cwd, `${name}.csr`), 'base64'),
    signerName: 'kubernetes.io/kube-apiserver-client',
    usages: ['client auth'],
  };
  await call('POST', CSRS, { metadata: { name }, spec });
  const conditions = [{ type: 'Approved', status: 'True' }];
  await call('PATCH', `${CSRS}/${name}/approval`, { status: { conditions } });
  await when<SigningRequest>(`${CSRS}/${name}`, (one) => one?.status.certificate !== undefined);
  const { status } = await call<SigningRequest>('GET', `${CSRS}/${name}`);
  const signed = new X509Certificate(Buffer.from(status.certificate ?? '', 'base64'));
  const shifted = (date: string): string =>
    new Date(Date.parse(date) + aheadS * 1000).toISOString().replaceAll(/[-:T]|\.\d+/g, '');
  const authority = `database=${name}.db\nserial=${name}.serial\npolicy=policy\ndefault_md=sha256`;
  writeFileSync(join(cwd, `${name}.conf`), `[own]\n${authority}\n[policy]\ncommonName=supplied\n`);
  writeFileSync(join(cwd, `${name}.db`), '');
  const cert = openssl(`ca -batch -notext -config ${name}.conf -name own -create_serial -outdir .
    -cert cert -keyfile key -in ${name}.csr
    -startdate ${shifted(signed.validFrom)} -enddate ${shifted(signed.validTo)}`);
  return rejectedSeconds(plane, { cert, key: readFileSync(join(cwd, 'key')) });
}
