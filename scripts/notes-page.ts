/** The reference of the notes' codes. */

import { NOTE_CODES, type NoteKind, type NoteReach } from '../spec/limits/index.ts';
import { markdownTable } from '../src/report/render/markdown.ts';

const REACHES: Readonly<Record<NoteReach, string>> = {
  always: 'always',
  symptom: 'if the answer has found no cause',
  met: 'for a pass, and for a miss that it could explain',
  cluster: 'if its direction could reverse the verdict, unless you ask about another subject',
  topic: 'the same, but only if you vary its subject, or that subject limits the cluster',
  details: 'never',
};

const MEMBERS = [
  ['code', 'one of the codes above'],
  ['subject', 'what it is about, such as a field; with `code`, it identifies the note'],
  ['scope', '`file`, `run`, `model` or `command`'],
  ['message', 'the note in full, as under `--details`'],
  ['hint', 'what to do, or empty'],
  ['brief', 'the short form for a screen; the message if absent'],
  ['reach', "when it is on the screen, if that differs from its code's reach"],
  ['bias', '`optimistic` if a real cluster does worse, `pessimistic` or `unknown`'],
  ['topics', 'what it can change, such as `cpu` or `storage`'],
  ['isMet', 'set if a run met an omission of a model; the reach is then `met`'],
  ['points', 'the indexes of the cases that it concerns'],
];

const code = (text: string): string => `\`${text}\``;

const table = (heads: readonly string[], rows: readonly string[][]): string =>
  markdownTable(heads, rows).join('\n');

export function notesPage(): string[] {
  return [
    '# Notes',
    'A note qualifies an answer. Those that could change the outcome are under `Assumed`, and\n' +
      '`--details` has all. What holds for [every run](../guide/limitations.md#true-of-every-run) is no\n' +
      'note.',
    '## Codes',
    "A code's *reach* says [when its note is on the screen](#reach). It is `always`, unless another\n" +
      'follows the code.',
    ...[...Map.groupBy(Object.entries<NoteKind>(NOTE_CODES), ([, { scope }]) => scope)].flatMap(
      ([scope, codes]) => [
        `### Scope ${code(scope)}`,
        table(
          ['code', 'meaning'],
          codes.map(([name, { reach, meaning }]) => [
            reach === 'always' ? code(name) : `${code(name)} (${reach})`,
            meaning,
          ]),
        ),
      ],
    ),
    '## Reach',
    table(
      ['reach', 'the screen has the note'],
      Object.entries(REACHES).map(([reach, text]) => [code(reach), text]),
    ),
    'An error of a known size counts only if the use times that size reaches the capacity. A\n' +
      'resource limits the cluster if it causes a miss, or if it is the fullest and half full.',
    '## JSON',
    'Select a note by `code` and `subject`. Its texts can change in any release.',
    table(
      ['member', 'meaning'],
      MEMBERS.map(([name, text]) => [code(name), text]),
    ),
  ];
}
