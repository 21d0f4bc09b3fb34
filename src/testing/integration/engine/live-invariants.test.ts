// @module-tag slow
/** The page's invariants must tell one swarm from another: after leaving, initialising again, forcing a new cluster, and side by side. */
import { describe, expect, test } from 'vitest';
import { LiveInvariants } from '../../../worker/playback/live-invariants.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';

type Step = readonly [host: string, command: string] | number;

const web = 'docker service create -d --name web --replicas 4 -p 80:80 nginx';
const leave = 'docker swarm leave -f';
const init = 'docker swarm init';
const force = 'docker swarm init --force-new-cluster';
const join = (role: string, host: string) =>
  `$(docker-machine ssh ${host} docker swarm join-token ${role} | grep 'docker swarm join ')`;

/** Plays commands and waits (in seconds), checking after each command and every half second. Returns the violations. */
async function violations(steps: readonly Step[], managers: number, seed = 1): Promise<string[]> {
  const world = new ShellWorld({ machines: 5, managers, seed });
  const checks = new LiveInvariants();
  const found = new Set<string>();
  const check = () => {
    for (const { id, state, told } of checks.look(world.cluster.snapshot()))
      if (state === 'broken') found.add(`${id}: ${told}`);
  };
  for (const step of [['node1', web] as const, 5, ...steps, 150]) {
    if (typeof step !== 'number') await world.run(...step);
    else
      for (let half = 0; half < step * 2; half++) {
        await world.pass(0.5);
        check();
      }
    check();
  }
  return [...found];
}

describe('live invariants hold', () => {
  test.each<[string, number, Step[]]>([
    [
      'when the only manager leaves and initialises a new swarm',
      1,
      [['node1', `${leave}; ${init}`], 2, ['node1', web]],
    ],
    ['when the leader of three does', 3, [['node1', `${leave}; ${init}`], 2, ['node1', web]]],
    [
      'when the same hosts form a new swarm',
      3,
      [
        ['node3', leave],
        ['node2', leave],
        ['node1', leave],
        ['node2', init],
        ['node1', join('manager', 'node2')],
        ['node3', join('manager', 'node2')],
        ['node2', web],
      ],
    ],
    ['when the leader forces a new cluster', 3, [['node1', force], 40, ['node1', 'docker service scale -d web=7']]],
    [
      'when a follower forces a new cluster and both sides change the service',
      3,
      [
        ['node2', force],
        30,
        ['node2', 'docker service scale -d web=7'],
        ['node1', 'docker service update -d --force --replicas 6 web'],
      ],
    ],
    [
      'with two swarms side by side',
      1,
      [['node4', `${leave}; ${init}`], ['node5', leave], ['node5', join('manager', 'node4')], ['node4', web], 10],
    ],
  ])('%s', async (_, managers, steps) => {
    expect(await violations(steps, managers)).toEqual([]);
  });

  test.each(Array.from({ length: 6 }, (_, index) => index + 1))(
    'in random membership changes, seed %i',
    async (seed) => {
      let state = seed * 2654435761;
      const below = (limit: number) => {
        state = (Math.imul(state, 1103515245) + 12345) >>> 0;
        return (state >>> 8) % limit;
      };
      const host = () => `node${1 + below(5)}`;
      const steps = Array.from({ length: 12 }, (): Step[] => {
        const commands = [
          leave,
          `${leave}; ${init}`,
          force,
          `${leave}; ${join('manager', host())}`,
          `${leave}; ${join('worker', host())}`,
          web,
          `docker service update -d --force --replicas ${1 + below(6)} web`,
        ];
        return [[host(), commands[below(commands.length)]!], below(25)];
      }).flat();
      expect(await violations(steps, 3, seed), JSON.stringify(steps)).toEqual([]);
    },
  );
});
