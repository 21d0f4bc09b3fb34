/**
 * Tab completion for docker: commands, flags, flag values, files, and object names from the daemon that the line
 * selects (`-H`, `DOCKER_HOST`, a context). The shell drops candidates that do not match the typed prefix.
 */

import { fileNames } from '../../shell/os/complete-file-name.ts';
import { nowhere, TextInput } from '../../shell/os/streams.ts';
import type { CompletionScope, HostContext, Process } from '../../shell/process.ts';
import type { Flag } from '../flags/flag.ts';
import { parseCommandLine } from '../flags/flag-set.ts';
import { DockerClient } from './client.ts';
import type { Command, CommandGroup, CompletionContext } from './command.ts';
import { completeArgument } from './complete-argument.ts';
import { completeFlagValue } from './complete-flag-value.ts';
import { DEFAULT_CONTEXT, storedContexts } from './context/context-store.ts';
import { withDaemon } from './resolve-daemon.ts';
import { findCommand } from './root.ts';
import { rootFlags } from './root-flags.ts';

/** Candidates for the last of `words`; the first may be the program's own name. */
export async function completeCommandLine(
  commands: readonly (Command | CommandGroup)[],
  words: readonly string[],
  host: HostContext,
  shell: CompletionScope = { cwd: '/', env: new Map() },
): Promise<string[]> {
  const line = words[0] === 'docker' ? words.slice(1) : words;
  const current = line.at(-1) ?? '';
  const before = line.slice(0, -1);
  const start = skipFlags(rootFlags, before);
  const process = processOn(host, shell, before.slice(0, start));
  if (start >= before.length) {
    const ofRoot = completeRootFlag(before, current, process);
    if (ofRoot) return ofRoot;
  }
  const context: CompletionContext = {
    api: new DockerClient(process.host.api),
    words: [],
    current,
    path: '',
    groupWords: [],
    position: 0,
    host,
    process,
    files: (prefix) => fileNames(prefix, host.files, shell),
    contexts: () => contextNames(process),
  };
  return completeIn(commands, before.slice(start), context);
}

/**
 * Builds the process that the command would run in, with the daemon that its flags select, or the local one if that
 * does not exist.
 */
function processOn(host: HostContext, { cwd, env }: CompletionScope, flags: readonly string[]): Process {
  const signal = { aborted: false, addEventListener: () => {}, removeEventListener: () => {} };
  const process: Process = {
    args: [],
    env,
    cwd,
    stdin: new TextInput(''),
    stdout: nowhere,
    stderr: nowhere,
    signal,
    host,
  };
  const line = parseCommandLine(rootFlags, flags, { interspersed: false });
  const chosen = line.ok ? withDaemon(process, line.flags) : null;
  return chosen && 'process' in chosen ? chosen.process : process;
}

/** Completes global flags and their values. Returns null if the word is a command. */
function completeRootFlag(before: readonly string[], current: string, process: Process): string[] | null {
  const assigned = /^--([^=]+)=/.exec(current);
  const flag = assigned ? rootFlags.find(({ name }) => name === assigned[1]) : waitingFlag(rootFlags, before.at(-1));
  if (!flag) return current.startsWith('-') ? flagNames(rootFlags) : null;
  return rootFlagValues(flag.name, process).map((value) => (assigned?.[0] ?? '') + value);
}

function rootFlagValues(name: string, process: Process): string[] {
  switch (name) {
    case 'host':
      return (process.host.machines ?? []).map(({ address }) => `tcp://${address}:2376`);
    case 'context':
      return contextNames(process);
    case 'log-level':
      return ['debug', 'info', 'warn', 'error', 'fatal'];
    default:
      return [];
  }
}

function contextNames(process: Process): string[] {
  return [DEFAULT_CONTEXT, ...storedContexts(process).map((context) => context.name)];
}

async function completeIn(
  commands: readonly (Command | CommandGroup)[],
  before: readonly string[],
  context: CompletionContext,
): Promise<string[]> {
  const [name, ...rest] = before;
  if (name === undefined) {
    return context.current.startsWith('-') ? ['--help'] : commands.filter(isShown).map((command) => command.name);
  }
  if (name === 'help') return completeIn(commands, rest, context);
  const command = findCommand(commands, name);
  if (!command) return [];
  const path = `${context.path} ${command.name}`.trim();
  if (command.kind === 'group') return completeInGroup(command, rest, { ...context, path });
  return completeArguments(command, { ...context, path, words: rest, position: countArguments(command, rest) });
}

/** Flags of the group come first, if it has some. */
async function completeInGroup(
  { flags = [], commands }: CommandGroup,
  before: readonly string[],
  context: CompletionContext,
): Promise<string[]> {
  const start = skipFlags(flags, before);
  const waiting = start > before.length ? waitingFlag(flags, before.at(-1)) : undefined;
  if (waiting) return completeFlagValue(waiting, context);
  if (start === before.length && context.current.startsWith('-')) return flagNames(flags);
  return completeIn(commands, before.slice(start), { ...context, groupWords: before.slice(0, start) });
}

async function completeArguments(command: Command, context: CompletionContext): Promise<string[]> {
  const { words, current, position } = context;
  const takesFlags = !words.includes('--') && (command.interspersed !== false || position === 0);
  const assigned = takesFlags ? /^--([^=]+)=/.exec(current) : null;
  if (assigned) {
    const flag = command.flags.find((candidate) => candidate.name === assigned[1]);
    const value = { ...context, current: current.slice(assigned[0].length) };
    return flag ? (await completeFlagValue(flag, value)).map((one) => assigned[0] + one) : [];
  }
  const waiting = takesFlags ? waitingFlag(command.flags, words.at(-1)) : undefined;
  if (waiting) return completeFlagValue(waiting, context);
  if (current.startsWith('-') && takesFlags) return flagNames(command.flags);
  return (command.complete ?? completeArgument)(context);
}

export function countArguments({ flags }: Command, words: readonly string[]): number {
  let count = 0;
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word === '--') return count + words.length - at - 1;
    if (!word.startsWith('-') || word === '-') count++;
    else if (waitingFlag(flags, word)) at++;
  }
  return count;
}

/** Returns the flag that is still waiting for its value after this word. */
export function waitingFlag(flags: readonly Flag<unknown>[], word: string | undefined): Flag<unknown> | undefined {
  if (word === undefined || !/^-[^-=]*$|^--[^=]+$/.test(word)) return undefined;
  const flag = word.startsWith('--')
    ? flags.find((candidate) => candidate.name === word.slice(2))
    : flags.find((candidate) => candidate.shorthand !== undefined && candidate.shorthand === word.at(-1));
  return flag?.noValueText === undefined ? flag : undefined;
}

function flagNames(flags: readonly Flag<unknown>[]): string[] {
  const shown = flags.filter((flag) => !flag.hidden);
  return [
    ...shown.map((flag) => `--${flag.name}`),
    ...shown.flatMap((flag) => (flag.shorthand ? [`-${flag.shorthand}`] : [])),
    '--help',
  ];
}

/** Counts the leading words that are flags or their values. */
export function skipFlags(flags: readonly Flag<unknown>[], words: readonly string[]): number {
  let at = 0;
  while (words[at]?.startsWith('-')) at += waitingFlag(flags, words[at]) ? 2 : 1;
  return at;
}

function isShown(command: Command | CommandGroup): boolean {
  return command.kind === 'group' || !command.hidden;
}
