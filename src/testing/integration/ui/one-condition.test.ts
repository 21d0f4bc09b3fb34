// @module-tag slow
/** Every view, the slots and the inspector show the same condition of a task, and the same status of a node. */
import { describe, expect, test } from 'vitest';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { detailRowsOf } from '../../../ui/features/inspector/detail-rows.ts';
import { resolveSelection } from '../../../ui/features/inspector/subject.ts';
import { type Summary, summaryOf } from '../../../ui/features/inspector/summary.ts';
import { serviceStatusIn } from '../../../ui/state/service-status.ts';
import { workloadsOf } from '../../../ui/views/application/workloads.ts';
import { MapModelBuilder } from '../../../ui/views/overview/map/map-model.ts';
import { type SlotState, slotsOf } from '../../../ui/views/overview/sidebar/slots.ts';
import { sceneOf } from '../../../ui/views/scheduler/scene.ts';
import type { TaskLook } from '../../../ui/views/shared/task-condition.ts';
import { after as play } from '../../fixtures/ui/after-moves.ts';
import { networkOf } from '../../fixtures/ui/network.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';

const summaryFor = (snapshot: Snapshot, ref: ObjectRef): Summary =>
  summaryOf(snapshot, resolveSelection(snapshot, [], ref));
const named = <Node extends { name: string }>(nodes: readonly Node[], name: string): Node =>
  nodes.find((node) => node.name === name)!;

const SICK = [
  'node1: docker service create -d --name sick --constraint node.hostname==node4 --stop-signal SIGCONT --stop-grace-period 60s',
  '--health-cmd false --health-interval 1s --health-retries 1 nginx; 15',
].join(' ');

test.each<[TaskLook, string, string, SlotState, string, number]>([
  ['running', '1', 'web', 'running', 'Running on node4', 6],
  ['paused', 'node4: docker pause $(docker ps -q); 1', 'web', 'paused', 'is paused', 5],
  ['unhealthy', SICK, 'sick', 'unhealthy', 'Unhealthy on node4', 0],
  ['failed', '!power-off node4; 3', 'web', 'empty', 'node4 is powered off', 5],
  // Its replacement has the slot by now.
  ['stranded', '!partition node4; 25', 'web', 'running', 'still runs on node4', 6],
])('every view shows a task that is %s', async (look, moves, name, slot, words, count) => {
  const snapshot = await play('first-swarm', moves);
  const service = named(snapshot.services, name);
  const task = snapshot.tasks.find(({ serviceId, machine }) => serviceId === service.id && machine === 'node4')!;
  const ref: ObjectRef = `task:${task.id}`;
  const isIt = (tile: { ref: ObjectRef }): boolean => tile.ref === ref;
  const undecided = { subject: null, placement: null, decisions: [], isChosen: false, isPast: false };
  expect({
    overview: named(modelOf(snapshot).nodes, 'node4').tiles.find(isIt)?.look,
    map: named(new MapModelBuilder().describe(snapshot).nodes, 'node4').tiles.find(isIt)?.look,
    network: named(networkOf(snapshot).nodes, 'node4').tiles.find(isIt)?.look,
    scheduler: named(sceneOf(snapshot, snapshot, undecided, {}).nodes, 'node4').tiles.find(isIt)?.look,
    inspector: summaryFor(snapshot, ref).look,
  }).toEqual({ overview: look, map: look, network: look, scheduler: look, inspector: look });
  expect(slotsOf(snapshot, service).get(task.slot)).toBe(slot);
  expect(summaryFor(snapshot, ref)).toMatchObject({
    status: expect.stringContaining(words),
    isFailing: look !== 'running',
  });
  expect(named(workloadsOf(snapshot, new Map()), name).replicas?.count).toBe(count);
});

