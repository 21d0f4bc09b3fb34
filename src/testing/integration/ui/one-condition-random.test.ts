// @module-tag slow
/** Over random clusters and faults, every view gives each task and node the same condition. To add a view, add its row to `VIEWS`. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { streamAt } from '../../../engine/kernel/random.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { resolveSelection } from '../../../ui/features/inspector/subject.ts';
import { type Summary, summaryOf } from '../../../ui/features/inspector/summary.ts';
import { diagramOf } from '../../../ui/views/application/diagram.ts';
import type { ColumnNode } from '../../../ui/views/parts/columns/plan.ts';
import { managerSummary } from '../../../ui/views/raft/manager-summary.ts';
import { managersOf } from '../../../ui/views/raft/managers.ts';
import { type SchedulerScene, sceneOf } from '../../../ui/views/scheduler/scene.ts';
import { conditionNote } from '../../../ui/views/shared/node-condition.ts';
import type { TaskLook } from '../../../ui/views/shared/task-condition.ts';
import { seeds } from '../../fixtures/seeds.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { networkOf } from '../../fixtures/ui/network.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';

interface DrawnTask {
  ref: ObjectRef;
  look: TaskLook | undefined;
}

interface DrawnNode {
  name: string;
  /** Each phrase that the view writes about the node's role and condition. */
  words: readonly (string | undefined)[];
  /** Set by a view that draws the countdown to Down. */
  isCountingDown?: boolean;
}

/** A row reads the model that the view's components draw. */
interface View {
  /** The view may leave out only tasks that have stopped. */
  tasks?(snapshot: Snapshot): readonly DrawnTask[];
  nodes(snapshot: Snapshot): readonly DrawnNode[];
  /** The nodes whose role and most urgent fault the view must name. Of any other, it must only say nothing wrong. */
  names: 'all' | 'managers' | 'none';
}

const phrases = (line: string): string[] => line.split(' · ');
const onCard = ({ name, line, belief }: ColumnNode): DrawnNode => ({
  name,
  words: [...phrases(line.wordings[0]!), belief?.wordings[0]],
});
const onColumns = ({
  nodes,
  pending,
}: Pick<SchedulerScene, 'pending'> & { nodes: { tiles: DrawnTask[] }[] }): DrawnTask[] => [
  ...nodes.flatMap(({ tiles }) => tiles),
  ...pending,
];

const UNDECIDED = { subject: null, placement: null, decisions: [], isChosen: false, isPast: false };
const schedulerScene = (snapshot: Snapshot): SchedulerScene => sceneOf(snapshot, snapshot, UNDECIDED, {});
const applicationTiles = (snapshot: Snapshot) => diagramOf(snapshot, '').shown.flatMap(({ tiles }) => tiles);
const inspected = (snapshot: Snapshot, ref: ObjectRef): Summary =>
  summaryOf(snapshot, resolveSelection(snapshot, [], ref));

const VIEWS: Record<string, View> = {
  Application: {
    tasks: applicationTiles,
    // This view draws no nodes, but a tile says when its host is cut off.
    nodes: (snapshot) =>
      applicationTiles(snapshot).flatMap(({ host, states }) =>
        host ? { name: host, words: states.filter((state) => HOST_CONDITIONS.includes(state)) } : [],
      ),
    names: 'none',
  },
  Network: {
    tasks: (snapshot) => onColumns(networkOf(snapshot).layout.model),
    nodes: (snapshot) => networkOf(snapshot).nodes.map(onCard),
    names: 'all',
  },
  Raft: {
    nodes: (snapshot) =>
      managersOf(snapshot).map(({ name }) => {
        const { role, fault } = managerSummary(name, snapshot)!;
        return { name, words: [role === 'Follower' ? 'Manager' : role, fault?.text] };
      }),
    names: 'managers',
  },
  Scheduler: {
    tasks: (snapshot) => onColumns(schedulerScene(snapshot)),
    nodes: (snapshot) =>
      schedulerScene(snapshot).nodes.map((node) => ({
        ...onCard(node),
        isCountingDown: node.verdict?.standing === 'silent',
      })),
    names: 'all',
  },
  inspector: {
    tasks: (snapshot) =>
      snapshot.tasks.map(({ id }) => ({ ref: `task:${id}`, look: inspected(snapshot, `task:${id}`).look })),
    nodes: (snapshot) =>
      snapshot.machines.map(({ name }) => {
        const { status, belief } = inspected(snapshot, `machine:${name}`);
        return { name, words: [...phrases(status), belief], isCountingDown: status.includes('Marked Down in') };
      }),
    names: 'all',
  },
};

const HOST_CONDITIONS = (['disconnected', 'cut-off'] as const).map((condition) => conditionNote(condition).text);

