// @module-tag slow
/** Whatever a teacher does in class is in the kept lesson, in a form that plays. */
import { expect, test, vi } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { buttonsOf } from '../../course/format/lesson.ts';
import { differingNames } from '../../course/keep/cluster-state.ts';
import { joinedWithEarlier, withChapter } from '../../course/keep/draft.ts';
import { outsideCall } from '../../protocol/outside-call.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { endForStudent, playedUpTo } from './student-pace.ts';
import { type Kept, Teacher } from './teacher.ts';

vi.setConfig({ testTimeout: 60_000 });

const titlesOf = ({ draft }: Kept): string[] =>
  draft.chapters.map(({ title, isTicked }) => (isTicked ? title : `(${title})`));
const commandsOf = ({ draft }: Kept): string[] =>
  draft.chapters.flatMap(({ moves, isTicked }) => (isTicked ? moves.filter((move) => !move.startsWith('wait')) : []));
const share = { call: 'share', view: 'cluster' } as const;

test('each version of a file, brackets, and lines that continue', async () => {
  const teacher = await Teacher.at('1+2');
  const stack = (replicas: number): string =>
    `services:\n\n  app:\n    image: nginx:1.26 # EOF \\\n    deploy: { replicas: ${replicas} }\n    networks: [default]\n`;
  await teacher.type('mkdir site; cd site');
  await teacher.edit('stack.yml', stack(1));
  await teacher.edit('stack.yml', stack(2));
  await teacher.type('[ -f stack.yml ] && docker stack deploy -c stack.yml site', 20);
  await teacher.edit('stack.yml', stack(3));
  await teacher.type('docker stack deploy \\\n  -c stack.yml site', 20);
  teacher.send({ type: 'terminal-drop', host: 'node1', files: [{ name: 'note', text: "it's\r\nhere" }] });
  await teacher.type('for name in a b; do\ndocker config create $name note\ndone');
  const kept = await teacher.keep(undefined, true);
  expect(kept.replay.difference).toBeNull();
  expect(titlesOf(kept)).toEqual(['The stack site', 'The stack site', 'Storing a and b in the swarm']);
  expect(kept.source).not.toContain('replicas: 1');
  const fileAfter = async (steps: number, name: string) =>
    (await (await playedUpTo(kept.lesson, steps)).page.call({ call: 'read-file', host: 'node1', path: name })).text;
  expect([await fileAfter(1, 'stack.yml'), await fileAfter(2, 'stack.yml')]).toEqual([stack(2), stack(3)]);
  expect(await fileAfter(3, 'note')).toBe("it's\r\nhere");
});

test('a pasted token, a login, an id, a prompt and Ctrl-C', async () => {
  const teacher = await Teacher.at('blank');
  await teacher.type('docker swarm init');
  const { response } = await teacher.call({
    call: 'request',
    host: 'node1',
    request: { method: 'GET', path: '/swarm' },
  });
  await teacher.press('docker-machine ssh node2\r', 3);
  await teacher.press(
    `docker swarm join --token ${(response.body as { JoinTokens: { Worker: string } }).JoinTokens.Worker} node1:2377\r`,
    5,
  );
  await teacher.press('exit\r');
  await teacher.type('docker service create --name web --replicas 2 nginx:1.26', 20);
  const { id } = (await teacher.snapshot()).machines[0]!.containers[0]!;
  await teacher.press(`docker exec -it ${id.slice(0, 12)} sh\r`, 2);
  await teacher.press('echo hellp\x7fo\r');
  await teacher.press('exit\r');
  await teacher.press('docker service logs -f web\r', 4);
  await teacher.call({ call: 'fault', fault: { kind: 'cable-cut', machine: 'node2' } });
  await teacher.talk(40);
  await teacher.press('\x03');
  await teacher.type(`docker kill ${id.slice(0, 4)}`, 20);
  const kept = await teacher.keep();
  expect(commandsOf(kept)).toEqual([
    'node1: docker swarm init',
    'node2: docker swarm join --token {{worker-token}} node1:2377',
    'node1: docker service create --name web --replicas 2 nginx:1.26',
    `node1: printf '%s\\n' 'echo hello' exit | docker exec -i ${id.slice(0, 12)} sh`,
    'node1: timeout 4 docker service logs -f web',
    '!cable-cut node2',
    `node1: docker kill ${id.slice(0, 4)}`,
  ]);
  expect(kept.replay.difference).toBeNull();
  expect(kept.source).toMatch(/^hello$/m);
});

