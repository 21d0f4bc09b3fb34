/** The lines that the Up arrow recalls survive a reload. They can hold passwords, so they leave only when asked. */
import { expect, test } from 'vitest';
import { Disk, start, Tab } from '../../testing/fixtures/worker/fake-tab.ts';

const UP = '\x1b[A';

async function afterTyping(disk: Disk, ...lines: string[]): Promise<Tab> {
  const tab = new Tab(disk);
  await tab.call({ call: 'load', start, paused: true });
  await tab.call({ call: 'keep' });
  for (const line of lines) await tab.type(`${line}\r`);
  return tab;
}

async function reload(disk: Disk, { id }: Tab): Promise<Tab> {
  const tab = new Tab(disk);
  await tab.call({ call: 'open', moment: { kept: [id!] }, otherwise: start });
  await tab.call({ call: 'keep' });
  return tab;
}

async function printedAfter(tab: Tab, keys: string): Promise<string> {
  await tab.type('\r');
  const { length } = tab.screen;
  await tab.type(keys);
  return tab.screen.slice(length);
}

test('the Up arrow finds the lines from before a reload, and from before the one before it', async () => {
  const disk = new Disk();
  const second = await reload(disk, await afterTyping(disk, 'echo $((6 * 7))'));
  await second.type('true\r');
  expect(await printedAfter(await reload(disk, second), `${UP}${UP}\r`)).toContain('42');
});

test('a reload does not bring back what `history -c` or a leading space has kept out', async () => {
  const disk = new Disk();
  const tab = await afterTyping(disk, 'true cleared', 'history -c', ' true hidden', 'true kept');
  const listed = await printedAfter(await reload(disk, tab), 'history\r');
  expect(listed).toContain('true kept');
  expect(listed).not.toMatch(/cleared|hidden/);
});

test('a shared file has typed lines only if everything is shared', async () => {
  const tab = await afterTyping(new Disk(), 'true sesame');
  const share = { call: 'share', view: 'cluster' } as const;
  expect((await tab.call(share)).file).not.toContain('sesame');
  expect(JSON.stringify(await tab.call({ call: 'mask', value: null, as: 'recording' }))).not.toContain('sesame');
  expect((await tab.call({ ...share, privateValues: true })).file).toContain('true sesame');
});

test('no file or download has a line with a leading space, even that of a damaged autosave', async () => {
  const disk = new Disk();
  const tab = await afterTyping(disk, ' PASSWORD=hunter2', ' read WORD', 'hunter2', 'true kept');
  const id = tab.id!;
  expect(JSON.stringify(disk.heads.get(id))).toContain('hunter2');
  const { file } = await tab.call({ call: 'share', view: 'cluster', privateValues: true });
  const whole = await tab.call({ call: 'kept', ask: { text: id } });
  disk.heads.get(id)!.inputs += 1;
  const damaged = await new Tab(disk).call({ call: 'kept', ask: { text: id } });
  expect(damaged.text).toContain('"batches"');
  for (const text of [file, whole.text, damaged.text]) {
    expect(text).toContain('true kept');
    expect(text).not.toContain('hunter2');
  }
});
