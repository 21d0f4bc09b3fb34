/** Writes an exercise's hints from its solution: first the kinds of command, and then their flags without values. */
import { t } from '@lingui/core/macro';
import { code, joinNames } from '../../diagnosis/words/wording.ts';
import type { TriedGoals } from '../../protocol/kept-lecture.ts';
import { parseMove } from '../format/move.ts';
import { type DockerCall, dockerCallsIn } from './docker-calls.ts';

/** These change only what the terminal shows. */
const COSMETIC = ['--detach', '--quiet'];

/** `needed` are the moves without which the goals are not met. `created` are the services that they create. */
export function hintsFor(needed: readonly string[], created: readonly string[]): TriedGoals['hints'] {
  const calls = dockerCallsIn(needed);
  const byCommand = Map.groupBy(calls, ({ command }) => command);
  const commands = joinNames([...byCommand.keys()].map(code));
  const hasFault = needed.some((move) => parseMove(move).kind === 'fault');
  const clues = [
    [
      ...(commands ? [t`Use ${commands}.`] : []),
      ...(hasFault ? [t`Cause a fault: select a node or a task to see what you can do to it.`] : []),
    ],
    [...byCommand].flatMap(([command, same]) => flagsOf(command, same)),
  ];
  return [
    ...containerHint(calls, created),
    ...clues.flatMap((lines) => (lines.length > 0 ? { say: lines.join(' ') } : [])),
  ];
}

function flagsOf(name: string, calls: readonly DockerCall[]): string[] {
  const command = code(name);
  const names = new Set(calls.flatMap((call) => call.flags).filter((flag) => !COSMETIC.includes(flag)));
  const flags = joinNames([...names].map(code));
  const hasCommand = name === SERVICE_CREATE && calls.some(({ args }) => args.length > 1);
  return [
    ...(flags ? [t`The solution uses ${command} with ${flags}.`] : []),
    ...(hasCommand ? [t`The container's command goes after the image.`] : []),
  ];
}

const SERVICE_CREATE = 'docker service create';

/** Appears by itself, at no cost, for a student who reaches for `docker run`, until the first service exists. */
function containerHint(calls: readonly DockerCall[], [service]: readonly string[]): TriedGoals['hints'] {
  if (!service || calls.some(({ command }) => command.endsWith(' run'))) return [];
  return [
    {
      say: t`\`docker run\` starts a single container on one host, which the swarm does not manage. This exercise asks for a service: see \`docker service --help\`.`,
      when: { all: [{ any: [{ typed: 'docker run' }, { typed: 'docker container run' }] }, { not: { service } }] },
    },
  ];
}
