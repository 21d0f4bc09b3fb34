// @module-tag slow
/** What is told of a followed request, and how its story behaves on the playhead. */

import { describe, expect, test } from 'vitest';
import { chooseCaption } from '../../../diagnosis/caption/caption-choice.ts';
import { recentFailure } from '../../../protocol/request-history.ts';
import { lengthMs, stopOf } from '../../../protocol/request-story.ts';
import { captionOf } from '../../../ui/features/caption/caption-text.ts';
import { followedAt, followedIn } from '../../../ui/state/followed.ts';
import { stepCaption } from '../../../ui/views/shared/request/step-caption.ts';
import { typedCaption } from '../../../ui/views/shared/request/typed-caption.ts';
import { READER } from '../../fixtures/ui/caption-reader.ts';
import { example, follow, stepSnapshots } from '../../fixtures/worker/following.ts';

const plain = ({ lead, rest }) => `${lead} ${rest}`.replaceAll('\u00a0', ' ').trim();
const kindsOf = ({ steps }) => steps.map(({ kind }) => kind).join(' ');
const captionsOf = async (viewer) =>
  (await stepSnapshots(viewer)).map((one, index) => plain(stepCaption(followedAt(one.followed, index), one)));
function shareOf({ snapshot }) {
  const { topic, offer = '' } = chooseCaption(snapshot);
  return `${topic.is} ${offer}`.trim();
}
const saved = async (viewer) => {
  const { at, hash, inputs } = await viewer.call({ call: 'share', view: 'cluster' });
  return { at, hash, inputs };
};

describe('the steps', () => {
  test('of a vote lead through the queue to the result, within 30 s', async () => {
    const viewer = await example('voting-app');
    const story = await follow(viewer, 'curl -d vote=a node2');
    expect(kindsOf(story)).toBe('enter balance send lookup send handover send reply poll recap');
    expect((await captionsOf(viewer)).join('\n')).toMatch(
      /enters at node2.*wraps the packet.*virtual IP.*queue in redis.1.*worker.1 takes.*writes to db.1.*result.1 reads/s,
    );
    await viewer.call({ call: 'follow', request: story.ref });
    const began = viewer.wallMs;
    await viewer.until(() => !viewer.time.playing);
    expect(followedIn(viewer).step.kind).toBe('recap');
    expect(viewer.wallMs - began).toBeLessThan(30_000);
  });

  test('of a name that two services share do not speak of one virtual IP', async () => {
    const viewer = await example('voting-app');
    await viewer.run('docker service create --name twin --network name=frontend,alias=redis nginx');
    const { containerId, machine } = viewer.snapshot.tasks.find(({ serviceName }) => serviceName === 'vote');
    await follow(viewer, `docker run --rm --network container:${containerId} alpine nslookup redis`, machine);
    expect((await captionsOf(viewer))[0]).toMatch(/Several services share that name/);
  });

  test('under load say how long the request waited, and go on to its later calls', async () => {
    const viewer = await example('voting-app');
    await viewer.run('docker service update --replicas 1 --label-add swarmscope.cpu=2s vote');
    await viewer.run('curl -m 1 node2');
    await follow(viewer, 'curl -d vote=a node2');
    expect((await captionsOf(viewer)).join('\n')).toMatch(
      /It waits .* in the queue, and takes 2 s to compute.*writes to db.1.*in the queue of vote.\d, which then computed for 2 s/s,
    );
  });

  test('of a front end that times out name the busy back end', async () => {
    const viewer = await example('voting-app');
    await viewer.run('docker service update --label-add swarmscope.cpu=2s redis');
    await follow(viewer, 'curl -m 1 -d vote=a node2');
    expect((await captionsOf(viewer)).at(-1)).toMatch(/^The request failed.*redis.1.* computed/);
  });

  test("of the shop's page explain each mechanism once, within 45 s", async () => {
    const story = await follow(await example('microservices'), 'curl localhost');
    expect(kindsOf(story)).toBe(`enter balance send lookup ${'send '.repeat(7)}reply recap`);
    expect(story.steps.filter(({ explainsTunnel }) => explainsTunnel)).toHaveLength(1);
    expect(story.steps[4].exchange).toBe(story.steps[3].exchange);
    expect(lengthMs(story)).toBeLessThan(45_000);
  });

  test("of a container's tools say what a name leads to", async () => {
    const viewer = await example('voting-app');
    const { containerId, machine } = viewer.snapshot.tasks.find(({ serviceName }) => serviceName === 'vote');
    for (const [tool, kinds, text] of [
      ['nslookup redis', 'lookup recap', /virtual IP/],
      ['ping -c 2 redis', 'lookup send reply recap', /says nothing about the tasks/],
      ['curl reddis', 'drop recap', /no service has that name/],
      ['curl db', 'drop recap', /db is on backend, but vote.\d is on frontend/],
      ['nc -z redis 6379', 'lookup balance send reply recap', /^redis.1 accepted the connection/],
      ['curl redis', 'lookup balance drop recap', /no process there listened on port 80/],
    ]) {
      const command = `docker run --rm --network container:${containerId} nicolaka/netshoot ${tool}`;
      expect(kindsOf(await follow(viewer, command, machine)), tool).toBe(kinds);
      expect((await captionsOf(viewer)).at(-1)).toMatch(text);
    }
  });

  test('end where a host-mode port or a closed 4789 drops the packet', async () => {
    const viewer = await example('3+2');
    const ports = '-p 81:80 -p mode=host,published=82,target=80';
    await viewer.run(`docker service create --name one --constraint node.hostname==node5 ${ports} nginx`);
    await viewer.fault({ kind: 'port-close', machine: 'node5', port: 4789, protocol: 'udp' });
    for (const [address, kinds, text] of [
      ['node5:82', 'enter send reply recap', /without the routing mesh/],
      ['https://node5:82', 'enter send reply recap', /TLS handshake.*fails.*does not speak TLS/],
      ['node4:82', 'drop recap', /host mode, and node4 runs no task/],
      ['node2:81', 'enter balance drop recap', /blocks port 4789\/udp on node5/],
    ]) {
      expect(kindsOf(await follow(viewer, `curl -m 4 ${address}`))).toBe(kinds);
      expect((await captionsOf(viewer)).at(-1)).toMatch(text);
    }
  });

  test('show a dead backend, and the retry that gets past it', async () => {
    const viewer = await example('first-swarm');
    await viewer.kill('node4');
    const untilSlow = 'a=$(date +%s); curl -s node2; [ $(date +%s) -gt $((a+2)) ] && break';
    const story = await follow(viewer, `for i in $(seq 12); do ${untilSlow}; done`);
    expect(kindsOf(story)).toBe('enter balance drop enter balance send reply recap');
    expect((await captionsOf(viewer)).join('\n')).toMatch(/node4 is powered off.*TCP has kept retrying/s);
  });

  test("of a client's failed request end at the dead node", async () => {
    const viewer = await example('first-swarm');
    await viewer.kill('node4');
    await viewer.call({ call: 'advance', seconds: 30 });
    await viewer.call({ call: 'follow', request: recentFailure(viewer.requests, viewer.snapshot.now), ms: 0 });
    expect((await captionsOf(viewer)).at(-1)).toMatch(/^The request failed\..*node4 is powered off/);
  });
});

