/** The real times are those of Docker 28.5.2 on Linux 6.1, for a client that sends two requests a second on one connection. */
import { expect, it, vi } from 'vitest';
import { NetworkWorld, outside } from '../../../testing/fixtures/network-world.ts';
import { httpGet } from '../../runtime/sockets.ts';

const PORT = () => ({ origin: outside, target: { host: 'node1', port: 8080, protocol: 'tcp' } });
const VIP = (world) => ({ origin: world.within('job'), target: { host: 'web', port: 80, protocol: 'tcp' } });

/** Holds a connection to each task, and returns how those that ended did so, and how many seconds after `act` began. */
function endsAfter(client, web, act) {
  const world = new NetworkWorld(4);
  const { fabric } = world.cluster;
  world.network('back');
  world.service('web', { publish: ['8080:80'], networks: ['back'], ...web });
  world.service('job', { networks: ['back'], constraints: ['node.hostname==node1'] });
  const start = world.cluster.now + 1e6;
  const ends = [];
  const end = (how) => ends.push([how, (world.cluster.now - start) / 1e6]);
  fabric.onReply('held', {
    done: (_machine, _token, result) => result.ok || end(result.reason),
    closed: () => end('closed'),
  });
  const payload = httpGet('web');
  const reply = { kind: 'held', machine: '', token: '' };
  const ids = world
    .containers('web')
    .map(() => fabric.open({ ...client(world), payload, timeout: 20e6, hold: true, traced: false, reply }));
  world.run(1);
  act(world);
  for (let i = 0; i < 60; i++) {
    for (const id of ids) if (fabric.state.flows.get(id)?.state === 'held') fabric.send(id, payload, '');
    world.run(0.5);
  }
  return ends;
}

const between = (least, most) => expect.toSatisfy((time) => time >= least && time <= most);
const powerOff = (world) => world.cluster.fault({ kind: 'power-off', machine: 'node4' });

it.each([
  ['exits on SIGTERM', {}, [3.3, 8.3]],
  ['ignores SIGTERM', { image: 'busybox', command: ['httpd', '-f'] }, [13.3, 28.5]],
])('in an update, a server that %s keeps its connections until it ends', (_name, web, real) => {
  const update = (world) => world.update('web', (spec) => Object.assign(spec.TaskTemplate, { ForceUpdate: 1 }));
  for (const client of [PORT, VIP])
    expect(endsAfter(client, { replicas: 2, ...web }, update)).toEqual(
      real.map((time) => ['closed', between(time - 2.5, time + 2.5)]),
    );
});

it.each([
  ['a published port', PORT],
  ['a virtual IP', VIP],
])('%s resets a connection to a dead task at the first retransmission after gossip drops it', (_name, client) => {
  // The real reset came after 6.6 s. If gossip takes a little longer, the next retransmission is at 12.6 s.
  expect(endsAfter(client, { replicas: 4 }, powerOff)).toEqual([['connection reset', between(6, 13)]]);
});

it('a connection that was idle while its task was dropped is reset at its next request', () => {
  const ends = endsAfter(VIP, { replicas: 4 }, (world) => {
    powerOff(world);
    world.run(30);
  });
  expect(ends).toEqual([['connection reset', between(30, 30.1)]]);
});

it('a load balancer that the client cannot reach resets nothing', () => {
  const ends = endsAfter(PORT, { replicas: 4 }, (world) => {
    world.cluster.fault({ kind: 'cable-cut', machine: 'node1' });
    world.run(60);
  });
  expect(ends.map(([how]) => how)).toEqual(Array(4).fill('timed out'));
});

function heldToNode4() {
  const world = new NetworkWorld(4);
  const { fabric } = world.cluster;
  world.service('web', { publish: ['8080:80'], constraints: ['node.hostname==node4'] });
  fabric.onReply('held', { done() {} });
  const reply = { kind: 'held', machine: '', token: '' };
  const id = fabric.open({ ...PORT(), payload: httpGet('web'), timeout: 20e6, hold: true, traced: true, reply });
  world.run(1);
  return { world, fabric, id };
}

it.each([200, 503])('a reused connection names each request, and ends as answered with %d', (status) => {
  const { world, fabric, id } = heldToNode4();
  const respond = fabric.respond.bind(fabric);
  vi.spyOn(fabric, 'respond').mockImplementation((flow, response) => respond(flow, { ...response, status }));
  fabric.send(id, { ...httpGet('web'), path: '/b' }, '');
  world.run(1);
  fabric.close(id);
  expect(world.last).toMatchObject({ state: 'done', outcome: expect.stringMatching(/^answered by/) });
  expect(world.last.serverError).toBe(status === 503 ? 503 : undefined);
  expect(fabric.state.requests.list.map(({ title }) => title)).toEqual(['GET /', 'GET /b']);
});

it.each(['connection reset', 'timed out'])('the server learns of a connection that ends with "%s"', (outcome) => {
  const { world, fabric, id } = heldToNode4();
  if (outcome === 'connection reset') {
    world.cluster.fault({ kind: 'cable-cut', machine: 'node4' });
    world.update('web', (spec) => Object.assign(spec.TaskTemplate, { Placement: {} }));
  } else world.cluster.fault({ kind: 'cable-cut', machine: 'node1' });
  world.run(60);
  const notify = vi.spyOn(fabric.host, 'notify');
  fabric.send(id, httpGet('web'), '');
  world.run(21);
  expect(world.last.outcome).toBe(outcome);
  expect(notify).toHaveBeenCalledWith('node4', expect.anything(), { kind: 'hung-up', connection: id });
});
