/**
 * Runs a command line against the command tree: finds the command, parses its flags, checks its arguments, runs it and
 * prints API errors. The exit status is 125 for bad flags and 1 for any other failure. Errors are also reported to the
 * page, with a `Misfit` if one word of the command line is to blame.
 * Source: `spf13/cobra: command.go` (`Traverse`, `execute`), `docker/cli: cmd/docker/docker.go`.
 */

import { ConnectionError } from '../../protocol/api.ts';
import type { Process } from '../../shell/process.ts';
import { type CommandLine, type ParsedFlags, parseCommandLine } from '../flags/flag-set.ts';
import { isNote } from '../opts/newer-options.ts';
import { DockerClient, describeOrRethrow, Interrupted } from './client.ts';
import type { Command, CommandContext, CommandGroup } from './command.ts';
import { CommandReports } from './command-reports.ts';
import { misfitIn } from './misfit.ts';
import {
  argsErrorText,
  commandHelp,
  flagErrorText,
  groupHelp,
  type ResolvedCommand,
  type SwarmMembership,
  unknownCommandText,
} from './usage.ts';

/** Exit status for a command line that could not be read. */
export const badFlagStatus = 125;

/** Exit status after Ctrl-C. */
export const interruptedStatus = 130;

/** Runs the words after a group's name: `['create', 'nginx']` after `docker service`. */
export async function runGroup(
  process: Process,
  reached: ResolvedCommand<CommandGroup>,
  words: readonly string[],
): Promise<number> {
  const group = reached.command;
  // A plugin is a group such as `docker compose`, which has its own version and words its errors differently.
  if (group.isPlugin && /^(-v|--version)$/.test(words[0] ?? '') && findCommand(group.commands, 'version'))
    return runGroup(process, reached, ['version']);
  const line = parseCommandLine(group.flags ?? [], words, { interspersed: false });
  const reportToPage = (message: string): void => {
    const misfit = misfitIn(reached, words, message);
    process.host.api.reporter?.ended(reached.path, words.join(' '), { message, ...(misfit && { misfit }) });
  };
  if (!line.ok) {
    reportToPage(line.message);
    return reportFlagError(process, reached, line.message, group.isPlugin);
  }
  const [name, ...rest] = line.args;
  const command = name === undefined ? undefined : findCommand(group.commands, name);
  const help = async (): Promise<string> => groupHelp(reached, await swarmMembership(process), columnsOf(process));
  // `--help` before a command's name asks for that command's help.
  if (line.help && !command) return print(process, notice(line.notice) + (await help()));
  if (name === undefined) return group.isPlugin ? print(process, await help()) : reportError(process, await help(), 0);
  if (!command) reportToPage(unknownCommandText(reached, name));
  if (!command && group.isPlugin) {
    print(process, await help());
    return reportError(process, `unknown docker command: "${group.name} ${name}"\n`, 1);
  }
  if (!command) return reportError(process, unknownCommandText(reached, name), 1);
  const groupFlags = group.flags ? line.flags : reached.groupFlags;
  const inner = { command, path: `${reached.path} ${command.name}`, groupFlags, isPlugin: group.isPlugin };
  return runAny(process, inner, line.help ? ['--help', ...rest] : rest);
}

/** Runs a command or a group. */
export async function runAny(
  process: Process,
  { command, ...position }: ResolvedCommand<Command | CommandGroup>,
  words: readonly string[],
): Promise<number> {
  if (command.kind === 'group') return runGroup(process, { command, ...position }, words);
  const reports = new CommandReports(process.host.api, position.path);
  const exit = await runCommand(process, { command, ...position }, words, reports);
  reports.ended(words, exit !== 0 && !process.signal.aborted, (message) =>
    misfitIn({ command, ...position }, words, message),
  );
  return exit;
}

export function findCommand(
  commands: readonly (Command | CommandGroup)[],
  name: string,
): Command | CommandGroup | undefined {
  return commands.find(
    (command) => command.name === name || (command.kind === 'command' && command.aliases?.includes(name)),
  );
}

