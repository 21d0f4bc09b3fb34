// @module-tag slow
import { describe, expect, test } from 'vitest';
import { LessonPlayer } from '../../testing/fixtures/lesson-player.ts';
import { courseLessons } from '../../testing/lessons/course-files.ts';
import { leafChecksOf } from '../format/check.ts';
import { readMarkdownLesson } from '../format/markdown/read-markdown.ts';
import { parseMove } from '../format/move.ts';
import { inspectText } from './inspect-text.ts';
import { readTrial, runTrial } from './trials.ts';

const LESSON = `---
title: Trials
images: [acme/api:1]
cluster: { managers: 1, workers: 2 }
---
\`\`\`setup
node1: docker network create -d overlay front && docker network create -d overlay back
node1: docker service create -d --name web --network front --replicas 2 -p 80:80 --limit-memory 256M --limit-cpu 0.5 -l a.b=c nginx:1.26
node1: docker service create -d --name api --network front --network back -e A=b traefik/whoami
node1: docker service create -d --name cache --network back redis:7
node1: docker service create -d --name open --network back -p 6380:6379 redis:7
node1: docker service create -d --name db --constraint node.hostname==node2 --mount src=data,dst=/data redis:7
wait 30
\`\`\`
## Step
Text
`;

const player = await LessonPlayer.begin(readMarkdownLesson(LESSON, 'trials'));

const after = (actions, check) => JSON.parse(`{"after":${JSON.stringify(actions)},"then":${JSON.stringify(check)}}`);

test.each([
  [{ connects: 'api', to: 'cache', port: 6379 }, true, 'api can connect to cache:6379.'],
  [{ connects: 'api', to: 'cache', port: 80 }, false, 'api cannot connect to cache:80: the connection is refused.'],
  [{ connects: 'web', to: 'cache', port: 6379 }, false, 'the name does not resolve'],
  [{ connects: 'shop', to: 'cache', port: 6379 }, false, 'There is no service named shop.'],
  [{ isolated: 'web', from: 'cache', port: 6379 }, true, 'web cannot reach cache.'],
  [{ isolated: 'api', from: 'cache', port: 6379 }, false, 'api can connect to cache:6379.'],
  [{ isolated: 'web', from: 'open', port: 6379 }, false, 'web reaches open through the published port 6380.'],
  [{ isolated: 'web', from: 'gone', port: 6379 }, false, 'There is no service named gone.'],
  [{ request: 'http://node3/', by: 'web', contains: 'nginx', times: 4 }, true, 'with “nginx”'],
  [{ request: 'http://node3/nothing' }, false, 'gets the status 404'],
  [{ request: 'http://node3/nothing', status: 404 }, true, 'gets the status 404'],
  [{ request: 'http://node3:81/' }, false, 'the connection is refused'],
  [{ request: 'http://node3/', by: 'api' }, false, 'without reaching api'],
  [{ request: 'http://api/', from: 'web', by: 'api' }, true, 'A request from web to http://api/ reaches api.'],
  [
    { inspect: '/services/web', field: 'Spec.TaskTemplate.Resources.Limits.MemoryBytes', is: { min: 1 } },
    true,
    'Memory limit of web: 256MiB.',
  ],
  [{ inspect: '/services/web', field: 'Spec.Labels.a.b', is: 'c' }, true, 'web has `--label a.b=c`.'],
  [
    { inspect: '/services/web', field: 'Spec.UpdateConfig.Delay', is: 1e10 },
    false,
    'web does not set `--update-delay`.',
  ],
  [
    { inspect: '/services/web', field: 'Spec.TaskTemplate.Resources.Limits.NanoCPUs', is: 1e9 },
    false,
    'web has `--limit-cpu 0.5`.',
  ],
  [
    { inspect: '/services/web', field: 'Spec.TaskTemplate.ForceUpdate', is: { min: 1 } },
    false,
    'Forced updates of web: ',
  ],
  [
    { inspect: '/services/db', field: 'Spec.TaskTemplate.ContainerSpec.Mounts.ReadOnly', is: true },
    false,
    'db has `--mount ',
  ],
  [{ inspect: '/networks/back', field: 'Attachable', is: true }, false, 'back does not set `--attachable`.'],
  [{ inspect: '/networks/back', field: 'Driver', is: 'overlay' }, true, 'Driver of back: overlay.'],
  [{ inspect: '/networks/back', field: 'Scope', is: 'swarm' }, true, 'Inspecting back shows swarm in the field Scope.'],
  [
    after(['wait 1'], { tasks: 'web', state: 'running', count: 3, image: 'nginx:1.26' }),
    false,
    '2 tasks of web run nginx:1.26, and the goal is 3.',
  ],
  [
    { inspect: '/services/api', field: 'Spec.TaskTemplate.ContainerSpec.Env', is: 'A=c' },
    false,
    'Environment variables of api: A=b.',
  ],
  [{ inspect: '/services/api', field: 'Spec.TaskTemplate.ContainerSpec.Secrets' }, false, 'Secrets of api: not set.'],
  [{ inspect: '/swarm', field: 'Spec.EncryptionConfig.AutoLockManagers', is: true }, false, 'Autolock is off.'],
  [
    { inspect: '/networks/back', field: 'Options', contains: 'encrypted' },
    false,
    'The settings of back do not contain “encrypted”.',
  ],
  [
    after(['node1: docker service update --detach --constraint-add node.role==worker gone'], { service: 'web' }),
    false,
    '“docker service update --detach --constraint-add node.role==worker gone” fails.',
  ],
  [
    after([`node1: ${'docker ps -q; '.repeat(9)}cat none`], { service: 'web' }),
    false,
    'a script on node1 fails. cat: none',
  ],
  [after(['node1: docker run acme/none'], { service: 'web' }), false, 'pull access denied'],
  [{ inspect: '/services/gone', field: 'ID' }, false, 'not found'],
  [
    after(['!power-off {{host:db}}', 'wait 40'], { tasks: 'db', state: 'running', count: 1 }),
    false,
    'Power off node2. No task of db',
  ],
  [after(['!power-off node2', 'wait 60'], { request: 'http://node1/', times: 4 }), true, ''],
  [after(['node1: docker service logs cache'], { printed: 'Ready to accept' }), true, ''],
  [after(['node1: docker stack deploy -c none.yml app'], { service: 'web' }), false, 'no such file'],
  [after(['!power-off {{host:gone}}'], { service: 'web' }), false, 'There is no service named gone.'],
  [{ keepsData: 'db', path: '/data' }, true, 'keeps its files'],
  [{ keepsData: 'cache', path: '/data' }, false, 'without its files in /data'],
  [{ keepsData: 'db', path: '/data', after: ['!power-off node2'] }, false, 'db does not come back.'],
  [{ failureTest: 'passes' }, false, 'found 1 error and 2 risks'],
])('%j', async (check, holds, saw) => {
  const { eventHash } = player.world;
  const isUnknown = /There is no service|not found/.test(saw) || undefined;
  const verdict = await runTrial(readTrial(check), player.sandbox);
  expect(verdict).toEqual({ holds, saw: expect.stringContaining(saw), isUnknown });
  expect(player.world.eventHash).toBe(eventHash);
});

