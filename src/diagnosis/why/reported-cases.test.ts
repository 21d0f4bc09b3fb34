/** Why names the cause that the engine reports, where the order of events suggests another or none. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { parseMove } from '../../course/format/move.ts';
import { LessonPlayer } from '../../testing/fixtures/lesson-player.ts';
import { readInspector } from '../../testing/fixtures/ui/inspector-reader.ts';

async function play(...moves) {
  const player = await LessonPlayer.begin({ start: scenarioNamed('first-swarm') });
  for (const move of moves) await player.play(parseMove(move));
  return readInspector(player.world);
}

const drop = (host, port) => `${host}: sudo iptables -A INPUT -p ${port.replace(' ', ' --dport ')} -j DROP`;

test.each([
  [
    'packet.failed',
    [
      drop('node4', 'udp 4789'),
      drop('node4', 'udp 7946'),
      'node2: for i in 1 2 3 4 5 6; do curl -m 1 node2; done; true',
    ],
  ],
  ['raft.election.started', [drop('node3', 'tcp 2377'), 'wait 25']],
  ['node.silent', ['!partition node4', '!link-quality node4 node1 loss=1', '!partition node4 node5', 'wait 20']],
])('%s leads to the first input, which is in its way, and to no later one', async (wanted, moves) => {
  const { why, events, sentence } = await play(...moves);
  const [first, ...later] = events.filter(({ kind }) => kind === 'input.fault' || kind === 'input.firewall');
  const event = events.findLast(({ kind, data }) => kind === wanted && data.hostname !== 'node5');
  const answer = await why(`event:${event.id}`);
  expect(answer).toContain(sentence(first));
  for (const input of later) expect(answer).not.toContain(sentence(input));
  expect(event.data.fault).toBe(first.id);
});

test('a task that is killed has not run out of memory because an exec once did', async () => {
  const { why, snapshot, events } = await play(
    'node1: docker service create -d --name s --limit-memory 16M --constraint node.hostname==node1 debian sleep 1d',
    'wait 15',
    'node1: docker exec $(docker ps -qf name=^s) tail /dev/zero; docker kill $(docker ps -qf name=^s)',
    'wait 2',
  );
  expect(events.map(({ kind }) => kind)).toContain('container.out-of-memory');
  const answer = await why(`task:${snapshot.tasks.find(({ state }) => state === 'failed').id}`);
  expect(answer).toContain('asked to kill');
  expect(answer).not.toContain('memory');
});
