/**
 * Types for `docker`'s command tree: commands, groups, argument rules and the context of a running command. A command
 * is a constant. `root.ts` finds it, parses its flags, checks its arguments and runs it.
 * Source: `spf13/cobra: command.go`, `docker/cli: cli/required.go`.
 */

import type { HostContext, Process } from '../../shell/process.ts';
import type { Flag } from '../flags/flag.ts';
import type { ParsedFlags } from '../flags/flag-set.ts';
import type { DockerClient } from './client.ts';
import type { CommandReports } from './command-reports.ts';

/**
 * The context of a running command. The command returns its exit status and may throw `ApiError` or `ConnectionError`.
 */
export interface CommandContext {
  process: Process;
  api: DockerClient;
  reports: CommandReports;
  flags: ParsedFlags;
  /** The flags between the group and the command: `docker compose -f FILE up`. */
  groupFlags: ParsedFlags;
  /** Arguments left after the flags. */
  args: string[];
  /** `docker service create`, as it was called. */
  commandPath: string;
  /** Writes to standard output as it is; newlines are the caller's. */
  out(text: string): void;
  /** Writes to standard error as it is. */
  err(text: string): void;
  /** Writes a line to standard error and returns the exit status, for `return context.fail('...')`. */
  fail(line: string, exit?: number): number;
  /** Prints the command's own help page, as docker does when there is nothing to do (`swarm update`). */
  help(): number;
}

/** The context for completion: the daemon, and the words after the command's name. */
export interface CompletionContext {
  api: DockerClient;
  /** Arguments and flags typed before the word under the cursor. */
  words: string[];
  /** The word being typed. */
  current: string;
  /** The command: `service create`. */
  path: string;
  /** Flags between the group's name and the command's, as they were typed. */
  groupWords: string[];
  /** The number of arguments before the word, not counting flags and their values. */
  position: number;
  host: HostContext;
  /** The process that the command would run in, for its directory and environment. */
  process: Process;
  /** Returns the file names that start with `prefix`. */
  files(prefix: string): string[];
  /** Names of contexts. */
  contexts(): string[];
}

/** Candidates for the word being typed; those that do not begin with it are dropped by the caller. */
export type CompleteWord = (context: CompletionContext) => Promise<string[]>;

/** A leaf of the command tree. */
export interface Command {
  kind: 'command';
  name: string;
  aliases?: readonly string[];
  /** Whole `Aliases:` line where it is not just this command's names (`docker ps`). */
  aliasLine?: string;
  /** The rest of the usage line after the name: `[OPTIONS] IMAGE [COMMAND] [ARG...]`. */
  usage: string;
  /** One line, without a full stop. */
  description: string;
  /** Shown in lists of commands instead of a description of several lines. */
  summary?: string;
  /** A warning about the command itself, printed before its help and before it runs. */
  notice?: string;
  /** Hides the command from lists unless the host is a manager, or is in a swarm. */
  needsSwarm?: 'manager' | 'active';
  args: ArgsRule;
  flags: readonly Flag<unknown>[];
  /** False: flags end at the first argument (`service create IMAGE ...`, `exec CONTAINER ...`). */
  interspersed?: boolean;
  /** True: nothing that follows is read as a flag, but `--help`. */
  disableFlagParsing?: boolean;
  run(context: CommandContext): Promise<number>;
  /** Completes arguments. */
  complete?: CompleteWord;
  hidden?: boolean;
}

/** A command that only holds others: `docker service`. */
export interface CommandGroup {
  kind: 'group';
  name: string;
  /** The rest of the usage line in errors. Only `docker stack` has one. */
  usage?: string;
  description: string;
  /** Shown on its own page instead of the description. */
  detail?: string;
  notice?: string;
  needsSwarm?: 'manager' | 'active';
  /** Flags that precede the subcommand, which receives them as `groupFlags`. */
  flags?: readonly Flag<unknown>[];
  /** True for a CLI plugin, which has an asterisk in lists and its own usage errors. */
  isPlugin?: boolean;
  commands: readonly (Command | CommandGroup)[];
  /** The group's heading in `docker --help`. */
  section?: 'management' | 'swarm';
}

/** The first word of the hint line. `SRun` reproduces a typo in docker. */
export type ArgsHint = 'See' | 'Run' | 'SRun';

/**
 * Checks the number of arguments. Returns the text after `'docker x'` and the hint's first word, or null if they are
 * valid.
 */
export type ArgsRule = (args: readonly string[]) => { diagnostic: string; hint: ArgsHint } | null;

/** `accepts no arguments`. */
export const noArgs: ArgsRule = (args) =>
  args.length === 0 ? null : { diagnostic: 'accepts no arguments', hint: 'Run' };

/** Any number. */
export const anyArgs: ArgsRule = () => null;

/** `requires N arguments`. */
export function exactArgs(count: number): ArgsRule {
  return (args) => (args.length === count ? null : { diagnostic: `requires ${plural(count)}`, hint: 'Run' });
}

/** `requires at least N arguments`. */
export function requiresMinArgs(least: number): ArgsRule {
  return (args) => (args.length >= least ? null : { diagnostic: `requires at least ${plural(least)}`, hint: 'See' });
}

/** `requires at least N and at most M arguments`. */
export function requiresRangeArgs(least: number, most: number): ArgsRule {
  const diagnostic = `requires at least ${least} and at most ${plural(most)}`;
  return (args) => (args.length >= least && args.length <= most ? null : { diagnostic, hint: 'Run' });
}

/** `requires at most N arguments`. */
export function requiresMaxArgs(most: number): ArgsRule {
  return (args) => (args.length <= most ? null : { diagnostic: `requires at most ${plural(most)}`, hint: 'SRun' });
}

function plural(count: number): string {
  return `${count} ${count === 1 ? 'argument' : 'arguments'}`;
}
