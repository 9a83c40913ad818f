/** What `gate` found about a change of manifests, besides its checks. */

import type { Bias } from '../../../../spec/scenario/index.ts';
import type { CheckedChange } from '../../../output/compare/checked-change.ts';
import type { ChangeCost } from '../cost/types.ts';
import type { CheckReport } from './ci.ts';
import type { TickEvidence } from './evidence.ts';

export interface Located {
  /** '' if no file is concerned. */
  readonly file: string;
  /** 0 if it is not known. */
  readonly line: number;
  /** Such as 'Deployment shop/web'; '' for a whole file. */
  readonly object: string;
}

/** An exercise, a part of a rollout, or the source of an API client's calls. */
export type ExerciseWay =
  | 'steady'
  | 'standard'
  | 'rollout'
  | 'outage'
  | 'refusal'
  | 'roll'
  | 'crash'
  | 'standby'
  | 'freeze'
  | 'standby-freeze'
  | 'zone'
  | 'stall'
  | 'scaling'
  | `unfinished-${'rollout' | 'scaling'}`
  | 'restart'
  | 'drain'
  | 'loss'
  | 'overlap'
  | 'calls'
  | `${'declared' | 'preset' | 'bound'}-client`;

/** Harm that the runs show and that does not count against the change. */
export interface ToleratedHarm {
  readonly reason: 'shared' | 'occasional' | 'no-spare' | 'within-limit' | 'accepted';
  readonly exercise: ExerciseWay;
  readonly change: CheckedChange;
}

export interface JudgedChange extends Located {
  readonly action: 'added' | 'changed' | 'removed';
  /** The changed files that can be behind it. */
  readonly causes?: readonly string[];
  /** What it does to the scenario. */
  readonly effects: readonly string[];
  /** How the runs tested it. */
  readonly exercised: string;
  /** The same for programs. */
  readonly ways?: readonly ExerciseWay[];
  /** For the harm of the first failing check. A suspect could not be told apart from others. */
  readonly role: 'guilty' | 'suspect' | 'harmless';
  /** Only a harmless change can have it, and only a change that has it can get a tick. */
  readonly evidence?: TickEvidence;
}

/** The released form of the omissions of one object that have the same reason. */
export interface ReportedOmission extends Located {
  /** Their `kind`. */
  readonly code?: string;
  readonly text: string;
  /** The two parts of `text`, if it says what changed. */
  readonly edit?: string;
  readonly reason?: string;
  readonly fields?: readonly string[];
  readonly bias?: Bias;
  /** What it makes of the change at best. Absent: the change can pass with it. */
  readonly verdict?: 'fail' | 'inconclusive';
  /** The lines of a file for `--over` with which it would be judged, as an example to edit. */
  readonly declaration?: readonly string[];
}

export interface BoundClient extends Located {
  /** What it may list and watch, as a noun phrase. */
  readonly reads: string;
  /** The annotation that declares what it does. */
  readonly declaration: string;
}

/** Why a harm that was found is no proof. */
export type Doubt =
  | { readonly kind: 'bound'; readonly clients: readonly BoundClient[] }
  /** Nothing defines `claims`. `creators` are the changed custom resources that may create them. */
  | { readonly kind: 'claim'; readonly claims: string[]; readonly creators: string[] }
  | { readonly kind: 'nodes' | 'volume' | 'selector' | 'baseline' };

/** Each changed file is in exactly one list. One that is judged only in part is `unjudged`. */
export interface FileAccount {
  readonly judged: readonly string[];
  readonly withoutEffect: readonly string[];
  readonly unjudged: readonly string[];
  /** By the user's choice of clusters and paths. */
  readonly leftOut: readonly string[];
  readonly docsAndCode: number;
}

export interface ProposalReport {
  /** The clusters that these runs stand for, if the repository names any. */
  readonly clusters?: readonly string[];
  /** The reports of its other clusters. None has a worse verdict. */
  readonly others?: readonly CheckReport[];
  readonly files?: FileAccount;
  readonly changes: readonly JudgedChange[];
  readonly unjudged: readonly ReportedOmission[];
  /** What changed and cannot be imported or applied. What a real cluster refuses comes first. */
  readonly unread: readonly ReportedOmission[];
  readonly assumptions: readonly string[];
  readonly cautions: readonly string[];
  /** The harms that `cautions` describes for this cluster. */
  readonly tolerated?: readonly ToleratedHarm[];
  /** The changed workloads that are down during a drain, because they have one pod. */
  readonly drainGaps?: readonly string[];
  /** Absent if no API client changed and no difference is larger than chance. */
  readonly cost?: ChangeCost;
  readonly doubt?: Doubt;
  /** The API clients that get 429 only after the change. */
  readonly rejected: readonly string[];
  readonly nodes: number;
  readonly hasAssumedNodes: boolean;
  /** The paired runs of the standard load; 0 if nothing was simulated. */
  readonly seeds: number;
  /** The combinations of changes that were run again to find the harmful ones. */
  readonly reruns: number;
}
