/** Asks many questions, writes those whose answer is refuted, and prints the score. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type Checked, checkQuestion, crashed, shrink } from './check.ts';
import { drawQuestion } from './draw.ts';
import { LAWS, parseQuestion, type Question, questionText } from './question.ts';
import { Runs } from './runs.ts';

export interface ScoreOptions {
  readonly seed: string;
  /** Whether to go on to question i. */
  readonly more: (i: number) => boolean;
  /** Stored questions to ask instead of drawn ones. */
  readonly files: readonly string[];
  readonly out: string;
  readonly shrinks: boolean;
}

function isUnexplained({ hasHarm, causes }: Checked): boolean {
  return hasHarm && causes.length === 0;
}

async function ask(
  name: string,
  questionOf: (runs: Runs) => Question,
  { out, shrinks }: ScoreOptions,
): Promise<Checked> {
  const runs = new Runs();
  const question = questionOf(runs);
  const checked = await checkQuestion(question, runs);
  const [first] = checked.violations;
  if (first === undefined && !isUnexplained(checked)) return checked;
  const kept = first && shrinks ? await shrink(question, first.law) : question;
  const text = questionText({ ...kept, law: first?.law ?? 'cause' });
  mkdirSync(out, { recursive: true });
  writeFileSync(join(out, `${name.replace(/[^\w-]+/g, '-')}.yaml`), text);
  return checked;
}

function resultText(name: string, { hasHarm, causes, violations }: Checked): string {
  const harm = hasHarm ? `harm from ${causes.join(', ') || 'NO CAUSE'}` : 'no harm';
  const lines = violations.map(({ law, message }) => `  VIOLATES ${law}: ${message}\n`);
  return `${name}: ${harm}\n${lines.join('')}`;
}

function scoreText(all: readonly Checked[]): string {
  const count = (holds: (one: Checked) => boolean): number => all.filter(holds).length;
  const harmed = count(({ hasHarm }) => hasHarm);
  const falsePasses = count(({ violations }) => violations.some((one) => one.isFalsePass));
  const byLaw = LAWS.map(
    (law) => `${law} ${count(({ violations }) => violations.some((one) => one.law === law))}`,
  );
  return (
    `${all.length} questions, ${harmed} with harm, ${harmed - count(isUnexplained)} with a cause\n` +
    `${count(({ violations }) => violations.length > 0)} violate a law, ` +
    `${falsePasses} by a false pass: ${byLaw.join(', ')}\n`
  );
}

/** Returns whether every law held. */
export async function scoreQuestions(options: ScoreOptions): Promise<boolean> {
  const { seed, more, files } = options;
  const all: Checked[] = [];
  for (let i = 0; files.length > 0 ? i < files.length : more(i); i++) {
    const file = files.at(i);
    const name = file === undefined ? `${seed}-${i}` : basename(file, '.yaml');
    const questionOf = (runs: Runs): Question =>
      file === undefined ? drawQuestion(name, runs) : parseQuestion(readFileSync(file, 'utf8'));
    all.push(await ask(name, questionOf, options).catch(crashed));
    process.stdout.write(resultText(name, all[i]));
  }
  process.stdout.write(scoreText(all));
  return all.every(({ violations }) => violations.length === 0);
}