describe('following', () => {
  test('changes nothing, steps both ways, and ends at now', async () => {
    const viewer = await example('first-swarm');
    const { steps } = await follow(viewer, 'curl node3');
    const before = await saved(viewer);
    for (const [direction, index] of [
      ['next', 1],
      ['next', 2],
      ['previous', 1],
    ]) {
      await viewer.call({ call: 'step-beat', direction });
      expect(viewer.time.storyMs).toBe(stopOf(steps[index]));
    }
    viewer.setTime({ playing: true });
    await viewer.until(() => viewer.time.storyMs === steps.at(-1).endMs);
    await viewer.call({ call: 'look', target: 'now' });
    expect(viewer).toMatchObject({
      snapshot: { followed: null, now: before.at },
      time: { playing: false, newest: null },
    });
    expect(await saved(viewer)).toEqual(before);
  });

  test('ends with a command or a fault, which starts no branch', async () => {
    const viewer = await example('first-swarm');
    for (const act of [() => viewer.type('docker node ls'), () => viewer.kill('node5')]) {
      await follow(viewer, 'curl node3');
      await act();
      await viewer.until(() => !viewer.snapshot.followed);
      expect(viewer).toMatchObject({ branches: 1, time: { newest: null } });
    }
  });

  test('works for a request that was typed in paused time', async () => {
    const viewer = await example('blog');
    const before = await saved(viewer);
    viewer.type('curl node2:3001');
    await viewer.until(() => Boolean(viewer.snapshot.typedRequest));
    await viewer.call({ call: 'follow', request: viewer.snapshot.typedRequest.ref, ms: 0 });
    expect(kindsOf(viewer.snapshot.followed)).toBe('enter balance send lookup send reply recap');
    expect(await saved(viewer)).toEqual(before);
  });

  test.each([
    ['in the present', 'curl node2:3001', null],
    ['after others', 'curl -s node1:3001; curl -s node3:3001; curl node2:3001', null],
    ['in the past', 'curl node2:3001', 2_000_000],
  ])('a link shows a request that was typed in paused time %s', async (_, command, back) => {
    let viewer = await example('blog');
    if (back) await viewer.call({ call: 'look', target: { at: viewer.snapshot.now - back } });
    const { now } = viewer.snapshot;
    const before = await saved(viewer);
    viewer.type(command);
    await viewer.until(() => viewer.snapshot.typedRequest?.run.count === command.split(';').length);
    await viewer.call({ call: 'follow', request: viewer.snapshot.typedRequest.ref, ms: 3000 });
    const story = viewer.snapshot.followed;
    // The second link is made from the first.
    for (let links = 0; links < 2; links++) {
      const { link } = await viewer.call({ call: 'share', view: 'cluster' });
      viewer = await example('first-swarm');
      await viewer.call({ call: 'open', moment: { link } });
      expect(viewer.snapshot.followed).toEqual(story);
      expect(viewer.time.storyMs).toBe(3000);
    }
    await viewer.call({ call: 'look', target: 'now' });
    expect(viewer.snapshot).toMatchObject({ followed: null, now });
    expect((await saved(viewer)).hash).toBe(before.hash);
  });

  test('an unknown request is refused', async () => {
    const viewer = await example('first-swarm');
    expect(await viewer.call({ call: 'follow', request: { flow: 1e6, sentAt: 0 } })).toMatchObject({ isFound: false });
    expect(viewer.time.storyMs).toBeUndefined();
  });
});

