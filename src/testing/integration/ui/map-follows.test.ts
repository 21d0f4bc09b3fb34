// @module-tag slow
/** The map describes only the nodes that have changed, and must still agree with the cards at every moment. */
import { expect, test } from 'vitest';
import type { Fault } from '../../../protocol/faults.ts';
import { MapModelBuilder, type MapNode } from '../../../ui/views/overview/map/map-model.ts';
import { fullTile } from '../../../ui/views/overview/map/steady-tile.ts';
import { messageMarks } from '../../../ui/views/shared/marks/message-marks.ts';
import { swarmOf } from '../../fixtures/cli-user.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';

const marksOf = ({ name, role, tone, session, notes, tiles }: MapNode) => ({
  name,
  role,
  tone,
  session,
  countdowns: notes.flatMap(({ countdown }) => countdown ?? []),
  looks: tiles.map(({ ref, look, outdated }) => [ref, look, outdated]).sort(),
  tiles: tiles
    .map(fullTile)
    .map(({ ref, look, label, states }) => [ref, label, look === 'running' || states])
    .sort(),
});

test.each<Fault | string>([
  { kind: 'power-off', machine: 'node5' },
  { kind: 'power-off', machine: 'node1' },
  { kind: 'partition', machines: ['node1', 'node4'] },
  'docker node update --availability drain node4',
  'docker service update -d --image nginx:1.27 web',
])('after %j the map has the marks of the cards, and tasks come only from the leader', async (step) => {
  const swarm = swarmOf(3, 2);
  await swarm.run('node1', 'docker service create -d --name web --replicas 6 nginx:1.26');
  await swarm.run('node4', 'docker run -d nginx:1.26');
  await swarm.wait(20);
  const modeller = new MapModelBuilder();
  let assignments = 0;
  for (let tick = 0; tick < 130; tick++) {
    if (tick === 1) await (typeof step === 'string' ? swarm.run('node1', step) : swarm.fault(step));
    await swarm.wait(0.5);
    const snapshot = { ...swarm.world.snapshot(), ...swarm.world.recentTraffic(0) };
    const { nodes, leader } = modeller.describe(snapshot);
    const cards = modelOf(snapshot).nodes.toSorted((a, b) => a.name.localeCompare(b.name));
    expect(nodes.map(marksOf)).toEqual(cards.map(marksOf));
    for (const { from } of messageMarks(snapshot, 1, 'sessions').filter(({ kind }) => kind === 'assignment')) {
      expect(from).toBe(leader);
      assignments++;
    }
  }
  expect(assignments).toBeGreaterThan(0);
});
