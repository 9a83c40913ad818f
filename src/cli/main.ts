/** Runs the command line: takes argv and returns an exit code. Tests call it in-process. */
import { CommanderError } from 'commander';
import { hidingPasswords, reportError } from './errors.ts';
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
  const io = hidingPasswords(given, argv);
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
    const program = await createProgram({ ...io, early }, finish, argv, io.out);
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
    if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.good : EXIT.usage;
    return reportError(error, argv, io);
  }
}
