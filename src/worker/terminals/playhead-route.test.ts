// @module-tag slow

import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import { withoutNotes } from '../../sandbox/saved/without-notes.ts';
import { jqCode } from '../../shell/tools/lazy-tools.ts';
import { cluster, Viewer } from '../../testing/fixtures/worker/viewer.ts';

// The viewer's clock does not wait for code to load.
await jqCode.fetch();

const NO_LEADER = 'The swarm does not have a leader';

async function paused(): Promise<Viewer> {
  const viewer = await Viewer.of(cluster(3, 2), { paused: true });
  await viewer.call({ call: 'advance', seconds: 5 });
  return viewer;
}

/** Shows a moment with 6 replicas and all hosts on. The live end has 2 replicas, and node5 is off. */
async function rewound(): Promise<Viewer> {
  const viewer = await paused();
  const at = viewer.snapshot.now - 2e6;
  await viewer.run('docker service scale web=2');
  await viewer.kill('node5');
  await viewer.run('docker node update --label-add a=b node4');
  await viewer.call({ call: 'look', target: { at } });
  return viewer;
}

const screen = ({ output }: Viewer): string => stripVTControlCharacters(output);
const prompt = (viewer: Viewer): Promise<void> => viewer.until(() => /\n.*\$ $/s.test(screen(viewer)));

function enter(viewer: Viewer, line: string, host = 'node2'): void {
  viewer.output = '';
  viewer.press(`${line}\r`, host);
}

async function answer(viewer: Viewer, line: string, host = 'node2'): Promise<string> {
  enter(viewer, line, host);
  await prompt(viewer);
  return screen(viewer).split(line).at(-1)!;
}

async function history(viewer: Viewer): Promise<unknown> {
  // A typed line leaves a note, which has no effect.
  const { inputs, hash } = withoutNotes(JSON.parse((await viewer.call({ call: 'share' })).file));
  return { inputs, hash, now: viewer.snapshot.now, newest: viewer.time.newest, branches: viewer.branches };
}

const READS: [line: string, output: RegExp][] = [
  ['docker node ls', /node1 .*Leader/],
  ['docker service ls', /6\/6/],
  ['docker service ps -q web | wc -l', /^6/m],
  ['docker ps', /nginx/],
  ['docker stack ls; docker images', /nginx/],
  ['docker info', /Managers: 3/],
  ['docker network ls', /ingress/],
  ['docker swarm join-token worker', /SWMTKN/],
  ['docker service logs web', /web\.6/],
  ['docker logs $(docker ps -q | head -1)', /start worker/],
  ['docker stats --no-stream', /web.*GiB/],
  ['docker node inspect $(docker node ls -q) | jq -r .[].Description.Hostname', /node5/],
  ['for i in $(seq 2000); do n=$i; done; echo $n', /2000/],
  ['docker-machine ssh node3 docker service ls', /6\/6/],
  ['(eval $(docker-machine env node3); docker service ls)', /6\/6/],
  ['docker-machine ls', /node5 .*Running/],
  ['curl -s localhost', /Welcome to nginx/],
  ['curl -s localhost localhost | grep -c "<title>"', /^2/m],
  ['curl localhost:81', /Failed to connect/],
  ['curl -s --unix-socket /var/run/docker.sock http://localhost/services', /"Replicas":6/],
  ['ab -n 20 -c 2 http://localhost/', /Requests per second: +\d{2,4}\./],
  ['ping -c 1 node5', /1 received/],
];

describe.each([
  ['while paused', paused],
  ['in the past', rewound],
])('%s', (_, begin) => {
  test.each(READS)('%s answers, and changes nothing', async (line, output) => {
    const viewer = await begin();
    const before = await history(viewer);
    expect(await answer(viewer, line)).toMatch(output);
    expect(await history(viewer)).toEqual(before);
    expect(viewer.waits).toEqual({});
  });

  test('Tab completes a name', async () => {
    const viewer = await begin();
    viewer.press('docker service ps w\t', 'node2');
    await viewer.until(() => screen(viewer).includes('web'));
    expect(viewer.branches).toBe(1);
  });

  test.each(['sleep 5', 'watch docker node ls', 'docker events', 'docker service logs -f web'])(
    '%s says that it waits, until Ctrl-C',
    async (line) => {
      const viewer = await begin();
      enter(viewer, line);
      await viewer.until(() => viewer.waits.node2 === 'paused');
      viewer.press('\x03', 'node2');
      await viewer.until(() => !viewer.waits.node2);
      expect(await answer(viewer, 'docker service ls')).toContain('6/6');
      expect(viewer.branches).toBe(1);
    },
  );

  test('a change says that it waits, and ends after Play', async () => {
    const viewer = await begin();
    enter(viewer, 'docker service scale web=7');
    await viewer.until(() => viewer.waits.node2 === 'paused');
    expect(viewer.branches).toBe(begin === rewound ? 2 : 1);
    viewer.setTime({ playing: true });
    await viewer.until(() => screen(viewer).includes('converged'));
    expect(viewer.waits).toEqual({});
  });

  test("a script's read takes time, and starts a branch in the past", async () => {
    const viewer = await begin();
    const { now } = viewer.snapshot;
    await viewer.run('docker node ls', 'node2');
    expect(viewer.snapshot.now).toBeGreaterThan(now);
    expect(viewer.branches).toBe(begin === rewound ? 2 : 1);
  });
});

