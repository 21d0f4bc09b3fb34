// @module-tag slow
/** Undo and Redo, and the positions that saved work returns to. */
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import { Disk, start as oneHost, Tab } from '../../testing/fixtures/worker/fake-tab.ts';

beforeAll(() => {
  vi.stubGlobal('navigator', {});
  return () => vi.unstubAllGlobals();
});

const start = {
  ...oneHost,
  hosts: [1, 2, 3].map((number) => ({ name: `node${number}`, address: `192.168.99.10${number}` })),
  workers: 2,
  services: [{ name: 'web', image: 'nginx:1.26', replicas: 2 }],
};

async function begin(disk = new Disk()) {
  const tab = new Tab(disk);
  await tab.call({ call: 'load', start, paused: true });
  await tab.call({ call: 'keep' });
  await tab.call({ call: 'advance', seconds: 1 });
  return tab;
}

async function reopen(disk, moment) {
  const tab = new Tab(disk);
  const { replay } = await tab.call({ call: 'open', moment });
  expect(replay.match).toBe('exact');
  await tab.call({ call: 'keep' });
  return tab;
}

const run = async (tab, command) => (await tab.call({ call: 'run', host: 'node1', command })).result.screen;
const kill = (tab, machine, continues) => tab.call({ call: 'fault', fault: { kind: 'power-off', machine }, continues });
const share = (tab) => tab.call({ call: 'share', view: 'cluster' });
const undo = async (tab, floor) => (await tab.call({ call: 'undo', floor })).action;
const redo = async (tab) => (await tab.call({ call: 'redo' })).action;
const off = async (tab) =>
  (await tab.call({ call: 'snapshot' })).snapshot.machines.filter(({ power }) => !power).map(({ name }) => name);
const branchesOf = async (tab) => JSON.parse((await share(tab)).file).branches?.length ?? 1;

async function momentOf(tab) {
  const { at, hash } = await share(tab);
  return { at, hash };
}

/** Lets a save that was put off happen. */
async function rest(tab) {
  for (let step = 0; step < 20; step++) await tab.step();
}

test('Undo takes back a fault for good, and Redo restores the moment before the Undo', async () => {
  const tab = await begin();
  const before = await momentOf(tab);
  await kill(tab, 'node3');
  await tab.call({ call: 'advance', seconds: 30 });
  const after = await momentOf(tab);
  expect(await undo(tab)).toEqual({ kind: 'fault', fault: { kind: 'power-off', machine: 'node3' } });
  expect(await momentOf(tab)).toEqual(before);
  await tab.call({ call: 'advance', seconds: 40 });
  expect([await off(tab), await branchesOf(tab), await undo(tab)]).toEqual([[], 1, null]);
  await redo(tab);
  expect(await momentOf(tab)).toEqual(after);
  expect(await redo(tab)).toBeNull();
});

test('a command that only reads is no action, and keeps the chance to redo', async () => {
  const tab = await begin();
  await run(tab, 'docker service scale web=4');
  await run(tab, 'docker service ls; echo remember > note');
  expect(await undo(tab)).toMatchObject({ command: 'docker service scale web=4' });
  expect(await run(tab, 'docker service ls --format {{.Replicas}}; cat note')).toBe('2/2\nremember');
  expect(await redo(tab)).not.toBeNull();
  await undo(tab);
  await kill(tab, 'node2');
  expect(await redo(tab)).toBeNull();
});

test('the effects of one click are one action', async () => {
  const tab = await begin();
  await kill(tab, 'node2');
  await kill(tab, 'node3', true);
  await undo(tab);
  expect(await off(tab)).toEqual([]);
  await tab.call({ call: 'button', request: { kind: 'add-node', terminal: 'node1', role: 'worker' } });
  expect(await undo(tab)).toEqual({ kind: 'add-node', role: 'worker' });
  expect(await run(tab, 'docker node ls -q | wc -l')).toBe('3');
});

test('an action before the floor stays', async () => {
  const tab = await begin();
  await kill(tab, 'node3');
  const { eventCount } = await tab.call({ call: 'moment' });
  await kill(tab, 'node2');
  expect([await undo(tab, eventCount), await undo(tab, eventCount)].map(Boolean)).toEqual([true, false]);
  expect(await off(tab)).toEqual(['node3']);
});

test('a command that is still running ends with its Undo', async () => {
  const tab = await begin();
  await tab.type('while true; do docker config create c$RANDOM /etc/hostname; sleep 1; done\r');
  await tab.call({ call: 'advance', seconds: 3 });
  expect((await tab.call({ call: 'running-command', host: 'node1' })).command).toMatch(/^while/);
  await undo(tab);
  await tab.call({ call: 'advance', seconds: 3 });
  expect(await run(tab, 'docker config ls -q')).toBe('');
});