/** The help page of a command or a group, for the terminal of this process. */
export async function helpPage(
  process: Process,
  { command, path }: ResolvedCommand<Command | CommandGroup>,
): Promise<string> {
  return command.kind === 'group'
    ? groupHelp({ command, path }, await swarmMembership(process), columnsOf(process))
    : commandHelp({ command, path }, columnsOf(process));
}

/** Asks the daemon for its swarm role, which decides the commands that help lists. */
export async function swarmMembership({ host }: Process): Promise<SwarmMembership> {
  try {
    const { headers } = await host.api.request({ method: 'HEAD', path: '/_ping' });
    const [state, role] = (headers.Swarm ?? '').split('/');
    if (state === '') return null;
    return role === 'manager' || role === 'worker' ? role : 'inactive';
  } catch (error) {
    if (error instanceof ConnectionError) return null;
    throw error;
  }
}

async function runCommand(
  process: Process,
  reached: ResolvedCommand<Command>,
  words: readonly string[],
  reports: CommandReports,
): Promise<number> {
  const { command } = reached;
  const isHelp = words.includes('--help');
  const wordsAsArguments = isHelp ? ['--help'] : ['--', ...words];
  const toParse = command.disableFlagParsing ? wordsAsArguments : words;
  const line = parseCommandLine(command.flags, toParse, { interspersed: command.interspersed });
  if (command.notice !== undefined && !(line.ok && line.help)) process.stderr.write(command.notice);
  if (!line.ok) {
    reports.recordFailure(line.message);
    return reportFlagError(process, reached, line.message, reached.isPlugin);
  }
  if (line.help) return print(process, notice(line.notice) + (await helpPage(process, reached)));
  const argsError = command.args(line.args);
  if (argsError) {
    reports.recordFailure(argsError.diagnostic);
    return reportError(process, argsErrorText(reached, argsError.diagnostic, argsError.hint), 1);
  }
  // The simulator can delay a command by the time that the real client takes to start.
  const starting = process.host.startClient?.(reached.path, process.signal);
  if (starting) {
    await starting;
    if (process.signal.aborted) return interruptedStatus;
  }
  return runCatchingErrors(createContext(process, reached, line, reports), command);
}

/** Plugins print only the error, without usage. */
function reportFlagError(
  process: Process,
  reached: ResolvedCommand<Command | CommandGroup>,
  message: string,
  isPlugin = false,
): number {
  return isPlugin || isNote(message)
    ? reportError(process, `${message}\n`, 1)
    : reportError(process, flagErrorText(reached, message), badFlagStatus);
}

/** Runs a command, and turns API errors, connection errors and Ctrl-C into a message and an exit status. */
async function runCatchingErrors(context: CommandContext, command: Command): Promise<number> {
  try {
    return await command.run(context);
  } catch (error) {
    if (error instanceof Interrupted) return interruptedStatus;
    return context.fail(describeOrRethrow(error));
  }
}

/** The parsed flags of a group that has none. */
const noFlags: ParsedFlags = { get: (flag) => flag.default, changed: () => false, count: 0 };

function createContext(
  process: Process,
  reached: ResolvedCommand<Command>,
  line: CommandLine,
  reports: CommandReports,
): CommandContext {
  return {
    process,
    api: new DockerClient(reports.api, process.signal),
    reports,
    flags: line.flags,
    groupFlags: reached.groupFlags ?? noFlags,
    args: line.args,
    commandPath: reached.path,
    out: (text) => process.stdout.write(text),
    err: (text) => {
      reports.recordStderr(text);
      process.stderr.write(text);
    },
    fail: (text, exit = 1) => {
      reports.recordFailure(text);
      return reportError(process, `${text}\n`, exit);
    },
    help: () => print(process, commandHelp(reached, columnsOf(process))),
  };
}

/** The width that help is wrapped to: that of the terminal, or 80. */
function columnsOf(process: Process): number {
  return (process.stdout.terminal ?? process.stderr.terminal)?.columns ?? 80;
}

function notice(line: string | undefined): string {
  return line === undefined ? '' : `${line}\n`;
}

function print(process: Process, text: string): number {
  process.stdout.write(text);
  return 0;
}

function reportError(process: Process, text: string, exit: number): number {
  process.stderr.write(text);
  return exit;
}
