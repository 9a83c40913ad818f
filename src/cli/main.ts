/** Runs the command line: takes argv and returns an exit code. Tests call it in-process. */

import { type Command, CommanderError } from 'commander';
import { CommandLine } from './command-line.ts';
import { hidingCredentials } from './credentials.ts';
import { reportError } from './errors.ts';
import { EXIT } from './exit-codes.ts';
import type { CommandIo, Streams } from './io.ts';
import type { Finish } from './options.ts';
import { createProgram } from './program.ts';
import type { Printer, Reply } from './reply.ts';

/** `onReply` gets the command's result as data, before it is printed. */
export async function main(
  argv: readonly string[],
  given: Streams,
  onReply?: (reply: Reply) => void,
): Promise<number> {
  const commandLine = { words: argv };
  const io = hidingCredentials({ ...given, commandLine }, argv);
  let program: Command | undefined;
  const definitionOf = (name: string): Command | undefined =>
    program?.commands.find((one) => [one.name(), ...one.aliases()].includes(name));
  const typed = (): CommandLine => CommandLine.parse(argv, definitionOf(argv[0]));
  let printer: Printer | undefined;
  const early: CommandIo['early'] = (start) => printer?.early(start);
  let exitCode: number = EXIT.good;
  const finish: Finish = async (pending) => {
    const outcome = await pending;
    const reply = typeof outcome === 'number' ? { code: outcome } : outcome;
    onReply?.(reply);
    printer?.print(reply);
    if (reply.failure) throw reply.failure;
    exitCode = reply.code ?? EXIT.good;
  };
  try {
    program = await createProgram({ ...io, early, typed }, finish, argv, io.out);
    // Help needs no renderer, so they load only when a command runs.
    program.hook('preAction', async (_, command) => {
      printer = new (await import('./reply.ts')).Printer(io, command.opts());
    });
    if (argv.length === 0) {
      io.err(program.helpInformation());
      io.err("\nwavetank: no command given; see 'wavetank --help'\n");
      return EXIT.usage;
    }
    await program.parseAsync(argv, { from: 'user' });
    return exitCode;
  } catch (error) {
    // commander has printed the help, the version or what is wrong with the command line.
    if (!(error instanceof CommanderError)) return reportError(error, argv, io);
    const command = program?.commands.find((one) => one.name() === argv[0]);
    if (command && error.code === 'commander.unknownOption')
      commandLine.words = (await import('./corrected-flags.ts')).correctedFlags(argv, command);
    return error.exitCode === 0 ? EXIT.good : EXIT.usage;
  } finally {
    const meant = CommandLine.parse(commandLine.words, definitionOf(argv[0])).text;
    if (meant !== typed().text) io.err(`Did you mean:\n  ${meant}\n`);
  }
}