test('each step of a failover has an answer, and the story reaches its recap', async () => {
  const viewer = await paused();
  viewer.setTime({ stepByStep: true });
  await viewer.kill('node1');
  const answers: string[] = [];
  while (viewer.story?.phase.is !== 'recap') {
    const before = await history(viewer);
    answers.push(await answer(viewer, 'docker node ls'));
    expect(await history(viewer)).toEqual(before);
    const { now } = viewer.snapshot;
    viewer.setTime({ playing: true });
    await viewer.until(() => viewer.story?.phase.is === 'recap' || (viewer.snapshot.now > now && !viewer.time.playing));
  }
  expect(answers[0]).toContain(NO_LEADER);
  expect(answers.at(-1)).toMatch(/node1 +Down/);
});

test('without a leader, a change waits as it does in Docker', async () => {
  const viewer = await paused();
  await viewer.kill('node1');
  enter(viewer, 'docker service scale -d web=7');
  await viewer.until(() => viewer.waits.node2 === 'paused');
  await viewer.call({ call: 'advance', seconds: 25 });
  expect(screen(viewer)).toContain('context deadline exceeded');
});

test('a manager that cannot reach the leader times out', async () => {
  const viewer = await paused();
  await viewer.fault({ kind: 'cable-cut', machine: 'node2' });
  expect(await answer(viewer, 'docker node ls')).toContain('context deadline exceeded');
});

test('an endless loop ends up waiting', async () => {
  const viewer = await paused();
  enter(viewer, 'while :; do :; done');
  await viewer.until(() => viewer.waits.node2 === 'paused');
});

test('a stream that is interrupted in the past is never opened', async () => {
  const [viewer, untouched] = [await rewound(), await rewound()];
  enter(viewer, 'docker events');
  await viewer.until(() => viewer.waits.node2 === 'paused');
  viewer.press('\x03', 'node2');
  await prompt(viewer);
  for (const one of [viewer, untouched]) await one.call({ call: 'look', target: 'now' });
  expect(await history(viewer)).toEqual(await history(untouched));
});

test('a frozen daemon is waited for', async () => {
  const viewer = await paused();
  await viewer.fault({ kind: 'daemon-pause', machine: 'node2' });
  enter(viewer, 'docker ps');
  await viewer.until(() => viewer.waits.node2 === 'paused');
});

test('a command that reads keys does not wait for time', async () => {
  const viewer = await paused();
  enter(viewer, 'sleep 9 & docker service rm web');
  await viewer.until(() => viewer.waits.node2 === 'paused');
  viewer.press('\x03', 'node2');
  await prompt(viewer);
  enter(viewer, 'echo $((6 * 7)); cat');
  await viewer.until(() => screen(viewer).includes('42'));
  await viewer.frame();
  expect(viewer.waits).toEqual({});
});

test('requests at one moment are balanced', async () => {
  const viewer = await paused();
  await viewer.run('docker service create --name who --replicas 3 -p 81:80 traefik/whoami');
  const line = 'for i in $(seq 6); do curl -s localhost:81; done | grep Hostname | sort -u | wc -l';
  expect(await answer(viewer, line)).toMatch(/^3/m);
});

test.each([
  ['all', 'docker node ls'],
  ['connections', 'curl localhost'],
] as const)('with live reads of %s, %s goes through the cluster', async (live, line) => {
  const viewer = await paused();
  const before = await history(viewer);
  viewer.type(line, 'node2', live);
  await viewer.until(() => screen(viewer).includes(line));
  await viewer.frame();
  expect(await history(viewer)).not.toEqual(before);
  expect(viewer.waits).toEqual(live === 'all' ? {} : { node2: 'paused' });
});

test('a failure in the past leaves no trace at the live end', async () => {
  const viewer = await rewound();
  expect(await answer(viewer, 'docker service scale nope=1; dokcer')).toContain('nope');
  await viewer.call({ call: 'look', target: 'now' });
  expect([viewer.branches, viewer.snapshot.commands?.failed ?? null]).toEqual([1, null]);
});

test('a host that has died since has a prompt in the past', async () => {
  const viewer = await rewound();
  expect(await answer(viewer, 'docker ps', 'node5')).toContain('nginx');
  viewer.output = '';
  await viewer.call({ call: 'look', target: 'now' });
  expect(screen(viewer)).toContain('node5 is powered off');
});

test('a replay passes time for a command, and a stream begins at the live end', async () => {
  const viewer = await rewound();
  viewer.setTime({ playing: true });
  expect(await answer(viewer, 'sleep 1; docker service ls')).toContain('6/6');
  enter(viewer, 'docker service logs -f web');
  await viewer.until(() => viewer.waits.node2 === 'past');
  await viewer.until(() => screen(viewer).includes('web.'));
  expect([viewer.branches, viewer.time.newest]).toEqual([1, null]);
});

test('a read in the past starts no branch on the other side of a comparison', async () => {
  const viewer = await rewound();
  const at = viewer.snapshot.now - 1e6;
  await viewer.kill('node4');
  await viewer.call({ call: 'compare', with: { branch: 1 } });
  await viewer.call({ call: 'look', target: { at } });
  expect(await answer(viewer, 'docker service ls')).toContain('6/6');
  await viewer.call({ call: 'branch', id: 1 });
  expect(viewer.branches).toBe(2);
});