const STARTS = ['1+2', '3+0', '3+2', '3+6'];
const MOVES_PER_SEED = 5;
const SERVICES = [
  '--replicas 4 -p 80:80 nginx',
  '--mode global nginx',
  '--constraint node.hostname==node2 redis',
  '--replicas 2 --health-cmd false --health-interval 2s nginx',
  '--restart-condition none alpine sleep 20',
];

/** `N` and `M` stand for two different nodes. */
const MOVES = [
  '!power-off N',
  '!cable-cut N',
  '!daemon-stop N',
  '!daemon-pause N',
  '!partition N',
  '!link-cut N M',
  '!link-clog N M',
  '!port-close N 2377/tcp',
  '!disk-full N',
  'N: docker swarm leave --force',
  'N: docker kill $(docker ps -q)',
  'N: docker pause $(docker ps -q)',
  'node1: docker node update --availability drain N',
  'node1: docker node rm -f N',
  'node1: docker service update -d --image ngnix web',
  'node1: docker service update -d --force web',
];

function expectSameTasks(snapshot: Snapshot, story: string): void {
  const looksOf = (drawn: readonly DrawnTask[]): Map<ObjectRef, DrawnTask['look']> =>
    new Map(drawn.filter(({ ref }) => ref.startsWith('task:')).map(({ ref, look }) => [ref, look]));
  const expected = looksOf(onColumns(modelOf(snapshot)));
  for (const [name, { tasks }] of Object.entries(VIEWS)) {
    if (!tasks) continue;
    const found = looksOf(tasks(snapshot));
    for (const [ref, look] of expected)
      if (found.has(ref) || (look !== 'ended' && look !== 'failed'))
        expect(found.get(ref), `${ref} in ${name} after ${story}`).toBe(look);
  }
}

/** Views word a countdown for different moments, and only a card counts a node's further faults. */
const plain = (words: DrawnNode['words']): string[] =>
  words.flatMap((phrase) => phrase?.replace(/ in [\d.]+\ss$/, ' soon').replace(/ \+\d+$/, '') ?? []);

function expectSameNodes(snapshot: Snapshot, story: string): void {
  const { nodes } = modelOf(snapshot);
  for (const [view, { nodes: read, names }] of Object.entries(VIEWS)) {
    const drawn = read(snapshot);
    for (const node of nodes) {
      const { name, role, notes, line, belief, tone, isManager, session } = node;
      const where = `${name} in ${view} after ${story}`;
      const own = drawn.filter((one) => one.name === name);
      const said = plain(own.flatMap(({ words }) => words));
      // A host that is out of service has the reason in place of its role, and the inspector adds the role.
      const formerRoles = tone === 'failed' ? ['Manager', 'Worker'] : [];
      const known = plain([role, ...formerRoles, ...notes.map(({ text }) => text), belief?.wordings[0]]);
      expect(known, where).toEqual(expect.arrayContaining(said));
      for (const { isCountingDown } of own)
        if (isCountingDown !== undefined)
          expect(isCountingDown, `the countdown of ${where}`).toBe(Boolean(session?.missed));
      if (names === 'none' || (names === 'managers' && !isManager)) continue;
      const urgent = line.tone === 'danger' && !line.isRaftOnly ? plain(phrases(line.wordings[0]!)) : [role];
      expect(said, where).toEqual(expect.arrayContaining(urgent));
    }
  }
}

test.each(seeds(8))('seed %i', async (seed) => {
  const random = streamAt(seed, 'conditions', 0);
  const pick = <Item>(items: readonly Item[]): Item => items[random.int(items.length)]!;
  const played = [pick(STARTS)];
  const { player } = await CaptionReader.of(scenarioNamed(played[0]!));
  const play = async (move: string): Promise<void> => {
    played.push(move);
    await player.play(parseMove(move.replace(/^(node\d+): (.*)/, "$1: timeout 2 sh -c '$2' 2>&1 || true")));
    for (const seconds of [0.1, 1, pick([4, 10, 30])]) {
      played.push(String(seconds));
      await player.pass(seconds);
      const snapshot = player.world.snapshot();
      expectSameTasks(snapshot, played.join('; '));
      expectSameNodes(snapshot, played.join('; '));
    }
  };
  for (const name of ['web', 'api']) await play(`node1: docker service create -d --name ${name} ${pick(SERVICES)}`);
  expect(onColumns(modelOf(player.world.snapshot()))).not.toEqual([]);

  for (let step = 0; step < MOVES_PER_SEED; step++) {
    const { machines } = player.world.snapshot();
    const node = pick(machines);
    const other = pick(machines.filter((one) => one !== node));
    const move = pick(MOVES).replaceAll('N', node.name).replaceAll('M', other.name);
    const { name, power, cable, daemon, troubles } = move.startsWith('node1:') ? machines[0]! : node;
    if (!power) await play(`!power-on ${name}`);
    else if (!cable) await play(`!cable-mend ${name}`);
    else if (daemon === 'running' && !troubles?.paused) await play(move);
  }
});
