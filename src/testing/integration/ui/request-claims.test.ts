// @module-tag slow
/** Checks the Network view's claims against the hosts' own state under random faults, also for requests from before the latest fault. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { ImpossibleMove } from '../../../course/trials/move-player.ts';
import { routeOf } from '../../../diagnosis/requests/route.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { Random, seedStream } from '../../../engine/kernel/random.ts';
import { emptyStateText } from '../../../ui/views/network/empty-state-text.ts';
import { publishedPorts } from '../../../ui/views/shared/request/published-ports.ts';
import { routeText } from '../../../ui/views/shared/request/route-text.ts';
import { LessonPlayer } from '../../fixtures/lesson-player.ts';

const SETUP = [
  'network create -d overlay duo',
  'service create -q --name api --network duo -p published=81,target=80,mode=host nginx',
  'service create -q --name shell --network duo --constraint node.hostname==node1 nginx',
].map((command) => `node1: docker ${command}`);

/** `NODE` stands for any node but node1, which sends the requests. */
const FAULTS = [
  ...['power-off', 'power-on', 'daemon-stop', 'daemon-start', 'cable-cut', 'cable-mend', 'partition', 'links-mend'].map(
    (kind) => `!${kind} NODE`,
  ),
  ...['4789/udp', '80/tcp'].flatMap((port) => [`!port-close NODE ${port}`, `!port-open NODE ${port}`]),
  ...['swarm leave -f', 'pause $(docker ps -q)'].map((command) => `NODE: docker ${command}; true`),
  ...['scale -d web=0 api=0', 'scale -d web=3 api=1', 'rm web', 'update -d --network-rm duo api'].map(
    (command) => `node1: docker service ${command}; true`,
  ),
];
const REQUESTS = 'node1: curl -m1 NODE NODE:81; docker exec $(docker ps -qf name=shell) curl -m1 api; true';

/** A random move may repair something that is whole, or need a host that is off. */
function skipImpossible(error: unknown): void {
  if (!(error instanceof ImpossibleMove)) throw error;
}

function claimsAbout(world: Cluster): [RegExp, (...parts: string[]) => boolean][] {
  const { machines, services } = world.snapshot();
  const host = (name: string) => machines.find((one) => one.name === name)!;
  const runs = (service: string, on = machines) =>
    on.some(
      ({ power, containers }) =>
        power && containers.some(({ name, state }) => name.startsWith(`${service}.`) && state === 'running'),
    );
  const balances = (node: string, port: string) =>
    [...world.fabric.node(node).state.balancers.values()].some((all) =>
      [...all.values()].some(({ ports }) => ports.some(({ published }) => published === +port)),
    );
  return [
    [/(\w+) is powered off/, (node) => !host(node).power],
    [/(\w+) is disconnected/, (node) => !host(node).cable],
    [/daemon on (\w+) is not running/, (node) => host(node).daemon !== 'running'],
    [/blocks port (\d+)\/\w+ on (\w+)/, (port, node) => host(node).closedPorts.some((one) => one.port === +port)],
    [/no service publishes (\d+)/, (port) => port === '80' && !services.some(({ name }) => name === 'web')],
    [/port (\d+), but (\w+) knows no running task/, (port, node) => !balances(node, port)],
    [/(\w+) publishes .* host mode, and (\w+) runs no/, (service, node) => !runs(service, [host(node)])],
    [/(\w+) is not in the swarm/, (node) => host(node).swarm !== 'active'],
    [/No container of (\w+) is running/, (service) => !runs(service)],
    [/ is on (\w+), but \S+ is on (\w+)\./, (theirs, own) => theirs !== own],
    [/Every node accepts port (\d+)/, (port) => machines.every(({ name, role }) => !role || balances(name, port))],
  ];
}

test('the sentences about requests hold under random faults', async () => {
  const start = await LessonPlayer.begin({ start: scenarioNamed('first-swarm') });
  start.setClientRate(0);
  for (const move of SETUP) await start.play(parseMove(move));
  const checked = new Set<string>();
  for (let seed = 1; seed <= 8; seed++) {
    const [player, rng] = [start.fork(), new Random(seedStream(seed, 'faults'))];
    // Two of the three managers stay untouched, so that commands are answered.
    const moves = Array.from({ length: 6 }, () =>
      [FAULTS[rng.int(FAULTS.length)]!, `wait ${rng.int(20)}`, REQUESTS]
        .join('\n')
        .replaceAll('NODE', `node${3 + rng.int(3)}`),
    );
    for (const round of moves) {
      for (const move of round.split('\n')) await player.play(parseMove(move)).catch(skipImpossible);
      const snapshot = player.world.snapshot();
      const texts = snapshot.network!.flows.map((flow) => routeText(snapshot, routeOf(snapshot, flow)).explanation);
      texts.push(emptyStateText(snapshot, publishedPorts(snapshot, snapshot.services)[0], false, true).lead);
      for (const [claim, holds] of claimsAbout(player.world))
        for (const text of texts) {
          const match = claim.exec(text.replace(/At that time: .*/, ''));
          if (!match) continue;
          checked.add(claim.source);
          expect(holds(...match.slice(1)), `seed ${seed}: ${text}\n${moves.join('\n')}`).toBe(true);
        }
    }
  }
  expect(checked.size).toBeGreaterThan(7);
});
