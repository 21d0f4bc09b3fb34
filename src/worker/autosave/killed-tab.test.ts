// @module-tag slow
/**
 * Kills a tab at random points of one session: during a command, a write or a reopening. Everything that was
 * acknowledged must survive. `e2e/journeys/saved-work.spec.ts` kills a real tab.
 */
import { expect, test } from 'vitest';
import { Disk, random, start, Tab } from '../../testing/fixtures/worker/fake-tab.ts';

test('nothing that was acknowledged is lost in 30 kills', async () => {
  const kills = 30;
  const disk = new Disk();
  let tab = new Tab(disk);
  await tab.call({ call: 'load', start });
  await tab.call({ call: 'keep' });
  const acknowledged = new Set<string>();
  let id: string | null = null;
  let tried = 0;
  let unheard = 0;
  for (let kill = 0; kill < kills; kill++) {
    for (let steps = random.int(60), answer: (() => object | null) | null = null, name = ''; ; steps--) {
      if (answer?.()) {
        acknowledged.add(name);
        answer = null;
      }
      // The first entry needs an id before it can be reopened.
      if (steps <= 0 && (id ??= tab.id) !== null) {
        if (answer) unheard++;
        break;
      }
      if (!answer) {
        name = `n${tried++}`;
        const create = `docker config create ${name} /etc/hostname`;
        const command = tried % 3 === 0 ? `echo ${name} >> notes` : create;
        answer = tab.ask({ call: 'run', host: 'node1', command });
      }
      await tab.step();
    }
    tab.kill();
    tab = new Tab(disk);
    const { kept } = await tab.call({ call: 'open', moment: { kept: [id] } });
    expect(kept, `kill ${kill}`).toMatchObject({ is: 'here' });
    await tab.call({ call: 'keep' });
    const look = 'docker config ls --format "{{.Name}}"; cat notes';
    const { result } = await tab.call({ call: 'run', host: 'node1', command: look });
    const there = result.screen.split('\n');
    expect(
      [...acknowledged].filter((name) => !there.includes(name)),
      `lost by kill ${kill}`,
    ).toEqual([]);
  }
  // Kills that hit nothing, or only the middle of commands, would prove little.
  expect(acknowledged.size).toBeGreaterThan(kills / 2);
  expect(unheard).toBeGreaterThan(kills / 4);
});

test('terminal output waits until its input is saved', async () => {
  const disk = new Disk();
  const tab = new Tab(disk);
  await tab.call({ call: 'load', start });
  await tab.call({ call: 'keep' });
  await tab.call({ call: 'run', host: 'node1', command: 'docker version' });
  await tab.type('docker config create note /etc/hostname');
  disk.isStalled = true;
  await tab.type('\r');
  for (const letter of 'first') await tab.type(letter);
  for (const letter of 'second') {
    disk.land();
    await tab.type(letter);
  }
  disk.isStalled = false;
  await tab.type('!');
  expect(tab.screen).toMatch(/firstsecond!$/);
});

test.each([
  ['an edit that keeps the length', 'echo replicas: 3 > a', 'cat a', 'replicas: 3'],
  ['a new name', 'mv a b', 'cat b', 'replicas: 2'],
])('%s is saved although time stands still', async (_, change, look, expected) => {
  const disk = new Disk();
  let tab = new Tab(disk);
  await tab.call({ call: 'load', start, paused: true });
  for (const command of ['echo replicas: 2 > a', change]) {
    await tab.call({ call: 'keep' });
    await tab.call({ call: 'run', host: 'node1', command });
    const { id } = tab;
    tab.kill();
    tab = new Tab(disk);
    await tab.call({ call: 'open', moment: { kept: [id] } });
  }
  expect((await tab.call({ call: 'run', host: 'node1', command: look })).result.screen).toContain(expected);
});
