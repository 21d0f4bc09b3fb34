import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { CaptionReader } from '../../../testing/fixtures/ui/caption-reader.ts';
import { docker, join, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const INIT = [docker('swarm init'), 'wait 2'];

test('a manager joins step by step, and the copy of the log is highlighted', async () => {
  const reader = await CaptionReader.of(scenarioNamed('blank')!, ...INIT);
  const { sandbox, world } = reader.player;
  sandbox.runner.start('node2', 'docker swarm join --token $(ssh node1 docker swarm join-token -q manager) node1', 80);
  const topics = new Set();
  for (let count = 0; count < 150; count++) {
    await reader.play('wait 0.0001');
    for (const { topic } of world.snapshot().highlights ?? []) topics.add(topic);
  }
  await reader.play('wait 1');
  expect(reader.transcript).toMatch(
    /leads a new swarm.*sends its join token.*issues a certificate.*Raft group.*copies its Raft log.*joined as a manager.*2 of 2/s,
  );
  expect(topics).toContain('log-copy');
});

testSentences([
  {
    name: 'the last manager stays one',
    start: '2+1',
    moves: [docker('node demote node2 node1'), 'wait 8'],
    says: /^The demotion of node1 has not taken effect\. It is the last manager/,
  },
  {
    name: 'the last manager is promoted again',
    start: '2+1',
    moves: [docker('node demote node2 node1'), 'wait 8', docker('node promote node1'), 'wait 8'],
    says: /^(?!.*demotion)./s,
  },
  {
    name: 'a manager that has left is demoted',
    moves: [docker('swarm leave -f', 3), 'wait 40', docker('node demote node3'), 'wait 8'],
    says: /^node3 no longer counts as a manager/,
  },
  {
    name: 'a demotion gives the new quorum',
    moves: [docker('node demote node3'), 'wait 5'],
    says: /node3 is a worker now.*2 of 2 managers, so none may fail/,
  },
  {
    name: 'a worker joins',
    start: 'blank',
    moves: [...INIT, join('worker', 2), 'wait 1'],
    says: /node2 has joined as a worker/,
  },
  {
    name: 'two promotions are one story',
    moves: [docker('node promote node4 node5'), 'wait 5'],
    says: /node4 and node5 are managers now.*3 of 5 managers, so 2 may fail/,
  },
  {
    name: 'the leader is demoted',
    moves: [docker('node demote node1'), 'wait 10'],
    says: /node1 is a worker now, and node[23] leads/,
  },
  {
    name: 'a dead manager is demoted',
    moves: ['!power-off node3', 'wait 40', docker('node demote node3'), 'wait 3'],
    says: /node3 no longer counts as a manager/,
    never: /needs a worker's certificate/,
  },
  {
    name: 'a dead worker does not become a manager',
    moves: ['!power-off node4', 'wait 40', docker('node promote node4'), 'wait 5'],
    says: /node4/,
    never: /is a manager now/,
  },
  { name: 'a manager leaves', moves: [docker('swarm leave -f', 3), 'wait 40'], says: /still counts for the quorum/ },
  {
    name: 'the last host leaves',
    start: 'blank',
    moves: [...INIT, docker('swarm leave -f')],
    says: /no host is in a swarm/,
  },
]);
