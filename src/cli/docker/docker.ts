/**
 * The `docker` program: its command tree, global flags, help and Tab completion.
 * Source: `docker/cli: cmd/docker/docker.go, cli/command/commands`.
 */

import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { Misfit } from '../../protocol/command-report.ts';
import { LazyCode } from '../../shell/os/lazy-import.ts';
import type { Completer, Process, Program } from '../../shell/process.ts';
import { type CommandLine, parseCommandLine } from '../flags/flag-set.ts';
import { flagUsages } from '../flags/flag-usages.ts';
import type { Command, CommandGroup } from './command.ts';
import { completeCommandLine } from './complete-command-line.ts';
import { describeWord } from './describe-word.ts';
import { unknownCommand } from './misfit.ts';
import { withDaemon } from './resolve-daemon.ts';
import { badFlagStatus, findCommand, helpPage, runAny, swarmMembership } from './root.ts';
import { rootFlags, validateRootFlags, wantsVersion } from './root-flags.ts';
import { swarmCommands } from './swarm-commands.ts';
import { clientVersion } from './system/client-version.ts';
import { commandList, isShown } from './usage.ts';

type Commands = readonly (Command | CommandGroup)[];

export const dockerCode = new LazyCode(async () => (await import('./all-commands.ts')).dockerCommands);

/** Those that `docker --help` puts first, in this order. */
const commonCommands: readonly string[] = 'run exec ps build pull push images login logout search version info'.split(
  ' ',
);

/** The program. Exit statuses as in docker 28: 125 for a bad flag, 1 for any other failure. */
export const docker: Program = async (process) => {
  const line = parseCommandLine(rootFlags, process.args, { interspersed: false });
  if (!line.ok) {
    process.host.api.reporter?.ended('docker', process.args.join(' '), { message: line.message });
    process.stderr.write(
      `${line.message}\n\nUsage:  docker [OPTIONS] COMMAND [ARG...]\n\nRun 'docker --help' for more information\n`,
    );
    return badFlagStatus;
  }
  const [name] = line.args;
  if (name !== undefined && findCommand(swarmCommands, name)) return runCommandLine(process, line, swarmCommands);
  const run = name === undefined ? runWithoutCommand : runCommandLine;
  return dockerCode.run(process, (commands) => run(process, line, commands));
};

/** The standalone spelling: `docker-compose up`. */
export const dockerCompose: Program = dockerCode.program(
  (commands) => (process) =>
    runAny(process, { command: findCommand(commands, 'compose')!, path: 'docker compose' }, process.args),
);

/** Completes its commands, as after `docker compose`. */
export const completeDockerCompose: Completer = (words, host, scope) =>
  completeDocker(['compose', ...(words[0] === 'docker-compose' ? words.slice(1) : words)], host, scope);

/** Completes commands, flags, values of flags and names of objects. */
export const completeDocker: Completer = async (words, host, scope) => {
  const commands = await dockerCode.neededBy(host);
  return completeCommandLine(commands, words, host, scope);
};

completeDocker.describe = async (words, host) =>
  describeWord({ flags: rootFlags, commands: await dockerCode.neededBy(host) }, 'docker', words.slice(1));

completeDockerCompose.describe = (words, host) =>
  completeDocker.describe!(['docker', 'compose', ...words.slice(1)], host);

async function runWithoutCommand(process: Process, line: CommandLine, dockerCommands: Commands): Promise<number> {
  if (line.help)
    process.stdout.write(
      `${line.notice === undefined ? '' : `${line.notice}\n`}${await rootHelp(process, dockerCommands)}`,
    );
  else if (wantsVersion(line.flags)) {
    process.stdout.write(`Docker version ${clientVersion.Version}, build ${clientVersion.GitCommit}\n`);
  } else process.stderr.write(await rootHelp(process, dockerCommands));
  return 0;
}

async function runCommandLine(process: Process, line: CommandLine, dockerCommands: Commands): Promise<number> {
  const [name = '', ...rest] = line.args;
  const diagnostic = validateRootFlags(line.flags);
  if (diagnostic !== null) return fail(process, diagnostic);
  const endpoint = withDaemon(process, line.flags);
  if ('diagnostic' in endpoint) return fail(process, endpoint.diagnostic);
  if (name === 'help') return help(endpoint.process, rest, dockerCommands);
  const command = findCommand(dockerCommands, name);
  if (!command) {
    const message = `docker: unknown command: docker ${name}\n\nRun 'docker --help' for more information`;
    const misfit: Misfit =
      suggestSpellings(name, ['machine']).length > 0
        ? { is: 'command', word: name, form: 'docker-machine', isSimilar: true }
        : unknownCommand('docker', dockerCommands, line.args);
    endpoint.process.host.api.reporter?.ended('docker', name, { message, misfit });
    return fail(process, message);
  }
  return runAny(endpoint.process, { command, path: `docker ${command.name}` }, line.help ? ['--help', ...rest] : rest);
}

/** `docker help service ls`. */
async function help(process: Process, words: readonly string[], dockerCommands: Commands): Promise<number> {
  let commands = dockerCommands;
  let path = 'docker';
  let page = await rootHelp(process, dockerCommands);
  for (const word of words) {
    const command = findCommand(commands, word);
    if (!command) return fail(process, `unknown help topic: ${word}`);
    path = `${path} ${command.name}`;
    page = await helpPage(process, { command, path });
    commands = command.kind === 'group' ? command.commands : [];
  }
  process.stdout.write(page);
  return 0;
}

function fail(process: Process, text: string): number {
  process.stderr.write(`${text}\n`);
  return 1;
}

async function rootHelp(process: Process, dockerCommands: Commands): Promise<string> {
  const membership = await swarmMembership(process);
  const columns = (process.stdout.terminal ?? process.stderr.terminal)?.columns ?? 80;
  const common = commonCommands.flatMap((name) => dockerCommands.find((command) => command.name === name) ?? []);
  const groups = dockerCommands
    .filter((command) => command.kind === 'group')
    .filter((group) => isShown(group, membership));
  const others = dockerCommands.filter((command) => command.kind === 'command' && !common.includes(command));
  const paragraphs = [
    'Usage:  docker [OPTIONS] COMMAND',
    "The command line of this host's Docker daemon",
    `Common Commands:\n${commandList(common, 'as given')}`,
    `Management Commands:\n${commandList(groups.filter((group) => group.section !== 'swarm'))}`,
    `Swarm Commands:\n${commandList(groups.filter((group) => group.section === 'swarm'))}`,
    `Commands:\n${commandList(others)}`,
    `Global Options:\n${flagUsages(rootFlags, columns - 1).trimEnd()}`,
    "Run 'docker COMMAND --help' for more information on a command.",
    'For more help on how to use Docker, head to https://docs.docker.com/go/guides/',
  ];
  return `${paragraphs.join('\n\n')}\n`;
}
