/** Joins the clusters' reports, and puts each changed file into exactly one state. */
import { groupBy } from '../../../engine/core/index.ts';
import { printable } from '../../scenario/syntax/saved-text.ts';
import type { CheckReport } from './answer/ci.ts';
import { reportedOmissions } from './answer/omissions.ts';
import type { FileAccount, ProposalReport } from './answer/proposal-report.ts';
import { gateStatus } from './judge/baseline.ts';
import type { JudgedProposal } from './judge/judge.ts';
import type { ChangeOmission } from './proposal/omission.ts';
import type { Proposal } from './proposal/types.ts';
import type { ClusterChange, RepositoryChange } from './repository-change.ts';

/** Clusters whose scenarios are equal, with the runs of the first. */
export interface JudgedCluster extends JudgedProposal {
  readonly members: readonly { readonly cluster: ClusterChange; readonly proposal: Proposal }[];
}

const PARTIAL = 'Applications that the change does not touch have no effect on the result.';
const NOTHING: ProposalReport = {
  changes: [],
  unjudged: [],
  unread: [],
  assumptions: [],
  cautions: [],
  rejected: [],
  nodes: 0,
  hasAssumedNodes: false,
  seeds: 0,
  reruns: 0,
};

function omissionsOf(change: RepositoryChange, judged: readonly JudgedCluster[]): ChangeOmission[] {
  const members = judged.flatMap((one) => one.members);
  const simulated = new Set(simulatedFiles(judged));
  const ofObjects = members.flatMap(({ proposal }) => proposal.omissions);
  // Any of these files can be behind it, so none may count as without effect.
  const atCauses = ofObjects.flatMap((one) =>
    (one.causes ?? [])
      .filter((file) => file !== one.file && !simulated.has(file))
      .map((file) => ({ ...one, file, line: 0 })),
  );
  return [
    ...members.flatMap(({ cluster }) => cluster.omissions),
    ...change.omissions,
    ...judged.flatMap(({ omissions }) => omissions),
    ...ofObjects,
    ...atCauses,
  ];
}

function causesIn({ before, after }: ClusterChange): string[] {
  return [before, after].flatMap(({ objects }) => objects.flatMap(({ causes = [] }) => causes));
}

function simulatedFiles(judged: readonly JudgedCluster[]): string[] {
  return judged.flatMap(({ members }) =>
    members.flatMap(({ proposal }) => proposal.changes.flatMap(({ causes }) => causes)),
  );
}

function filesOf(
  change: RepositoryChange,
  judged: readonly JudgedCluster[],
  omissions: readonly ChangeOmission[],
): FileAccount {
  const chosen = judged.flatMap(({ members }) => members.map(({ cluster }) => cluster));
  const others = change.clusters.filter((one) => !chosen.includes(one));
  const filesWith = (fails: boolean): string[] =>
    omissions.filter((one) => Boolean(one.fails) === fails).map(({ file }) => printable(file));
  const unjudged = new Set(filesWith(false));
  const decided = new Set([...simulatedFiles(judged), ...filesWith(true)]);
  const elsewhere = new Set(
    others
      .flatMap((one) => [...one.files, ...causesIn(one), ...one.omissions.map(({ file }) => file)])
      .map(printable),
  );
  const states = groupBy(change.files.map(printable), (file) => {
    if (unjudged.has(file)) return 'unjudged';
    return decided.has(file) ? 'judged' : elsewhere.has(file) ? 'leftOut' : 'withoutEffect';
  });
  return {
    judged: states.get('judged') ?? [],
    withoutEffect: states.get('withoutEffect') ?? [],
    unjudged: states.get('unjudged') ?? [],
    leftOut: [...(states.get('leftOut') ?? []), ...change.excluded.map(printable)],
    docsAndCode: change.docsAndCode,
  };
}

function named({ report, members }: JudgedCluster): CheckReport & { proposal: ProposalReport } {
  const { proposal = NOTHING } = report;
  const own = members[0].proposal;
  const clusters = members.flatMap(({ cluster }) => printable(cluster.name) || []);
  const assumed = members.flatMap(({ cluster }) => cluster.assumptions).map(printable);
  const changes = proposal.changes.flatMap((change) => {
    const { causes, isOpaque } =
      own.changes.find(({ object, file }) => object === change.object && file === change.file) ??
      {};
    return isOpaque && change.role === 'harmless' ? [] : { ...change, causes };
  });
  return {
    ...report,
    proposal: {
      ...proposal,
      changes,
      clusters,
      assumptions: [...proposal.assumptions, ...assumed],
    },
  };
}

/** The cluster with the worst verdict leads. */
export function accounted(
  change: RepositoryChange,
  judged: readonly JudgedCluster[],
): JudgedProposal {
  const statusOf = ({ report }: JudgedCluster): number =>
    gateStatus({ ...report, uncompared: undefined, proposal: undefined });
  const simulated = judged
    .filter(({ members }) => members[0].proposal.changes.length > 0)
    .sort((a, b) => statusOf(b) - statusOf(a));
  const reports = simulated.map(named);
  const [lead = { name: '', thresholds: [], changes: [], proposal: NOTHING }, ...others] = reports;
  const omissions = omissionsOf(change, judged);
  const { unjudged, unread } = reportedOmissions(omissions);
  const all = (key: 'assumptions' | 'cautions'): string[] => [
    ...new Set(reports.flatMap(({ proposal }) => proposal[key])),
  ];
  const proposal: ProposalReport = {
    ...lead.proposal,
    unjudged,
    unread,
    assumptions: [
      ...all('assumptions'),
      ...(change.isPartial && reports.length > 0 ? [PARTIAL] : []),
    ],
    cautions: [...change.cautions.map(printable), ...all('cautions')],
    files: filesOf(change, judged, omissions),
    others: others.map((report) => ({
      ...report,
      uncompared: undefined,
      proposal: { ...report.proposal, unjudged: [], unread: [] },
    })),
  };
  return {
    report: { ...lead, uncompared: unread[0]?.text, proposal },
    omissions,
    standard: simulated[0]?.standard,
  };
}
