/** Makes a search passage of each command and flag of docker, and each command of docker-machine, from their help. */
import { dockerCommands } from '../../../cli/docker/all-commands.ts';
import type { Command, CommandGroup } from '../../../cli/docker/command.ts';
import { swarmCommands } from '../../../cli/docker/swarm-commands.ts';
import { type ResolvedCommand, usageLine } from '../../../cli/docker/usage.ts';
import type { Flag } from '../../../cli/flags/flag.ts';
import { MACHINE_HELP, subcommands } from '../../../cli/machine/docker-machine.ts';
import type { Passage } from '../passage.ts';
import { PURPOSES } from './purposes.ts';

/** The weight of commands that are not about Swarm. */
const NON_SWARM_WEIGHT = 0.55;
const FLAG_WEIGHT = 0.9;

/**
 * `lessons` are the passages in which to look for examples. A `purpose` says in everyday words what a command or flag
 * is for. Commands that share a flag share its passage, whose `source` lists them.
 */
export function commandPassages(lessons: readonly Passage[]): Passage[] {
  const examples = examplesIn(lessons);
  const passages = new Map<string, Passage>();
  for (const top of dockerCommands) {
    const isSwarmCommand = swarmCommands.some((one) => one === top);
    const weightOf = (purpose?: string): number =>
      isSwarmCommand || purpose || top.name === 'network' ? 1 : NON_SWARM_WEIGHT;
    for (const { command, path } of commandsIn(top, 'docker')) {
      const uses = examples.filter(({ line }) => `${line} `.startsWith(`${path} `));
      const purpose = PURPOSES[path.slice('docker '.length)];
      passages.set(path, {
        kind: 'command',
        title: path,
        source: '',
        text: `${firstLine(command.description)}\n\`${usageLine({ command, path })}\``,
        keywords: command.aliases?.join(' ') ?? '',
        command: path,
        weight: weightOf(purpose),
        ...(purpose && { purpose }),
        ...exampleFields(uses[0], path),
      });
      for (const flag of command.flags.filter(({ hidden }) => !hidden)) {
        const title = `--${flag.name}`;
        const purpose = PURPOSES[`${top.name} ${title}`];
        // `create` and `update` share most of their flags, so the key omits the subcommand and they share a passage.
        const key = `${isSwarmCommand || purpose ? top.name : ''} ${title} ${flag.description}`;
        const known = passages.get(key);
        const use = uses.find(({ line }) =>
          line.split(/[ =]/).some((word) => word === title || word === `-${flag.shorthand}`),
        );
        passages.set(key, {
          kind: 'command',
          title,
          text: flagText(flag),
          command: path,
          weight: weightOf(purpose) * (purpose ? 1 : FLAG_WEIGHT),
          ...(purpose && { purpose }),
          ...exampleFields(use, path),
          ...known,
          source: known ? `${known.source}, ${path}` : path,
        });
      }
    }
  }
  return [...passages.values(), ...machinePassages()];
}

/** Returns the passages of docker-machine, whose commands the Kill and Start buttons print before they are taught. */
function machinePassages(): Passage[] {
  const passageOf = (path: string, { description, usage }: Pick<Command, 'description' | 'usage'>): Passage => ({
    kind: 'command',
    title: path,
    source: '',
    text: `${description}\n\`${path} ${usage}\``,
    command: path,
    weight: NON_SWARM_WEIGHT,
  });
  return [
    { ...passageOf('docker-machine', MACHINE_HELP), weight: 1 },
    ...[...subcommands].map(([name, help]) => passageOf(`docker-machine ${name}`, help)),
  ];
}

interface Example {
  line: string;
  address: string;
}

/** The lessons' commands that stand on a line of their own, shortest first. */
function examplesIn(lessons: readonly Passage[]): Example[] {
  return lessons
    .flatMap(({ text, address = '' }) =>
      [...text.matchAll(/^`(docker [^`|;&]+)`$/gm)].map(([, line]) => ({ line: line!, address })),
    )
    .sort((a, b) => a.line.length - b.line.length);
}

function exampleFields(use: Example | undefined, path: string): Pick<Passage, 'example' | 'address'> {
  return use ? { address: use.address, ...(use.line !== path && { example: use.line }) } : {};
}

function commandsIn(command: Command | CommandGroup, parent: string): ResolvedCommand<Command>[] {
  const path = `${parent} ${command.name}`;
  if (command.kind === 'group') return command.commands.flatMap((inner) => commandsIn(inner, path));
  return command.hidden ? [] : [{ command, path }];
}

function flagText({ name, shorthand, valueWord, description, defaultText }: Flag<unknown>): string {
  const usage = `${shorthand ? `-${shorthand}, ` : ''}--${name} ${valueWord}`.trim();
  return `\`${usage}\` · ${firstLine(description)}${defaultText && ` (default ${defaultText})`}`;
}

const firstLine = (text: string): string => text.trim().split('\n')[0]!.replace(/:$/, '');
