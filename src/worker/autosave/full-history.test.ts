// @module-tag slow
/** Commands are stopped before they use up the history, so that saving, Undo and Share go on working. */
import { expect, test } from 'vitest';
import { MAX_INPUTS } from '../../sandbox/simulation/recording.ts';
import { Disk, start, Tab } from '../../testing/fixtures/worker/fake-tab.ts';

const run = async (tab, command) => (await tab.call({ call: 'run', host: 'node1', command, timeout: 3600 })).result;
const share = (tab) => tab.call({ call: 'share', view: 'cluster', privateValues: true });
const notices = (tab) => tab.received.filter(({ type }) => type.startsWith('history-')).map(({ type }) => type);
const lengthOf = async (tab) => JSON.parse((await share(tab)).file).inputs.length;

/** Opens a cluster with a web server, whose history has room for about this many inputs. */
async function withRoomFor(room, disk = new Disk()) {
  const tab = new Tab(disk);
  await tab.call({ call: 'load', start, paused: true });
  await tab.call({ call: 'keep' });
  await run(tab, 'docker run -d --name web -p 80:80 nginx; sleep 1');
  const session = JSON.parse((await share(tab)).file);
  const filler = { kind: 'abandon', at: session.at, after: session.executed };
  session.inputs = session.inputs.concat(Array(MAX_INPUTS - room - session.inputs.length).fill(filler));
  expect(await tab.call({ call: 'open', moment: { file: JSON.stringify(session) } })).toMatchObject({ failure: null });
  tab.pause();
  return tab;
}

test.each([
  'for n in $(seq 3000); do curl -s -o /dev/null localhost; done',
  "trap '' INT; for n in $(seq 3000); do docker exec web true; done",
  'for n in $(seq 3000); do curl -s -o /dev/null localhost; sleep 0.01; done & wait',
  "sh -c 'for n in $(seq 3000); do curl -s -o /dev/null localhost; sleep 0.01; done &'; sleep 60",
  'seq 3000 | xargs -I N curl -s -o /dev/null localhost',
])('`%s` is stopped, and the work goes on', async (loop) => {
  const disk = new Disk();
  const tab = await withRoomFor(2000, disk);
  const { exit, screen } = await run(tab, loop);
  expect(notices(tab)).toEqual(['history-short']);
  expect(exit).toBe(130);
  expect(screen).toContain('Everything so far is kept');
  expect(await run(tab, 'sleep 60; docker config create later /etc/hostname')).toMatchObject({ exit: 0 });
  expect(await lengthOf(tab)).toBeLessThan(MAX_INPUTS - 1400);
  await tab.call({ call: 'kept', ask: 'list' });
  const again = new Tab(disk);
  expect(await again.call({ call: 'open', moment: { copy: tab.id } })).toMatchObject({ replay: { match: 'exact' } });
  expect((await run(again, 'docker config ls --format {{.Name}}')).screen).toBe('later');
});

test('a loop runs to its end while there is room', async () => {
  const tab = await withRoomFor(7000);
  expect(await run(tab, 'for n in $(seq 700); do curl -s -o /dev/null localhost; done')).toMatchObject({ exit: 0 });
  expect(notices(tab)).toEqual([]);
});

test('at the very end, commands and faults are refused until Undo makes room', async () => {
  const tab = await withRoomFor(700);
  await run(tab, 'for n in $(seq 900); do docker config create c$n /etc/hostname; done');
  const length = await lengthOf(tab);
  const refused = await run(tab, 'docker rm -f web');
  expect(refused).toMatchObject({
    exit: 130,
    screen: expect.stringMatching(/^swarmscope: [^$]*time bar[^$]*files”\.$/),
  });
  const fault = { kind: 'power-off', machine: 'node1' };
  expect(JSON.stringify(await tab.call({ call: 'fault', fault }))).toContain('history is full');
  expect((await run(tab, 'echo still > note; cat note')).screen).toBe('still');
  expect(await lengthOf(tab)).toBe(length);
  expect((await tab.call({ call: 'undo' })).action).toMatchObject({ command: expect.stringContaining('seq 900') });
  expect((await run(tab, 'docker rm -f web')).screen).toBe('web');
  expect(notices(tab)).not.toContain('history-full');
});

// Such a loop changes nothing, so Undo does not take it back.
test('an earlier point on the time bar has the room that a loop of curl took', async () => {
  const tab = await withRoomFor(700);
  await run(tab, 'sleep 2');
  const { now } = (await tab.call({ call: 'snapshot' })).snapshot;
  await run(tab, 'while true; do curl -s -o /dev/null localhost; done');
  expect(await run(tab, 'docker rm -f web')).toMatchObject({ exit: 130 });
  await tab.call({ call: 'look', target: { at: now - 1e6 } });
  expect((await run(tab, 'docker rm -f web')).screen).toBe('web');
  expect(await tab.call({ call: 'open', moment: { file: (await share(tab)).file } })).toMatchObject({
    replay: { match: 'exact' },
  });
});
