/** Fields of a load that runs a kube-burner or ClusterLoader2 benchmark. */
import type { Group, ValueOf } from '../schema/field.ts';
import * as field from '../schema/field.ts';

const benchmarkFields = {
  config: field.string({
    description: "The tool's configuration file. Its templates are relative to its directory.",
    required: true,
    example: 'config.yml',
    flag: 'kube-burner --config, clusterloader2 --testconfig',
  }),
  variables: field.map(field.any({ description: 'Any YAML value.', example: '10' }), {
    description: 'The variables of its templates.',
    keys: 'variable',
    example: '{ JOB_ITERATIONS: 10 }',
    flag: 'kube-burner --user-data, clusterloader2 --testoverrides, the environment',
  }),
  files: field.map(field.string({ description: 'The text of the file.', example: 'text' }), {
    description: 'Texts that replace the files with these paths.',
    keys: 'path',
    example: '{ data.txt: text }',
  }),
  redactedFor: field.string({
    description:
      'Set in results, whose files have filler: a hash of the variables. With other variables, a run is inconclusive.',
    example: 'none',
  }),
  allowMissing: field.boolean({
    description: 'kube-burner: a variable that is not set is no error.',
    default: 'false',
    flag: 'kube-burner --allow-missing',
  }),
  assumeNodeLabels: field.boolean({
    description:
      'If its pods ask for a node label that no node has, every node counts as having it.',
    default: 'false',
  }),
  allowSkipped: field.boolean({
    description: 'Leave skipped checks out of the verdict. Otherwise they make it inconclusive.',
    default: 'false',
  }),
};

export const benchmarkGroup: Group<typeof benchmarkFields> = {
  name: 'benchmark',
  description: 'A kube-burner or ClusterLoader2 benchmark.',
  fields: benchmarkFields,
  shorthand: 'config',
};

export type BenchmarkValue = ValueOf<typeof benchmarkFields>;
