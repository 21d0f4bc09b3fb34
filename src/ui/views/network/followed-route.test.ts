// @module-tag slow
/** The Network view's pictures of each step of real stories. */
import { expect, it } from 'vitest';
import { stopOf } from '../../../protocol/request-story.ts';
import { networkOf } from '../../../testing/fixtures/ui/network.ts';
import { example, follow, stepSnapshots } from '../../../testing/fixtures/worker/following.ts';
import type { Viewer } from '../../../testing/fixtures/worker/viewer.ts';
import { followedAt } from '../../state/followed.ts';
import type { Box, Point } from '../../state/geometry.ts';
import { packetRestFraction, placeBoxOf, stepLine } from '../parts/wiring/step-lines.ts';
import { pointAt } from '../shared/request/request-trail.ts';
import { followedRoute, machineOf } from './followed-route.ts';
import { mechanismAt, packetModel } from './packet-model.ts';

const touches = ({ x, y, w, h }: Box, at: Point): boolean => at.x >= x && at.x <= x + w && at.y >= y && at.y <= y + h;

/** Checks every step's pictures against the story, and returns its kind with the mechanism at which the packet rests. */
async function pictures(viewer: Viewer, command: string, host?: string): Promise<string[]> {
  const story = await follow(viewer, command, host);
  return (await stepSnapshots(viewer)).slice(0, -1).map((snapshot, index) => {
    const followed = followedAt(story, index);
    const { step } = followed;
    const what = `${command}: step ${index + 1}, ${step.kind}`;
    const route = followedRoute(snapshot, followed);
    const later = story.steps.slice(index + 1).flatMap(({ hops }) => hops);
    expect(route.flow.hops, what).toEqual(expect.arrayContaining([...step.hops]));
    for (const hop of later) expect(route.flow.hops, what).not.toContainEqual(hop);
    if (!step.receiver) expect(route.task, what).toBeNull();

    for (const width of [390, 640, 1366]) {
      const { layout, subject } = networkOf(snapshot, { followed }, { width, height: width < 520 ? 460 : 300 });
      if (step.kind === 'balance') expect(subject.network, what).toBe(step.network);
      const line = stepLine(layout, story, step);
      expect(line, what).not.toEqual([]);
      if (step.isLost && width === 1366) {
        const at = pointAt(line, packetRestFraction(layout, story, step));
        const { box } = layout.cards.get(machineOf(step.way.at(-1)!)!)!;
        expect([touches(box, at), touches({ ...box, x: box.x - 14, w: box.w + 28 }, at)], what).toEqual([false, true]);
      }
      for (const end of step.way.length > 1 ? [0, -1] : []) {
        const place = step.way.at(end)!;
        const box = placeBoxOf(layout, place) ?? layout.cards.get(machineOf(place)!)!.box;
        expect(touches(box, line.at(end)!), `${what}, end ${end}`).toBe(true);
      }
    }

    const packet = packetModel(route, followed);
    expect(JSON.stringify(step.addresses), `${what}: a port without an address`).not.toMatch(/"(src|dst)":":/);
    if (step.tunnel) {
      const { from, to, ...outer } = step.tunnel;
      expect([packet.crossing?.outer, route.entry], what).toEqual([outer, packet.isBack ? to : from]);
    }
    return `${step.kind} ${mechanismAt(packet, step, stopOf(step)) ?? 'nowhere'}${packet.isBack ? ' back' : ''}`;
  });
}

it('draws a vote with its queue and its reused connections', async () => {
  expect(await pictures(await example('voting-app'), 'curl -s -d vote=a node2')).toMatchInlineSnapshot(`
    [
      "enter entry",
      "balance balancer",
      "send wire",
      "lookup dns",
      "send wire",
      "handover wire back",
      "send wire",
      "reply wire back",
      "poll task back",
    ]
  `);
});

it("draws the shop's calls", async () => {
  expect((await pictures(await example('microservices'), 'curl -s localhost')).length).toBeGreaterThan(6);
});

it('draws lookups, other targets and failures', async () => {
  const viewer = await example('first-swarm');
  for (const command of [
    'network create -d overlay back',
    'service create -q --name app --network back --constraint node.hostname==node1 nginx:alpine',
    'service create -q --name api --network back --constraint node.hostname==node4 -p mode=host,published=81,target=80 nginx',
  ])
    await viewer.run(`docker ${command}`, 'node1');
  const told: Record<string, string> = {};
  const tell = async (command: string, name = command): Promise<void> => {
    told[name] = (await pictures(viewer, `docker exec $(docker ps -qf name=app) ${command}`)).join(', ');
  };
  for (const command of [
    'nslookup api',
    'ping -c 1 api',
    'ping -c 1 node2',
    'curl nope',
    'curl api:9',
    'curl node4:81',
    'curl node2:81',
    'curl example.com',
  ])
    await tell(command);
  for (const machine of ['node1', 'node4']) {
    await viewer.fault({ kind: 'port-close', machine, port: 4789, protocol: 'udp' });
    await tell('curl -m 2 api', `4789 closed on ${machine}`);
  }
  expect(told).toMatchInlineSnapshot(`
    {
      "4789 closed on node1": "lookup dns, balance balancer, send wire, drop wire back",
      "4789 closed on node4": "lookup dns, balance balancer, drop wire",
      "curl api:9": "lookup dns, balance balancer, drop task",
      "curl example.com": "lookup dns, send entry, reply entry back",
      "curl node2:81": "lookup dns, drop entry",
      "curl node4:81": "lookup dns, enter entry, send task, reply task back",
      "curl nope": "drop dns",
      "nslookup api": "lookup dns",
      "ping -c 1 api": "lookup dns, send entry, reply entry back",
      "ping -c 1 node2": "lookup dns, send nowhere, reply nowhere back",
    }
  `);
});

it('draws each attempt of a request to a dead task', async () => {
  const viewer = await example('first-swarm');
  await viewer.run(
    'docker service create -q --name two --replicas 2 --constraint node.role==worker -p 81:80 nginx',
    'node1',
  );
  const { exchanges } = await follow(viewer, 'curl -s localhost:81');
  await viewer.fault({ kind: 'power-off', machine: exchanges[0]!.server!.machine === 'node4' ? 'node5' : 'node4' });
  expect(await pictures(viewer, 'curl -s localhost:81')).toMatchInlineSnapshot(`
    [
      "enter entry",
      "balance balancer",
      "drop wire",
      "enter entry",
      "balance balancer",
      "send wire",
      "reply wire back",
    ]
  `);
});
