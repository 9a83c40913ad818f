/** Reads a Service. */

import type { Service } from 'kubernetes-types/core/v1.js';
import { inert, type TableFor, unread } from '../../reader/rules.ts';
import type { ObjectSource } from '../../reader/source.ts';
import { choice, text, texts } from '../../reader/values.ts';
import { SELECTS_NOTHING } from './label-selector.ts';
import { ANY_OBJECT } from './metadata.ts';
import type { ObjectContent } from './readers.ts';

const SERVICE = {
  ...ANY_OBJECT,
  spec: {
    type: choice('ClusterIP', 'NodePort', 'LoadBalancer', 'ExternalName'),
    clusterIP: text,
    selector: texts,
    clusterIPs: inert,
    externalTrafficPolicy: unread('Cluster'),
    internalTrafficPolicy: unread('Cluster'),
    ipFamilies: unread(['IPv4'], ['IPv6']),
    ipFamilyPolicy: unread('SingleStack'),
    publishNotReadyAddresses: unread(false),
    sessionAffinity: unread('None'),
  },
} satisfies TableFor<Service>;

export function readService(source: ObjectSource): ObjectContent {
  const service = source.read(SERVICE);
  const { spec } = service.value;
  const { type = 'ClusterIP', clusterIP, selector = {} } = spec ?? {};
  const isHeadless = clusterIP === 'None';
  if (clusterIP && !isHeadless) service.ignore(spec, 'clusterIP');
  if (type === 'ExternalName' || (isHeadless && type !== 'ClusterIP')) service.ignore(spec, 'type');
  const fields = {
    service: isHeadless ? 'Headless' : type === 'ExternalName' ? 'ClusterIP' : type,
    selector: Object.keys(selector).length > 0 ? selector : SELECTS_NOTHING,
  };
  return { reading: service, fields };
}
