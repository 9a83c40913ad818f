/** Draws questions as users ask them, over the commands and the short names. */
import { Dice } from '../../scripts/fuzz-draw.ts';

const PROFILES = ['bare', 'light', 'light', 'typical', 'typical', 'heavy'];
const VALUES: Readonly<Record<string, readonly string[]>> = {
  disk: ['gp2', 'p99:8ms', 'p99:40ms', '10ms', '60ms'],
  rtt: ['5ms', '30ms', '80ms', '200ms'],
  loss: ['1%', '5%', '20%'],
  skew: ['2s', '30s', '5m'],
  stall: ['1s', '4s', '12s'],
  lose: ['host', 'leader'],
  down: ['20s', '2m'],
  hosts: ['1', '5'],
  cores: ['2', '8'],
  nodeRtt: ['100ms', '600ms'],
  electionTimeout: ['500ms', '5s'],
  replicas: ['50', '300'],
  rollout: ['10%', '50%'],
};
const RANGES = ['disk=1ms..300ms', 'rtt=1ms..400ms', 'skew=1s..10m', 'nodes=10..2000'];

export interface Question {
  readonly command: 'run' | 'sweep' | 'compare' | 'size' | 'capacity' | 'review' | 'advise';
  readonly profile: string;
  readonly nodes: number;
  /** A short name with its value, such as `rtt=30ms`. */
  readonly setting: string;
  /** A second value of that name, for a sweep. */
  readonly other: string;
  /** The range of a search. */
  readonly vary: string;
}

/** Draws one question for each of `commands`. `BENCH_SEED` draws others. */
export function drawQuestions(
  commands: readonly Question['command'][],
  nodeCounts: readonly number[],
): Question[] {
  const dice = new Dice(`${process.env.BENCH_SEED ?? '1'} ${nodeCounts}`);
  return commands.map((command) => {
    const [profile, nodes] = [dice.pick(PROFILES), dice.pick(nodeCounts)];
    const name = dice.pick(Object.keys(VALUES));
    const value = dice.pick(VALUES[name]);
    const other = dice.pick(VALUES[name].filter((one) => one !== value));
    return { command, profile, nodes, setting: `${name}=${value}`, other, vary: dice.pick(RANGES) };
  });
}

/** Whether the question is about the cluster with its `setting`. */
function isWhatIf({ command }: Question): boolean {
  return !['size', 'capacity', 'review'].includes(command);
}

/** The arguments that name the question's cluster, or its last case. */
export function caseArgv(question: Question, hasSetting = isWhatIf(question)): string[] {
  const { profile, nodes, setting } = question;
  return [profile, '--nodes', `${nodes}`, ...(hasSetting ? ['-s', setting] : [])];
}

/** One run of the question's last case, without seeds or causes. */
export function oneRunArgv(question: Question): string[] {
  return ['run', ...caseArgv(question), '--seeds', '1', '--no-try'];
}

export function argvOf(question: Question): string[] {
  const { command, profile, nodes, setting, other, vary } = question;
  switch (command) {
    case 'sweep':
      return [command, ...caseArgv(question, false), '-s', `${setting},${other}`];
    case 'compare':
      return [command, profile, `${profile}@${setting}`, '--nodes', `${nodes}`];
    case 'size':
      return [command, '--nodes', `${nodes}`, '--profile', profile];
    case 'capacity':
      return [command, ...caseArgv(question), '--vary', vary];
    default:
      return [command, ...caseArgv(question)];
  }
}