test('looks for the data of a global service on the node where it was written', async () => {
  const create = 'node1: docker service create -d --name logs --mode global --mount src=logs,dst=/data redis:7';
  const global = await LessonPlayer.begin(
    readMarkdownLesson(LESSON.replace('wait 30', `${create}\nwait 30`), 'global'),
  );
  const verdict = await runTrial(readTrial({ keepsData: 'logs', path: '/data' }), global.sandbox);
  expect(verdict).toMatchObject({ holds: true });
});

test('every field that a goal of the course inspects has words', () => {
  const checks = courseLessons().flatMap(({ steps }) =>
    steps.flatMap(({ goals = [] }) => goals.flatMap(({ check }) => leafChecksOf(check))),
  );
  const texts = checks.flatMap((check) => ('inspect' in check ? [inspectText(check, [])] : []));
  expect(texts.length).toBeGreaterThan(20);
  expect(texts.filter((text) => text.startsWith('Inspecting'))).toEqual([]);
});

test('a trial ends although its task exits during the call', async () => {
  const copy = player.fork();
  await copy.play(parseMove('node1: docker service create -d --name brief --network front alpine sleep 2'));
  while (!copy.world.snapshot().services.find(({ name }) => name === 'brief').running) await copy.pass(0.2);
  await copy.play(parseMove('!cable-cut {{host:api}}'));
  const verdict = await runTrial({ connects: 'brief', to: 'api', port: 80 }, copy.sandbox);
  expect(verdict).toEqual({ holds: false, saw: 'brief cannot connect to api:80: there is no answer.' });
});

test('a check that is no trial, or has a bad action, is refused', () => {
  for (const check of [{ service: 'web' }, after(['sleep'], { service: 'web' }), { request: 'node1' }])
    expect(() => readTrial(check)).toThrow('not a check');
});

describe('a goal with a trial', () => {
  const stepWith = (check) => ({ title: '', text: [], goals: [{ say: '', check }] });

  test('is not met before the trial has run, even under "not"', async () => {
    const copy = player.fork();
    expect(copy.watch(stepWith({ not: { connects: 'api', to: 'cache', port: 6379 } })).done).toBe(false);
    await copy.pass(1);
    expect(copy.state).toMatchObject({ done: false, seen: ['api can connect to cache:6379.'] });
  });

  test('does not rest on a result from before the latest command', async () => {
    const copy = player.fork();
    copy.watch(
      stepWith({
        all: [
          { isolated: 'web', from: 'cache', port: 6379 },
          { service: 'cache', port: 7000 },
        ],
      }),
    );
    await copy.pass(1);
    await copy.play(parseMove('node1: docker service update --publish-add 7000:6379 cache'));
    await copy.pass(20);
    expect([copy.wasDone, ...copy.state.seen]).toEqual([false, 'web reaches cache through the published port 7000.']);
  });
});

test.each([
  ['nginx:1.27', 0],
  ['acme/api:1', 0],
  ['acme/api:2', 1],
  ['acme/shop', 1],
  ['student/blog-app:v1', 1],
])('in a lesson with a list of images, pulling %s exits with %i', async (image, exit) => {
  expect((await player.fork().play(parseMove(`node1: docker pull ${image}`))).exit).toBe(exit);
});