test('clicks, the Browser, a followed request, the view and a What if', async () => {
  const teacher = await Teacher.at('first-swarm');
  await teacher.call({ call: 'button', request: { kind: 'add-node', terminal: 'node1', role: 'worker' } });
  await teacher.talk(10);
  const page = outsideCall('node2', 80);
  const visit = { ...page, request: { ...page.request, headers: { Accept: 'text/html' } } };
  await Promise.all([teacher.call({ call: 'browse', channel: 1, connect: visit }), teacher.talk(5)]);
  const { now: sentAt } = await teacher.snapshot();
  const [{ result }] = await Promise.all([
    teacher.call({ call: 'browse', channel: 2, connect: outsideCall('node4', 80) }),
    teacher.talk(2),
  ]);
  await teacher.call({ call: 'follow', request: { flow: result!.flow, sentAt } });
  await teacher.call({ call: 'seek-story', ms: null });
  await teacher.call({ call: 'note', note: { is: 'shown', view: 'raft', on: ['gossip'], off: ['volumes'] } });
  await teacher.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node1' } });
  const actedAt = (await teacher.snapshot()).now;
  await teacher.talk(600);
  await teacher.type('docker service scale web=2', 10, 'node2');
  const question = {
    is: 'asked',
    actedAt,
    title: 'What if?',
    setting: 'heartbeat',
    value: '1',
    about: ['power-off node1'],
  } as const;
  await teacher.call({ call: 'note', note: { ...question, answer: ['It is faster.', 'By far.'] } });
  const kept = await teacher.keep();
  expect(kept.replay.difference).toBeNull();
  expect(titlesOf(kept)).toEqual([
    'A swarm of 6 nodes',
    'node2 in the Browser',
    'A request to node4',
    'node1 loses power',
    'What if?',
    'web scales to 2',
  ]);
  const [, browser, request, failure, whatIf] = kept.lesson.steps;
  expect(browser!.url).toBe('http://node2/');
  expect([request!.follow, buttonsOf(request!)[0]]).toMatchObject([true, { kind: 'request', host: 'node4', port: 80 }]);
  expect(failure).toMatchObject({ view: 'raft', layers: { gossip: 'on', volumes: 'off' } });
  expect(whatIf!.predict).toMatchObject({
    because: expect.stringMatching(/^By far\. This was the result in class/),
    experiment: { setting: 'heartbeat', value: '1', about: ['power-off node1'] },
  });
  // The grading lists the question without its step's title.
  expect(whatIf!.predict!.question).toBe('What if?');
  expect(kept.source.match(/What if\?/g)).toHaveLength(1);
  const told = await teacher.keep((draft) => withChapter(draft, 4, { form: 'plain' }));
  expect(told.source).toMatch(/## What if\?[^#]*\n\nIt is faster\. By far\.\n/);
  expect(told.lesson.steps[4]!.predict).toBeUndefined();
  // The ten minutes of talking are skipped.
  expect(kept.replay.chapters.reduce((sum, { began, ended }) => sum + ended.at - began.at, 0)).toBeLessThan(180e6);
});

test('false starts are unticked, and a difference names its chapter', async () => {
  const teacher = await Teacher.at('1+2');
  await teacher.type('docker network create -d overlay back');
  await teacher.type('docker service craete');
  await teacher.type('docker service create --name gone nginx:1.26');
  await teacher.call({ call: 'undo' });
  await teacher.type('docker service create --name db --network back redis:7', 20);
  await teacher.type('docker node update --availability drain node3');
  expect(titlesOf(await teacher.keep())).not.toContain('(A command that failed)');
  const kept = await teacher.keep(undefined, true);
  expect(titlesOf(kept)).toEqual([
    'The network back',
    '(A command that failed)',
    '(An action that was undone)',
    'The service db',
    'Draining node3',
  ]);
  const without = async (key: number) =>
    (await teacher.keep((draft) => withChapter(draft, key, { isTicked: false }), true)).replay.difference;
  expect(await without(0)).toMatchObject({ chapter: 0, is: 'fails', message: expect.stringContaining('back') });
  expect(await without(4)).toEqual({
    chapter: 1,
    is: 'state',
    name: 'node3',
    inClass: 'ready drain worker',
    inReplay: 'ready active worker',
  });
  const joined = await teacher.keep((draft) => joinedWithEarlier(withChapter(draft, 1, { isTicked: true }), 4), true);
  expect([joined.lesson.steps.length, joined.replay.difference]).toEqual([3, null]);
});

test('private values follow the rule for sharing', async () => {
  const teacher = await Teacher.at({ ...scenarioNamed('1+0')!, seed: 5 });
  await teacher.edit('app.env', 'API_TOKEN=Zq64abc1\n');
  await teacher.edit('other', 'password: Kx91mmq2\n');
  await teacher.type('rm other');
  await teacher.press('docker login -u me\r', 2);
  await teacher.press('sesamum\r', 3);
  await teacher.type('opensesame');
  await teacher.type('docker service create --name app --env-file app.env -e DB_PASSWORD=Vq7rrw4 nginx:1.26', 20);
  const values = /Zq64abc1|Kx91mmq2|sesamum|Vq7rrw4|opensesame/g;
  const kept = await teacher.keep();
  expect([kept.lecture.lacksText, kept.replay.difference]).toMatchObject([true, { is: 'fails', message: /app.env/ }]);
  // Without its typed line, the service is created by a command that needs no file.
  expect((await teacher.keep(undefined, false)).replay.difference).toBeNull();
  const opening = await decodeLink(kept.lesson.moment!);
  expect(JSON.stringify([kept.source, opening, (await teacher.call(share)).file]).match(values)).toBeNull();
  expect(new Set((await teacher.keep(undefined, true)).source.match(values)).size).toBe(4);
});

test('a line at whose beginning a branch forks is not in that branch', async () => {
  const teacher = await Teacher.at('1+0');
  await teacher.talk(1);
  const { now } = await teacher.snapshot();
  await teacher.type('docker service create -d --name gone nginx');
  await teacher.call({ call: 'look', target: 'command' });
  expect((await teacher.snapshot()).now).toBeGreaterThanOrEqual(now);
  await teacher.type('docker network create -d overlay back');
  const kept = await teacher.keep(undefined, true);
  expect([commandsOf(kept), kept.replay.difference]).toEqual([['node1: docker network create -d overlay back'], null]);
});

test('a line with a leading space gets its command from its requests', async () => {
  const teacher = await Teacher.at('1+2');
  await teacher.press('docker events\r');
  await teacher.type(' docker -H ssh://node1 network create -d overlay gone # unsaid', 3, 'node2');
  await teacher.call({ call: 'undo' });
  await teacher.type(' docker -H ssh://node1 network create -d overlay front # unsaid');
  const kept = await teacher.keep(undefined, true);
  expect(commandsOf(kept).at(-1)).toBe('node1: docker network create -d overlay front');
  expect(kept.replay.difference).toBeNull();
  expect(JSON.stringify([kept.lecture, await teacher.call({ ...share, privateValues: true })])).not.toContain('unsaid');
});

test('a file with everything keeps the lines, and a link gets commands from its requests', async () => {
  const teacher = await Teacher.at('blank');
  await teacher.type('docker swarm init');
  for (const host of ['node2', 'node3'])
    await teacher.type('docker swarm join --token $(ssh node1 docker swarm join-token -q manager) node1:2377', 6, host);
  await teacher.type('docker network create -d overlay front', 3, 'node1');
  await teacher.type('docker service create --name web --network front -e A=b -p 80:80 --replicas 3 nginx:1.26', 20);
  await teacher.call({ call: 'look', target: { at: (await teacher.snapshot()).now - 1e6 } });
  await teacher.type('docker service update --env-rm A --image nginx:1.27 --replicas 1 web', 30);
  await teacher.type('docker node update --label-add disk=ssd node2');
  await teacher.type('docker run -d --name single nginx:1.26');
  await teacher.type('docker-machine kill node1', 50, 'node2');
  const { link, file } = await teacher.call({ ...share, privateValues: true });
  expect(JSON.stringify(await decodeLink(link))).not.toContain('"note"');
  const keptFrom = async (moment: { link: string } | { file: string }): Promise<Kept> => {
    const other = new Teacher();
    expect((await other.call({ call: 'open', moment })).replay?.match).toBe('exact');
    return other.keep();
  };
  expect(commandsOf(await keptFrom({ file }))).toEqual(commandsOf(await teacher.keep()));
  const older = await keptFrom({ link });
  expect(commandsOf(older).slice(3)).toEqual([
    'node1: docker network create -d overlay front',
    'node1: docker service create -d --name web --replicas 3 --publish published=80,target=80 --network front --env A=b nginx:1.26',
    'node1: docker service update -d --image nginx:1.27 --replicas 1 --env-rm A web',
    'node1: docker node update --label-add disk=ssd node2',
    'node1: docker run -d --name single nginx:1.26',
    '!power-off node1',
  ]);
  expect(older.replay.difference).toBeNull();
  expect(differingNames(older.lecture.end, await endForStudent(older.lesson))).toEqual([]);
});
