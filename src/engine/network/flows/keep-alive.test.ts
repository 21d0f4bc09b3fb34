/** How a connection gets through an outage, and how its ends notice that the other has gone. */
import { expect, it, vi } from 'vitest';
import { NetworkWorld } from '../../../testing/fixtures/network-world.ts';
import { textRequest } from '../../runtime/sockets.ts';

/** As `socket.setKeepAlive(true, 5000)` in Node.js. */
const PROBES = { idle: 5e6, interval: 1e6, count: 10 };
const OPENING = { ...textRequest(''), bytes: '', connectOnly: true };

/** Connects a task on node2 to Redis on node3. `seen` says what the client has got since, and after how many seconds. */
function connected({ mode = 'dnsrr', payload = OPENING, probes = null, options = [] } = {}) {
  const world = new NetworkWorld(3);
  const { cluster } = world;
  const { fabric } = cluster;
  world.network('back');
  const on = (node) => ({ networks: ['back'], constraints: [`node.hostname==${node}`] });
  world.service('cache', { image: 'redis:8', command: ['redis-server', ...options], mode, ...on('node3') });
  world.service('job', on('node2'));
  const seen = [];
  const start = cluster.now + 1e5;
  const note = (what) => cluster.now > start && seen.push(`${what} after ${Math.floor((cluster.now - start) / 1e6)}`);
  fabric.onReply('held', { done: (_machine, _token, result) => note(result.ok ? 'answer' : result.reason) });
  const target = { host: 'cache', port: 6379, protocol: 'tcp' };
  const reply = { kind: 'held', machine: '', token: '' };
  const origin = world.within('job');
  const id = fabric.open({ origin, target, payload, timeout: 2000e6, hold: true, traced: false, reply });
  world.run(0.1);
  fabric.keepAlive.set(fabric.state.flows.get(id), 'client', probes);
  const notify = vi.spyOn(fabric.host, 'notify');
  return {
    world,
    seen,
    ping: () => fabric.send(id, textRequest('PING'), ''),
    overlay: (change) => cluster.fault({ kind: `port-${change}`, machine: 'node3', port: 4789, protocol: 'udp' }),
    serverKnows: () => notify.mock.calls.some(([, , { kind }]) => kind === 'hung-up'),
  };
}

it.each([
  [16, 'answer after 25'],
  [210, 'answer after 324'],
  [930, 'timed out after 924'],
])('a request in an outage of %i s ends with: %s', (outage, outcome) => {
  const { world, seen, ping, overlay } = connected({ payload: textRequest('PING') });
  overlay('close');
  ping();
  world.run(outage);
  overlay('open');
  world.run(120);
  expect(seen).toEqual([outcome]);
});

it.each([
  [null, []],
  [PROBES, ['timed out after 15']],
])('with the probes %j, an idle client whose server loses power sees %j', (probes, outcome) => {
  const { world, seen } = connected({ probes });
  world.cluster.fault({ kind: 'power-off', machine: 'node3' });
  world.run(60);
  expect(seen).toEqual(outcome);
});

it('a connection survives outages that are shorter than its probes', () => {
  const { world, seen, overlay } = connected({ probes: PROBES });
  for (const change of ['close', 'open', 'close', 'open', 'close', 'open']) {
    overlay(change);
    world.run(9);
  }
  expect(seen).toEqual([]);
});

it('a server that has rebooted resets the next probe', () => {
  const { world, seen } = connected({ probes: { ...PROBES, idle: 60e6 } });
  for (const kind of ['power-off', 'power-on']) world.cluster.fault({ kind, machine: 'node3' });
  world.run(70);
  expect(seen).toEqual([expect.stringMatching(/^connection reset after (59|60)$/)]);
});

it.each([
  ['neither end', null, '0', 'connection reset'],
  ['the client', PROBES, '0', 'answer'],
  ['the server', null, '300', 'answer'],
])('if %s sends probes, a request after 15 idle minutes in IPVS ends accordingly', (_who, probes, time, outcome) => {
  const { world, seen, ping } = connected({ mode: 'vip', probes, options: ['--tcp-keepalive', time] });
  world.run(910);
  ping();
  world.run(1);
  expect(seen).toEqual([`${outcome} after 910`]);
});

it.each(['power-off', 'cable-cut'])('after a %s of its client, a server waits for its own probes', (kind) => {
  const { world, serverKnows } = connected({ probes: PROBES, options: ['--tcp-keepalive', '30'] });
  world.cluster.fault({ kind, machine: 'node2' });
  world.run(59);
  expect(serverKnows()).toBe(false);
  world.run(2);
  expect(serverKnows()).toBe(true);
});