test('a slot without a task is drawn as failed only if a task has failed', async () => {
  const statesOf = (snapshot: Snapshot, name: string): SlotState[] => [
    ...slotsOf(snapshot, named(snapshot.services, name)).values(),
  ];
  const create = 'node1: docker service create -d --name once --restart-condition none alpine false';
  const snapshot = await play('first-swarm', `${create}; 15`);
  expect(statesOf(snapshot, 'once')).toEqual(['empty']);
  // The service is stored before the orchestrator creates its tasks.
  const web = { ...named(snapshot.services, 'web'), id: 'new', desired: 2, running: 0 };
  expect(statesOf({ ...snapshot, services: [web] }, 'web')).toEqual(['new', 'new']);
});

test('a task that was lost and replaced does not fail again when an update replaces its replacement', async () => {
  const update = 'node1: docker service update -d --update-parallelism 0 --image nginx:nope web';
  const snapshot = await play('first-swarm', `!power-off node4; 40; ${update}; 8`);
  expect(named(modelOf(snapshot).nodes, 'node4').tiles).toMatchObject([
    { look: 'ended', states: ['Replaced', 'Stopped'] },
  ]);
});

describe('the inspector of a node', () => {
  test('shows every note that its card has no room for', async () => {
    const moves = [
      'node1: docker node update --label-add disk=ssd --availability drain node4',
      '!link-cut node4 node5; !disk-full node4; !clock-jump node4 90; !port-close node4 9000/tcp; 2',
    ];
    const snapshot = await play('first-swarm', moves.join('; '));
    const { main } = detailRowsOf(snapshot, resolveSelection(snapshot, [], 'machine:node4'));
    const shown = [
      ...summaryFor(snapshot, 'machine:node4').status.split(' · '),
      ...main.flatMap(({ values }) => values.map(({ text }) => text)),
    ];
    const notes = named(modelOf(snapshot).nodes, 'node4').notes.map(({ text }) => text);
    expect(notes).toEqual(expect.arrayContaining(['Drain', 'Disk full', 'No link to node5', 'disk=ssd']));
    expect(shown).toEqual(expect.arrayContaining(notes));
  });

  test.each([
    ['1', /^Worker$/, undefined],
    ['!power-off node4; 8', /^Powered off · Worker · Marked Down in \d+\ss$/, 'Leader sees: Ready'],
    ['!power-off node4; 30', /^Powered off · Worker · Marked Down$/, undefined],
    ['!partition node4; 30', /^Worker · Marked Down · Cut off$/, 'Leader sees: Down'],
  ])('after %s, says what is true, and what the leader believes only if that differs', async (moves, truth, belief) => {
    const summary = summaryFor(await play('first-swarm', moves), 'machine:node4');
    expect([summary.status, summary.belief]).toEqual([expect.stringMatching(truth), belief]);
  });
});

test('the Network view takes the crown from a leader that has been replaced', async () => {
  const snapshot = await play('first-swarm', '!daemon-pause node1; 30');
  const { nodes } = networkOf(snapshot);
  expect(nodes.filter(({ tone }) => tone === 'leader').map(({ name }) => name)).toEqual([modelOf(snapshot).leader]);
});

test('Services counts the running containers that are drawn, even if the last manager has never heard of some', async () => {
  const moves =
    '!partition node1; 20; node2: docker service scale -d web=20; 40; !power-off node2; !power-off node3; 30';
  const snapshot = await play('first-swarm', moves);
  const drawn = modelOf(snapshot).nodes.flatMap(({ tiles }) => tiles.filter(({ look }) => look === 'running'));
  expect(serviceStatusIn(snapshot, named(snapshot.services, 'web')).count).toBe(drawn.length);
});

test('the tasks of a service that has been removed are not taken for a new version', async () => {
  const snapshot = await play('first-swarm', 'node1: docker service rm web; 0.01');
  const tiles = modelOf(snapshot).nodes.flatMap((node) => node.tiles);
  expect(tiles).not.toEqual([]);
  expect(tiles.filter(({ version }) => version !== undefined)).toEqual([]);
});
