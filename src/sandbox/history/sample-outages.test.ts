// @module-tag slow
import { expect, test } from 'vitest';
import type { OutageSpan } from '../../protocol/outage-span.ts';
import { Disk, start, Tab } from '../../testing/fixtures/worker/fake-tab.ts';
import { cluster, Viewer } from '../../testing/fixtures/worker/viewer.ts';

const SECOND = 1_000_000;

async function outagesIn(tab: Tab): Promise<readonly OutageSpan[]> {
  for (let steps = 0; steps < 20; steps++) await tab.step();
  const last = tab.received.findLast(({ type }) => type === 'outages' || type === 'world');
  return last?.type === 'outages' ? last.outages : [];
}

const kindsOf = (spans: readonly OutageSpan[]): string[] =>
  spans.map(({ kind, names, to }) => [kind, ...names, ...(to === null ? ['open'] : [])].join(' '));

test('outages are found within one advance, and stay true in the past, on a branch and after reopening', async () => {
  const tab = new Tab(new Disk());
  const hosts = [1, 2, 3].map((number) => ({ name: `node${number}`, address: `192.168.99.10${number}` }));
  const services = [{ name: 'web', image: 'nginx:1.26', replicas: 3 }];
  await tab.call({ call: 'load', start: { ...start, hosts, managers: 3, services }, paused: true });
  await tab.call({ call: 'run', host: 'node1', command: 'docker service scale web=4' });
  await tab.call({ call: 'advance', seconds: 10 });
  expect(await outagesIn(tab)).toEqual([]);

  const { now: killedAt } = await tab.call({ call: 'moment' });
  await tab.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node1' } });
  await tab.call({ call: 'advance', seconds: 120 });
  const outages = await outagesIn(tab);
  expect(kindsOf(outages).sort()).toEqual(['down node1 open', 'leader', 'silent node1', 'tasks web']);
  const { events } = await tab.call({ call: 'events', limit: 10_000 });
  const electedAt = events.findLast(({ kind }) => kind === 'manager.leader.started')!.at;
  const election = outages.find(({ kind }) => kind === 'leader')!;
  expect(election.from).toBe(killedAt);
  expect(Math.abs(election.to! - electedAt)).toBeLessThanOrEqual(SECOND);

  const { file } = await tab.call({ call: 'share', view: 'cluster' });
  const reopened = new Tab(new Disk());
  await reopened.call({ call: 'open', moment: { file } });
  expect(kindsOf(await outagesIn(reopened)).sort()).toEqual(kindsOf(outages).sort());

  for (const [kind, code] of [
    ['down', 'node-down'],
    ['leader', 'no-leader'],
  ]) {
    await tab.call({ call: 'look', target: { at: outages.find((one) => one.kind === kind)!.seenAt } });
    expect((await tab.call({ call: 'snapshot' })).snapshot.findings).toContainEqual(expect.objectContaining({ code }));
    expect(await outagesIn(tab)).toEqual(outages);
  }

  await tab.call({ call: 'look', target: { at: killedAt + SECOND } });
  await tab.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node2' } });
  await tab.call({ call: 'advance', seconds: 60 });
  expect(kindsOf(await outagesIn(tab)).sort()).toEqual([
    'leader',
    'quorum open',
    'silent node1 node2 open',
    'tasks web open',
  ]);
  await tab.call({ call: 'branch', id: 1 });
  expect(await outagesIn(tab)).toEqual(outages);
});

test('creating a swarm and joining it is no outage, however closely it is watched', async () => {
  const viewer = await Viewer.of(cluster(3, 0, { managers: 0, services: [] }));
  const watch = async (command: string, host: string): Promise<void> => {
    const { now } = viewer.snapshot;
    viewer.setTime({ speed: 0.02 });
    viewer.type(command, host);
    await viewer.until(() => viewer.snapshot.now > now + SECOND / 20);
    viewer.setTime({ speed: 2 });
    await viewer.until(() => viewer.snapshot.now > now + 3 * SECOND);
  };
  await watch('docker swarm init --advertise-addr 192.168.99.101', 'node1');
  for (const [host, role] of Object.entries({ node2: 'manager', node3: 'worker' })) {
    const { stdout } = (await viewer.run(`docker swarm join-token -q ${role}`)).result;
    await watch(`docker swarm join --token ${stdout.trim()} 192.168.99.101:2377`, host);
  }
  expect(viewer.snapshot.nodes).toHaveLength(3);
  expect(viewer.outages).toEqual([]);
});
