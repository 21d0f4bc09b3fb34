/** Finds the docker commands in a chapter's moves, and reads their flags as the client does. */
import { forEachChild, type SyntaxNode } from 'unbash';
import { dockerCommands } from '../../cli/docker/all-commands.ts';
import type { Command, CommandGroup } from '../../cli/docker/command.ts';
import { findCommand } from '../../cli/docker/root.ts';
import { readingOf } from '../../cli/flags/flag-set.ts';
import { parseShell } from '../../lib/shell/syntax.ts';
import { parseMove } from '../format/move.ts';

export interface DockerCall {
  /** Such as `docker service create`. */
  command: string;
  /** The long names, with their dashes. */
  flags: string[];
  args: readonly string[];
}

export function dockerCallsIn(moves: readonly string[]): DockerCall[] {
  return moves.map(parseMove).flatMap((move) => {
    const parsed = move.kind === 'command' ? parseShell(move.command) : null;
    return parsed?.ok ? simpleCommandsIn(parsed.script).flatMap(callsIn) : [];
  });
}

function simpleCommandsIn(node: SyntaxNode): string[][] {
  const words = node.type === 'Command' ? [node.name, ...node.args] : [];
  const found = [words.flatMap((word) => (word?.type === 'Word' ? word.value : []))];
  forEachChild(node, (child) => void found.push(...simpleCommandsIn(child)));
  return found;
}

/** `docker` may follow `sudo`, `timeout N` or `ssh HOST`. */
function callsIn(words: readonly string[]): DockerCall[] {
  const machine = words.indexOf('docker-machine');
  if (machine >= 0) return [{ command: words.slice(machine, machine + 2).join(' '), flags: [], args: [] }];
  const docker = words.indexOf('docker');
  return docker < 0 ? [] : callsOf('docker', dockerCommands, words.slice(docker + 1));
}

function callsOf(path: string, commands: readonly (Command | CommandGroup)[], words: readonly string[]): DockerCall[] {
  // The flags of `docker` itself, or of a group, come before the name.
  const index = words.findIndex((word) => findCommand(commands, word));
  const found = findCommand(commands, words[index] ?? '');
  if (!found) return [];
  const [command, rest] = [`${path} ${found.name}`, words.slice(index + 1)];
  if (found.kind === 'group') return callsOf(command, found.commands, rest);
  const { options, args } = readingOf(found.flags, rest, found.interspersed);
  return [{ command, flags: options.map(({ flag }) => `--${flag.name}`), args }];
}
