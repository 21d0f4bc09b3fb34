/** Over random clusters and faults, every view gives each task the same condition. To add a view, add its row to `VIEWS`. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { moveOf } from '../../../course/format/move.ts';
import { streamAt } from '../../../engine/kernel/random.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { inspect } from '../../../ui/features/inspector/subject.ts';
import { summaryOf } from '../../../ui/features/inspector/summary.ts';
import { diagramOf } from '../../../ui/views/application/diagram.ts';
import type { TaskLook } from '../../../ui/views/canvas/task-condition.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';

interface Drawn {
  ref: ObjectRef;
  look: TaskLook | undefined;
}

interface View {
  tasks(snapshot: Snapshot): readonly Drawn[];
  /** It may leave out only tasks that have stopped. Any other view is checked just for the tasks that it draws. */
  isComplete: boolean;
}

function inOverview(snapshot: Snapshot): Drawn[] {
  const { nodes, pending } = modelOf(snapshot);
  return [...nodes.flatMap(({ tiles }) => tiles), ...pending];
}

const VIEWS: Record<string, View> = {
  Application: { tasks: (snapshot) => diagramOf(snapshot, '').shown.flatMap(({ tiles }) => tiles), isComplete: true },
  inspector: {
    tasks: (snapshot) =>
      snapshot.tasks.map(({ id }) => ({
        ref: `task:${id}`,
        look: summaryOf(snapshot, inspect(snapshot, [], `task:${id}`)).look,
      })),
    isComplete: true,
  },
};

const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1);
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
  'N: docker swarm leave --force',
  'N: docker kill $(docker ps -q)',
  'N: docker pause $(docker ps -q)',
  'node1: docker node update --availability drain N',
  'node1: docker node rm -f N',
  'node1: docker service update -d --image ngnix web',
  'node1: docker service update -d --force web',
];

function expectAgreement(snapshot: Snapshot, story: string): void {
  const looksOf = (drawn: readonly Drawn[]): Map<ObjectRef, Drawn['look']> =>
    new Map(drawn.filter(({ ref }) => ref.startsWith('task:')).map(({ ref, look }) => [ref, look]));
  const expected = looksOf(inOverview(snapshot));
  for (const [name, { tasks, isComplete }] of Object.entries(VIEWS)) {
    const found = looksOf(tasks(snapshot));
    for (const [ref, look] of expected)
      if (found.has(ref) || (isComplete && look !== 'ended' && look !== 'failed'))
        expect(found.get(ref), `${ref} in ${name} after ${story}`).toBe(look);
  }
}

test.each(SEEDS)('seed %i', async (seed) => {
  const random = streamAt(seed, 'conditions', 0);
  const pick = <Item>(items: readonly Item[]): Item => items[random.int(items.length)]!;
  const played = [pick(STARTS)];
  const { player } = await CaptionReader.of(scenarioNamed(played[0]!));
  const play = async (move: string): Promise<void> => {
    played.push(move);
    await player.play(moveOf(move.replace(/^(node\d+): (.*)/, "$1: timeout 2 sh -c '$2' 2>&1 || true")));
    for (const seconds of [0.1, 1, pick([4, 10, 30])]) {
      played.push(String(seconds));
      await player.pass(seconds);
      expectAgreement(player.world.snapshot(), played.join('; '));
    }
  };
  for (const name of ['web', 'api']) await play(`node1: docker service create -d --name ${name} ${pick(SERVICES)}`);
  expect(inOverview(player.world.snapshot())).not.toEqual([]);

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
