/** Autosave loses nothing while its store opens, or while an entry passes from one tab to the next. */
import { expect, test } from 'vitest';
import { Disk, start, Tab } from '../../testing/fixtures/worker/fake-tab.ts';

const CREATE = { call: 'run', host: 'node1', command: 'docker config create note /etc/hostname' } as const;

async function savingTab(disk: Disk): Promise<Tab> {
  const tab = new Tab(disk);
  await tab.call({ call: 'load', start });
  tab.ask({ call: 'keep' });
  return tab;
}

async function savedConfigs(disk: Disk, locks?: object, kept = [...disk.heads.keys()]): Promise<string> {
  const tab = new Tab(disk, locks);
  await tab.call({ call: 'open', moment: { kept }, otherwise: start });
  const { result } = await tab.call({ ...CREATE, command: 'docker config ls --format "{{.Name}}"' });
  return result.screen;
}

test('a command is acknowledged only once the store has opened and saved it', async () => {
  const disk = new Disk();
  let open = (): void => {};
  disk.opening = new Promise((resolve) => {
    open = resolve;
  });
  const tab = await savingTab(disk);
  const answer = tab.ask(CREATE);
  for (let steps = 0; steps < 500; steps++) await tab.step();
  expect(answer()).toBeNull();
  open();
  while (!answer()) await tab.step();
  tab.kill();
  expect(await savedConfigs(disk)).toBe('note');
});

test('an entry includes what its last tab wrote before it gave up the lock', async () => {
  const disk = new Disk();
  const leaving = await savingTab(disk);
  while (leaving.id === null) await leaving.step();
  const request = async (name: string, _: LockOptions, hold: (lock: object) => unknown): Promise<unknown> => {
    await leaving.call(CREATE);
    return hold({ name });
  };
  expect(await savedConfigs(disk, { request })).toBe('note');
});

test('a free entry opens on a computer that is too busy to grant its lock in time', async () => {
  const disk = new Disk();
  await (await savingTab(disk)).call(CREATE);
  const request = async (name: string, { signal }: LockOptions, hold: (lock: object) => unknown): Promise<unknown> => {
    if (signal) throw new DOMException('', 'TimeoutError');
    return hold({ name });
  };
  expect(await savedConfigs(disk, { request, query: async () => ({}) })).toBe('note');
});

const create = (tab: Tab, name: string) => tab.call({ ...CREATE, command: CREATE.command.replace('note', name) });

async function twoTabsOnOneEntry(): Promise<[Disk, Tab, Tab]> {
  const disk = new Disk();
  const [first, second] = [await savingTab(disk), new Tab(disk)];
  await first.call(CREATE);
  await second.call({ call: 'open', moment: { kept: [first.id!] } });
  return [disk, first, second];
}

test('without locks, a tab that only looks takes the entry from nobody', async () => {
  const [disk, first, second] = await twoTabsOnOneEntry();
  const id = first.id!;
  await create(first, 'one');
  await second.call({ call: 'advance', seconds: 5 });
  expect((await second.call({ call: 'kept', ask: 'list' })).list).toMatchObject([{ id }]);
  expect(first.id).toBe(id);
  expect(await savedConfigs(disk, undefined, [id])).toBe('note\none');
});

test('without locks, two tabs that work in one entry end with one each', async () => {
  const [disk, first, second] = await twoTabsOnOneEntry();
  await create(second, 'two');
  await create(first, 'one');
  expect(await savedConfigs(disk, undefined, [first.id!])).toBe('note\none');
  expect(await savedConfigs(disk, undefined, [second.id!])).toBe('note\ntwo');
});

test('an entry that another tab has deleted is written whole again', async () => {
  const disk = new Disk();
  const tab = await savingTab(disk);
  await tab.call(CREATE);
  await new Tab(disk).call({ call: 'kept', ask: { drop: tab.id! } });
  await create(tab, 'one');
  expect(await savedConfigs(disk)).toBe('note\none');
});

test('a cluster that the store refuses is listed and opened from memory, and saved later', async () => {
  const disk = new Disk();
  disk.isFull = true;
  const tab = await savingTab(disk);
  await tab.call(CREATE);
  await tab.call({ call: 'load', start, paused: true });
  const [{ id, isUnsaved }] = (await tab.call({ call: 'kept', ask: 'list' })).list;
  expect(isUnsaved).toBe(true);
  await tab.call({ call: 'open', moment: { kept: [id] } });
  await create(tab, 'one');
  await tab.call({ call: 'load', start, paused: true });
  disk.isFull = false;
  while (!tab.received.some(({ hasUnsaved }) => hasUnsaved === false)) await tab.step();
  expect(await savedConfigs(disk, undefined, [id])).toBe('note\none');
});
