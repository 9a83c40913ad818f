/** Builds the command line from the list of commands. `wavetank --help` loads none of them. */
import { Command, Help } from 'commander';
import { separatorWarnings } from '../../spec/units/index.ts';
import { VERSION } from '../run/version.ts';
import { COMMAND_GROUPS } from './command-list.ts';
import { layOutFlags, QUESTIONS_HELP } from './flags/help.ts';
import { addFidelityFlag, addGrowFlag, addShowFlag, type Finish } from './flags/options.ts';
import { EXIT_TEXT } from './terminal/exit-codes.ts';
import type { CommandIo } from './terminal/io.ts';

/** Formats help with the common commands. The others stay visible, so typos still find them. */
function shortHelp(program: Command, helper: Help): string {
  const rare = Object.values(COMMAND_GROUPS)
    .flat()
    .filter(({ isCommon }) => !isCommon);
  const shown = helper
    .visibleCommands(program)
    .filter((command) => !rare.some(({ name }) => name === command.name()));
  helper.visibleCommands = () => shown;
  const description = helper.commandDescription(program);
  const text = Help.prototype.formatHelp
    .call(helper, program, helper)
    .replace(`${description}\n`, (line) => line + QUESTIONS_HELP);
  return `${text}\n'wavetank help --all' lists ${rare.length} more commands.\n`;
}

/** The value of an unknown flag can be a credential. */
function outputError(text: string, write: (text: string) => void): void {
  write(text.replace(/^(error: unknown option '--[^=']*)=.*'/, "$1'"));
}

/** With `argv`, only the command that it names gets its flags. Without, every command does. */
export async function createProgram(
  io: CommandIo,
  finish: Finish,
  argv?: readonly string[],
  writeHelp: (text: string) => void = io.err,
): Promise<Command> {
  const program = new Command('wavetank')
    .description('A deterministic performance simulator for Kubernetes control planes.')
    .version(VERSION, '-V, --version')
    .exitOverride()
    .showHelpAfterError('(wavetank --help, or wavetank COMMAND --help)')
    .configureOutput({ writeOut: writeHelp, writeErr: io.err, outputError })
    .addHelpText(
      'after',
      `\nExit codes:\n${EXIT_TEXT.map((e) => `  ${String(e.code).padStart(3)}  ${e.text}`).join('\n')}`,
    );
  for (const text of argv?.flatMap(separatorWarnings) ?? []) io.err(`warning: ${text}.\n`);
  // The program's own options take no values, so the first other word is the command.
  const called = argv?.find((word) => !word.startsWith('-') && word !== 'help');
  for (const [group, commands] of Object.entries(COMMAND_GROUPS)) {
    for (const { name, summary, load } of commands) {
      const command = program.command(name).summary(summary).helpGroup(group);
      if (argv === undefined || called === name) (await load()).define(command, io, finish);
    }
  }
  program
    .commandsGroup('Reference:')
    .helpCommand('help [command]', 'Print the options of a command')
    .configureHelp({
      subcommandTerm: (command) => command.name(),
      ...(argv?.includes('--all') ? {} : { formatHelp: shortHelp }),
    });
  addGrowFlag(program);
  addFidelityFlag(program);
  addShowFlag(program);
  for (const command of program.commands) layOutFlags(command);
  return program;
}
