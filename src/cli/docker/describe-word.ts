/** Finds what `--help` says about a subcommand or a flag of a command line, which may be unfinished or wrong. */
import type { WordHelp } from '../../protocol/word-help.ts';
import type { Flag } from '../flags/flag.ts';
import { baseName } from '../flags/value-forms.ts';
import type { Command, CommandGroup } from './command.ts';
import { countArguments, skipFlags, waitingFlag } from './complete-command-line.ts';
import { findCommand } from './root.ts';

/** The words that a learner needs most, in the order in which Tab lists them. */
const EVERYDAY_COMMANDS = 'service node stack swarm network volume secret ls ps create run exec logs build'.split(' ');
const EVERYDAY_FLAGS =
  `image name replicas publish env network mount volume constraint secret force rollback update-delay
  update-parallelism detach mode compose-file availability driver attachable advertise-addr token rm interactive tty all
  follow tag pretty filter format quiet label`.split(/\s+/);

const HELP_FLAG = { name: '--help', description: 'Show the help of this command' };

type Parent = Pick<CommandGroup, 'flags' | 'commands'>;

/** Describes the last of `words`, which follow the command `path`. Returns nothing for a value or an argument. */
export function describeWord({ flags = [], commands }: Parent, path: string, words: readonly string[]): WordHelp[] {
  const start = skipFlags(flags, words);
  if (start >= words.length) return describeFlags(flags, path, words);
  const command = findCommand(commands, words[start]!);
  const rest = words.slice(start + 1);
  if (!command) return [];
  if (rest.length === 0) return [commandHelp(command, path)];
  const inner = `${path} ${command.name}`;
  if (command.kind === 'group') return describeWord(command, inner, rest);
  const before = rest.slice(0, -1);
  const isArgument = before.includes('--') || (command.interspersed === false && countArguments(command, before) > 0);
  return isArgument ? [] : describeFlags(command.flags, inner, rest);
}

function describeFlags(flags: readonly Flag<unknown>[], path: string, words: readonly string[]): WordHelp[] {
  const [word = ''] = (words.at(-1) ?? '').split('=');
  if (!word.startsWith('-') || waitingFlag(flags, words.at(-2))) return [];
  if (word === HELP_FLAG.name) return [{ ...HELP_FLAG, command: path }];
  if (word.startsWith('--'))
    return flags.filter(({ name }) => name === word.slice(2)).map((one) => flagHelp(one, path));
  const found: WordHelp[] = [];
  for (const letter of word.slice(1)) {
    const flag = flags.find(({ shorthand }) => shorthand === letter);
    if (!flag) return [];
    found.push(flagHelp(flag, path));
    // The remaining letters are its value.
    if (flag.noValueText === undefined) break;
  }
  return found;
}

function commandHelp(command: Command | CommandGroup, path: string): WordHelp {
  const description = (command.kind === 'command' && command.summary) || command.description;
  return { name: command.name, command: path, description, ...rankIn(EVERYDAY_COMMANDS, command.name) };
}

export function flagHelp(flag: Flag<unknown>, command: string): WordHelp {
  const name = `${flag.shorthand ? `-${flag.shorthand}, ` : ''}--${flag.name}`;
  return { name, command, description: flag.description, ...rankIn(EVERYDAY_FLAGS, baseName(flag)) };
}

const rankIn = (names: readonly string[], name: string): Pick<WordHelp, 'rank'> =>
  names.includes(name) ? { rank: names.indexOf(name) } : {};