test('`undo` at the prompt says where the button is', async () => {
  expect(await run(await begin(), 'undo')).toMatch(/buttons in the top bar/);
});

describe('saved work', () => {
  test('an autosave keeps Undo and Redo', async () => {
    const disk = new Disk();
    const first = await begin(disk);
    await run(first, 'docker service scale -d web=4');
    await kill(first, 'node3');
    const end = await momentOf(first);
    await undo(first);
    const tab = await reopen(disk, { kept: [first.id] });
    await redo(tab);
    expect(await momentOf(tab)).toEqual(end);
    expect([await undo(tab), await undo(tab)].map(({ kind }) => kind)).toEqual(['fault', 'command']);
  });

  test('a link holds no command line, and can undo only the faults at its end', async () => {
    const first = await begin();
    await run(first, 'TOKEN=private docker service scale -d web=4');
    await kill(first, 'node3');
    const { link, file } = await share(first);
    expect(file).not.toContain('private');
    const tab = await reopen(new Disk(), { link });
    expect([await undo(tab), await undo(tab)].map((action) => action?.kind)).toEqual(['fault', undefined]);
  });

  test.each(['autosave', 'link'])('the %s of the moment just before a fault opens before it', async (way) => {
    const disk = new Disk();
    const first = await begin(disk);
    await first.call({ call: 'advance', seconds: 2 });
    await first.call({ call: 'look', target: { at: (await momentOf(first)).at - 1e6 } });
    await kill(first, 'node3');
    await first.call({ call: 'look', target: 'command' });
    await rest(first);
    const tab = await reopen(disk, way === 'link' ? { link: (await share(first)).link } : { kept: [first.id] });
    expect([await off(tab), await momentOf(tab)]).toEqual([[], await momentOf(first)]);
  });

  test("the page's state is never saved with the cluster that follows", async () => {
    const disk = new Disk();
    const tab = await begin(disk);
    const left = tab.id;
    tab.saveView({ lesson: 'first' });
    await tab.call({ call: 'load', start, paused: true });
    tab.saveView({ lesson: 'late' }, left);
    await kill(tab, 'node3');
    expect([left, tab.id].map((id) => disk.heads.get(id).view)).toEqual([{ lesson: 'first' }, {}]);
  });

  test('both sides of a comparison come back, with the action of one side alone', async () => {
    const disk = new Disk();
    const first = await begin(disk);
    const { link } = await first.call({ call: 'share', view: '' });
    await first.call({ call: 'compare', with: { link } });
    await kill(first, 'node2');
    await first.call({ call: 'compare-both', on: false });
    await first.call({ call: 'advance', seconds: 5 });
    await kill(first, 'node3');
    const tab = await reopen(disk, { kept: [first.id] });
    await tab.call({ call: 'compare', with: { autosaved: true } });
    const otherFaults = () => disk.heads.get(tab.id).otherSide.session.inputs.filter(({ kind }) => kind === 'fault');
    await undo(tab);
    expect([await off(tab), otherFaults().length]).toEqual([['node2'], 1]);
    await undo(tab);
    expect([await off(tab), otherFaults().length]).toEqual([[], 0]);
  });

  const seeds = [1, 2, 3, 4, 5, 6];
  test.for(seeds)('any mix of actions, branches, Undo and Redo reopens exactly (seed %i)', async (seed) => {
    const rng = new Random(seedStream(seed, 'undo'));
    const disk = new Disk();
    let tab = await begin(disk);
    const moves = [
      () => tab.call({ call: 'fault', fault: { kind: rng.chance(0.5) ? 'power-off' : 'power-on', machine: 'node3' } }),
      () => run(tab, `docker service scale -d web=${rng.int(4)}`),
      () => tab.call({ call: 'advance', seconds: rng.int(8) }),
      () => undo(tab),
      () => undo(tab),
      () => redo(tab),
      async () => tab.call({ call: 'look', target: { at: Math.round((await momentOf(tab)).at * rng.float()) } }),
      async () => tab.call({ call: 'branch', id: 1 + rng.int(await branchesOf(tab)) }),
    ];
    for (let count = 1; count <= 60; count++) {
      await moves[rng.int(moves.length)]();
      if (count % 6 > 0) continue;
      await rest(tab);
      const [moment, { link }] = [await momentOf(tab), await share(tab)];
      expect(await momentOf(await reopen(new Disk(), { link }))).toEqual(moment);
      const { id } = tab;
      tab.kill();
      tab = await reopen(disk, { kept: [id] });
      expect(await momentOf(tab)).toEqual(moment);
    }
  });
});