test.each(['curl node3:82', 'curl web'])('after %s, a finding offers the request', async (command) => {
  const viewer = await example('first-swarm');
  await viewer.run(command);
  expect(shareOf(viewer)).toBe('finding typed');
});

test('kept promises take the caption from the answer before them, but not from a later one', async () => {
  const viewer = await example('first-swarm');
  await viewer.run('curl -s node1');
  const { snapshot } = viewer;
  const topicAt = (at) =>
    captionOf(snapshot, { ...READER, isGoal: true, report: { headline: 'Kept.', lead: '', at, isSuccess: true } })
      .topic;
  expect([snapshot.now, 0].map(topicAt)).toEqual(['report', 'request']);
});

test('a loop gets its spread, and never takes the caption from an election', async () => {
  const viewer = await example('first-swarm');
  await viewer.run('for i in $(seq 12); do curl -s node2; done', 'node4');
  expect(plain(typedCaption(viewer.snapshot.typedRequest, viewer.snapshot))).toMatch(
    /^12 requests were spread over 6 .*web.6 ×\d/,
  );
  expect(shareOf(viewer)).toBe('request typed');
  viewer.type('while true; do curl -s -m 1 node2; sleep 1; done', 'node4');
  await viewer.kill('node1');
  const shares = new Set();
  for (let second = 0; second < 60; second++) {
    await viewer.call({ call: 'advance', seconds: 1 });
    if (viewer.story) shares.add(shareOf(viewer));
  }
  expect([...shares]).toEqual(['story']);
  viewer.press('\x03', 'node4');
  await viewer.call({ call: 'advance', seconds: 4 });
  expect(shareOf(viewer)).toBe('request typed');
});

test('a single request during another story is offered', async () => {
  const viewer = await example('first-swarm');
  await viewer.run('docker service scale -d web=7; curl node2');
  expect(shareOf(viewer)).toBe('story typed');
});

test("a client that talks to its own container's server is no news", async () => {
  const viewer = await example('voting-app');
  const { containerId, machine } = viewer.snapshot.tasks.find(({ serviceName }) => serviceName === 'redis');
  const { result } = await viewer.run(`docker exec ${containerId} redis-cli ping`, machine);
  expect(result.stdout).toContain('PONG');
  expect(viewer.snapshot.typedRequest).toBeUndefined();
});

test("a stand-in's inferred call is told as such", async () => {
  const viewer = await example('3+2');
  const stack =
    'services: {app: {image: acme/app, ports: ["80:80"], environment: {REDIS_HOST: cache}}, cache: {image: redis}}';
  await viewer.run(`echo '${stack}' > s.yml; docker stack deploy -d -c s.yml s; sleep 30`);
  await follow(viewer, 'curl node2');
  expect((await captionsOf(viewer)).join('\n')).toMatch(/app.1 calls cache.1. This call is inferred/);
});
