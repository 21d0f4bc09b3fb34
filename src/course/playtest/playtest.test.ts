// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Cancelled } from '../../sandbox/copy/trial.ts';
import { platform } from '../../testing/fixtures/lesson-player.ts';
import { playtest } from './playtest.ts';

const LESSON = `---
title: Scaling
cluster: { managers: 1, workers: 0, services: [{ name: web, image: "nginx:1.26", replicas: 1 }] }
---
~~~setup
wait 1
~~~
## Up
~~~do
node1: docker service ps nothing
~~~
~~~do
# Two are enough.
node1: docker service scale -d web=2
~~~
~~~goals
- { say: Some run, check: { service: web, running: { min: 1 } } }
- { say: Two run, check: { service: web, running: 2 } }
~~~
## Further
~~~goals
- { say: Three run, check: { service: web, running: 3 } }
~~~
~~~solution
node1: docker service scale -d web=3
~~~
~~~alternative
node1: docker service update -d --replicas 3 web
~~~
~~~wrong
node1: docker service scale -d web=0
~~~
`.replaceAll('~', '`');

const messages = async (file) => (await playtest(file, platform)).map(({ message }) => message);

test('a sound lesson has no problems, even if a command fails on purpose', async () => {
  expect(await messages(LESSON)).toEqual([]);
});

test.each([
  ['service: web, running: 3', 'service: wbe, running: 3', [/^Line 22, step “Further”: The solution .*wbe/]],
  ['web=2', 'wbe=2', [/^Line 10.*fails/, /^Line 14.*fails.*wbe/, /^Line 18.*“Two run”/]],
  [/running: \d/g, 'running: 9', [/^Line 10/, /^Line 18/, /^Line 22/]],
  ['running: 3', 'running: 2', [/^Line 21.*before the step begins/, /^Line 30/]],
  ['--replicas 3', '--replicas 1', [/^Line 22.*The alternative/]],
  ['web=0', 'web=3', [/^Line 30.*meets the goals/]],
  ['wait 1', '!power-off node9', [/^Line 6: An action is not possible/]],
  ['wait 1', 'sleep', [/^Line 6: .*not an action/]],
])('%s written as %s is reported with its line', async (right, wrong, expected) => {
  expect(await messages(LESSON.replace(right, wrong))).toEqual(expected.map((one) => expect.stringMatching(one)));
});

test('a problem that only a later attempt has names it', async () => {
  const file = LESSON.replace('cluster:', 'vary: { count: [3, 1] }\ncluster:').replace('web=3', 'web=<<count>>');
  expect(await messages(file)).toEqual([expect.stringMatching(/^Line 23, step “Further”, attempt 2:/)]);
});

test('a recorded lesson in JSON is played from its saved cluster', async () => {
  expect(await messages(readFileSync('src/testing/testdata/saved-v1/8-lesson.lesson.json', 'utf8'))).toEqual([]);
});

test('playing can be cancelled', async () => {
  await expect(playtest(LESSON, platform, { isCancelled: () => true })).rejects.toThrow(Cancelled);
});
