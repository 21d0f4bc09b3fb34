// @module-tag slow
/** Checks the claims of the Services column, the tiles, the partitions and the arrows against the engine, under random faults. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { streamAt } from '../../../engine/kernel/random.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { replicasMismatchText, serviceStatusIn } from '../../../ui/state/service-status.ts';
import { diagramOf, linksOf } from '../../../ui/views/application/diagram.ts';
import { explainLink } from '../../../ui/views/application/explain-link.ts';
import { cutsOf } from '../../../ui/views/shared/tools/cuts.ts';
import { seeds } from '../../fixtures/seeds.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';

/** Long enough for an election and for a node to be marked Down. */
const SETTLE_SECONDS = 70;

/** `N` and `M` stand for two different nodes. A fault for a node that is off or disconnected repairs that instead. */
const MOVES = [
  '!power-off N',
  '!cable-cut N',
  '!daemon-stop N',
  '!daemon-pause N',
  '!partition N M',
  '!link-cut N M',
  'N: docker swarm leave --force',
  'N: docker kill $(docker ps -q)',
  'N: docker pause $(docker ps -q)',
  'M: docker node update --availability drain N',
  'M: docker node rm -f N',
  'M: docker service scale -d web=0',
  'M: docker service scale -d web=9',
  'M: docker service update -d --image ngnix web',
  'M: docker service update -d --force web',
];

test.each(seeds(4))('seed %i', async (seed) => {
  const random = streamAt(seed, 'moves', 0);
  const reader = await CaptionReader.of(scenarioNamed('first-swarm'));
  const { player } = reader;
  const played: string[] = [];
  const look = (): Snapshot => ({ ...player.world.snapshot(), ...reader.verdict });
  const run = async (host: string, command: string): Promise<string> =>
    (await player.play(parseMove(`${host}: timeout 2 sh -c '${command}' 2>&1 || true`))).screen.join('\n');

  for (let step = 0; step < 4; step++) {
    const first = random.int(5);
    const [n, m] = [first, (first + 1 + random.int(4)) % 5].map((index) => `node${index + 1}`);
    const move = MOVES[random.int(MOVES.length)]!.replaceAll('N', n!).replaceAll('M', m!);
    const [, host, command] = /^(node\d): (.*)/.exec(move) ?? [];
    const { power, cable, daemon, troubles } = look().machines.find(({ name }) => name === (host ?? n))!;
    if (host) await (power && run(host, command!));
    else if (!power) await player.play(parseMove(`!power-on ${n}`));
    else if (!cable) await player.play(parseMove(`!cable-mend ${n}`));
    else if (daemon === 'running' && !troubles?.paused) await player.play(parseMove(move));
    const pause = [1, 8, 30][random.int(3)]!;
    played.push(`${move}; ${pause}`);
    await player.pass(pause);
    checkTiles(look(), played.join('; '));
  }

  await player.pass(SETTLE_SECONDS);
  const [snapshot, story] = [look(), played.join('; ')];
  checkTiles(snapshot, story);
  const { partitions } = cutsOf(snapshot);
  for (const { machines, verdict, hasQuorum } of partitions.length > 1 ? partitions : []) {
    const leads = snapshot.machines.some(
      ({ name, isLeader, troubles }) => isLeader && !troubles?.paused && machines.includes(name),
    );
    expect(hasQuorum, `${verdict} after ${story}`).toBe(leads);
  }
  const [web] = snapshot.services;
  if (!web) return;
  const { note, count } = serviceStatusIn(snapshot, web);
  expect(note, story).not.toMatch(/ starting$/);
  const quoted = /Docker says (\d+)/.exec(replicasMismatchText(snapshot, web))?.[1] ?? String(count);
  const leader = snapshot.machines.find(({ name, power }) => power && name === snapshot.quorum?.leader)?.name;
  const listed = leader && /replicated +(\d+)\//.exec(await run(leader, 'docker service ls'))?.[1];
  if (listed) expect(quoted, story).toBe(listed);
  const [link] = linksOf(diagramOf(snapshot, ''));
  if (link && explainLink(link).headline.includes('cannot reach'))
    for (const { name, power, cable } of snapshot.machines)
      if (power && cable) expect(await run(name, 'curl -s -m 1 localhost'), story).not.toContain('nginx');
});

function checkTiles(snapshot: Snapshot, story: string): void {
  for (const { name, tiles } of modelOf(snapshot).nodes) {
    const { power, containers } = snapshot.machines.find((machine) => machine.name === name)!;
    for (const { label, container, states } of tiles) {
      const state = (power && containers.find(({ id }) => id === container)?.state) || 'gone';
      const told = `${label} on ${name} is "${states[0]}" after ${story}`;
      if (/running/i.test(states[0]!)) expect(state, told).toBe('running');
      if (/^(Stopped|Lost|Failed|Shutdown|Replaced)/.test(states[0]!))
        expect(state, told).not.toMatch(/running|paused/);
    }
  }
}
