/** Decides whose offers a plan is for. */
import { UserError } from '../host/user-error.ts';
import type { Scenario } from '../scenario/index.ts';
import {
  CLOUD_PROVIDERS,
  type CloudProvider,
  MANAGED_PROVIDERS,
  type ManagedProvider,
} from './providers/index.ts';

/** `none` plans generic hosts, even for a scenario that names a provider. */
export const PROVIDERS = [...CLOUD_PROVIDERS, ...MANAGED_PROVIDERS, 'none'] as const;
export type Provider = (typeof PROVIDERS)[number];

export function checkTier(tier: string | undefined, managed: ManagedProvider | undefined): void {
  if (tier === undefined || managed !== undefined) return;
  const hint = `Add --provider ${MANAGED_PROVIDERS.join(', ')}, or omit --tier.`;
  throw new UserError({
    code: 'WT8041',
    message: '--tier needs a managed provider',
    path: '',
    hint,
  });
}

export function providerOf(
  { kubernetes }: Scenario,
  given: Provider = kubernetes?.provider ?? 'none',
): { readonly cloud?: CloudProvider; readonly managed?: ManagedProvider } {
  const managed = MANAGED_PROVIDERS.find((name) => name === given);
  if (PROVIDERS.includes(given) && (managed === undefined || kubernetes !== null))
    return { cloud: CLOUD_PROVIDERS.find((name) => name === given), managed };
  throw new UserError({
    code: 'WT8041',
    message: `--provider: '${given}' ${managed ? 'needs a scenario with Kubernetes' : 'is unknown'}`,
    path: '',
    hint: `Use ${(managed ? CLOUD_PROVIDERS : PROVIDERS).join(', ')}.`,
  });
}

/** The scenario at the provider of the plan, so that a diagnosis advises what its owner can do. */
export function atProvider(scenario: Scenario, provider: ManagedProvider | undefined): Scenario {
  if (scenario.kubernetes === null || scenario.kubernetes.provider === provider) return scenario;
  const { provider: _, ...rest } = scenario.kubernetes;
  return { ...scenario, kubernetes: { ...rest, ...(provider && { provider }) } };
}
