/**
 * Models the calls of a new leader before its informers start. It reads one service account for
 * each controller's client, in sequence and within its own rate limit. Controllers that use
 * discovery also request their token.
 *
 * Follows kubernetes/controller-manager pkg/clientbuilder/client_builder_dynamic.go. The counts are
 * from the audit log of kube-controller-manager 1.34 with its default controllers.
 *
 * Not modelled: the token that each other client requests before its first call.
 */
import type { ApiCall } from '../../spec/objects/index.ts';
import type { ApiClient } from '../client-go/index.ts';
import { getCall, type Steps, send } from './environment.ts';

const CLIENTS = 44;
/** The namespace controller, the quota controller and the garbage collector. */
const DISCOVERY_CLIENTS = 3;
/** The controllers' accounts are not stored, so this one stands for them. */
const READ = getCall('serviceaccounts', 'kube-system/default');
const TOKEN: ApiCall = { ...READ, verb: 'create', subresource: 'token' };

export function* buildClients(client: ApiClient): Steps {
  for (let i = 0; i < CLIENTS; i++) {
    yield* send(client, READ);
    if (i >= DISCOVERY_CLIENTS) continue;
    yield* send(client, READ);
    yield* send(client, TOKEN);
  }
}
