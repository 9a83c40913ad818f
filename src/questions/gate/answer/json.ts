/** The JSON document of `gate`. Programs rely on its keys. */
import { jsonText } from '../../../output/json.ts';
import { casesOf } from './cases.ts';
import { type CheckReport, checkAnswer } from './ci.ts';
import { tickOf } from './evidence.ts';
import { clusterReports, isUndecided } from './proposal-answer.ts';

export function gateJson(report: CheckReport, exitCode: number): string {
  const { proposal } = report;
  const clusters = clusterReports(report).map(([own, cluster]) => ({
    names: cluster.clusters ?? [],
    nodes: cluster.nodes,
    hasAssumedNodes: cluster.hasAssumedNodes,
    changes: cluster.changes.map((change) => ({
      ...change,
      hasTick: !isUndecided(own, cluster) && tickOf(change, proposal ?? cluster) !== undefined,
    })),
    cost: cluster.cost ?? null,
  }));
  const { unjudged = [], unread = [], assumptions = [], cautions = [], files } = proposal ?? {};
  return jsonText({
    kind: 'wavetank/gate/v1',
    exitCode,
    answer: checkAnswer(report).verdict.text,
    clusters,
    unjudged,
    unread,
    assumptions,
    cautions,
    files,
    checks: casesOf(report),
    ...(report.added?.length && { shown: report.added }),
  });
}
