// @module-tag slow
/** Tests the notice for a small lesson's cluster, after each kind of damage. */
import { expect, test } from 'vitest';
import { WatchedLesson } from '../../testing/lessons/watched-lesson.ts';
import { readMarkdownLesson } from '../format/markdown/read-markdown.ts';
import { parseMove } from '../format/move.ts';
import { readDrift } from './drift.ts';

const fence = (kind: string, text: string): string => `\`\`\`${kind}\n${text}\n\`\`\``;

const lesson = readMarkdownLesson(
  `---
title: Sample
cluster: { managers: 3, workers: 1, services: [{ name: web, image: "nginx:1.26", replicas: 2 }] }
---

${fence('setup', 'node1: docker network create -d overlay site\n!port-close node4 4789/udp')}

## Kill

${fence('do', '!power-off node3')}

${fence('goals', '- { say: Down, check: { all: [{ leader: somebody }, { node: node3, state: down }] } }')}

## Attach

${fence('step', 'kind: challenge')}

Attach it.

${fence('goals', '- { say: Attached, check: { service: web, network: site } }')}

${fence('solution', 'node1: docker service update -d --network-add site web')}
`,
  'sample',
);

async function obstacleAfter(step: number, actions: string[]) {
  const run = await WatchedLesson.restore(lesson, step);
  await run.play([...actions, 'wait 40'].map(parseMove));
  return run.obstacle;
}

test('a second kill is named, with the lost quorum and its own remedy', async () => {
  expect(await obstacleAfter(0, ['!power-off node3', '!power-off node2'])).toEqual({
    isCertain: true,
    symptoms: ['The swarm has no quorum, so it accepts no changes.', 'node2 is powered off.'],
    remedy: 'Power on node2: `docker-machine start node2`.',
  });
});

test.each([
  ['node1: docker service rm web', true, 'The service web was removed.'],
  ['node1: docker network rm site', true, 'The network site was removed.'],
  ['!machine-remove node4', false, 'The host node4 was removed.'],
  ['node4: docker swarm leave', false, 'node4 has left the swarm.'],
  ['node1: docker node update --availability drain node4', false, 'node4 is drained.'],
  ['!power-on node3', false, 'node3 is back, but the lesson expects it to be out of action.'],
  ['!port-close node4 7946/udp', false, 'The firewall of node4 is not as the lesson left it.'],
])('"%s" is the only symptom, beside the faults of the lesson', async (action, isCertain, symptom) => {
  expect(await obstacleAfter(1, [action])).toMatchObject({ isCertain, symptoms: [symptom] });
});

test.each([
  ['what the lesson has broken', []],
  ['an own way through a challenge', ['node1: docker service scale -d web=3']],
  ['a service that the lesson does not know', ['node1: docker service create -d --name mine nginx:1.26']],
  ['damage that was undone', ['!port-close node1 7946/udp', 'wait 2', '!port-open node1 7946/udp']],
])('%s is no obstacle', async (_, actions) => {
  expect(await obstacleAfter(1, actions)).toBeNull();
});

test('a saved drift is read only if it is sound', () => {
  const drift = { expected: { 'power node1': 'yes' }, actual: { 'power node1': 'no' }, disturbedAt: 5 };
  expect(readDrift(drift)).toEqual(drift);
  for (const saved of [undefined, 'x', { ...drift, actual: { 'colour node1': 'red' } }, { ...drift, expected: null }])
    expect(readDrift(saved)).toBeNull();
});
