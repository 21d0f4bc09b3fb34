/**
 * Checks the contents of links, files and autosaves, and that nothing is lost when a cluster cannot be opened or saved.
 */

import { describe, expect, test, vi } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { SessionSource } from '../../protocol/worker-messages.ts';
import { SessionRecording } from '../../sandbox/simulation/recording.ts';
import { Disk, start, Tab } from '../../testing/fixtures/worker/fake-tab.ts';

const note = { host: 'node1', path: '/home/docker/note', text: 'remember\n' };

async function run(tab: Tab, command: string, host = 'node1'): Promise<string> {
  return (await tab.call({ call: 'run', host, command })).result.screen;
}

async function begin(disk: Disk, ...commands: string[]): Promise<Tab> {
  const tab = new Tab(disk);
  await tab.call({ call: 'load', start, paused: true });
  await tab.call({ call: 'keep' });
  for (const command of commands) await run(tab, command);
  return tab;
}

async function reopen(disk: Disk, session: SessionSource) {
  const tab = new Tab(disk);
  return { tab, opened: await tab.call({ call: 'open', moment: session, otherwise: start }) };
}

const share = (tab: Tab) => tab.call({ call: 'share', view: 'cluster', privateValues: true });

describe("the shell's files", () => {
  test.each(['link', 'file', 'autosave', 'copy', 'download'] as const)('come back from a %s', async (way) => {
    const disk = new Disk();
    const first = await begin(disk, 'echo remember > note');
    const { link, file } = await share(first);
    const id = first.id!;
    const { text } = await first.call({ call: 'kept', ask: { text: id } });
    const sources = { link: { link }, file: { file }, autosave: { kept: [id] }, copy: { copy: id } };
    const { tab } = await reopen(disk, way === 'download' ? { file: text! } : sources[way]);
    expect(JSON.parse((await share(tab)).file).files).toEqual(JSON.parse(file).files);
    expect(await run(tab, 'cat note')).toBe('remember');
  });

  test('include a deleted example, in a scenario that deploys one', async () => {
    const tab = new Tab(new Disk());
    await tab.call({ call: 'load', start: scenarioNamed('drupal')!, paused: true });
    await run(tab, 'rm -r examples/blog');
    const { tab: other } = await reopen(new Disk(), { link: (await share(tab)).link });
    expect(await run(other, "echo examples/* $(docker service ls --format '{{.Name}}')")).toBe(
      'examples/drupal examples/microservices examples/voting-app drupal psql',
    );
  });

  test('take no room while they are as the scenario made them', async () => {
    const tab = new Tab(new Disk());
    await tab.call({ call: 'load', start: { ...start, files: { 'stack.yml': 'services: {}' } }, paused: true });
    await run(tab, 'cat stack.yml');
    expect(JSON.parse((await share(tab)).file).files).toBeUndefined();
    await run(tab, 'rm stack.yml');
    const { tab: other } = await reopen(new Disk(), { link: (await share(tab)).link });
    expect(await run(other, 'ls')).toBe('examples');
  });

  test('of a host that the cluster does not have are saved again, and a damaged entry costs no other', async () => {
    const saved = JSON.parse((await share(await begin(new Disk(), 'echo remember > note'))).file);
    const gone = structuredClone(saved.files.node1);
    saved.files.node1.files['/damaged'] = 5;
    const { tab } = await reopen(new Disk(), { file: JSON.stringify({ ...saved, files: { ...saved.files, gone } }) });
    expect(await run(tab, 'cat note')).toBe('remember');
    expect(JSON.parse((await share(tab)).file).files.gone).toEqual(gone);
  });

  test('are offered when a session file is damaged', async () => {
    const saved = JSON.parse((await share(await begin(new Disk(), 'echo remember > note'))).file);
    const { opened } = await reopen(new Disk(), { file: JSON.stringify({ ...saved, inputs: [{ kind: 'nonsense' }] }) });
    expect(opened).toMatchObject({ failure: expect.stringMatching(/./), rescued: [note] });
  });
});

describe('branches', () => {
  test.each(['link', 'file', 'autosave'] as const)(
    'come back from a %s with their bookmarks and hosts',
    async (way) => {
      const disk = new Disk();
      const first = await begin(disk, 'docker config create both /etc/hostname');
      const fork = (await share(first)).at;
      await first.call({ call: 'advance', seconds: 1 });
      await run(first, 'docker-machine create extra; docker config create one /etc/hostname');
      await run(first, 'echo remember > note', 'extra');
      await first.call({ call: 'look', target: { at: fork + 500_000 } });
      await run(first, 'docker config create two /etc/hostname');
      const marks = [
        { at: fork + 900_000, name: 'On the first', branch: 1 },
        { at: fork, name: 'On the second', branch: 2 },
      ];
      first.saveView({ marks });
      await run(first, 'docker node ls');
      const { link, file } = await first.call({ call: 'share', view: 'cluster', marks, privateValues: true });

      const { tab, opened } = await reopen(
        disk,
        { link: { link }, file: { file }, autosave: { kept: [first.id!] } }[way],
      );
      expect(opened.replay?.match).toBe('exact');
      expect(opened.kept?.is === 'here' ? opened.kept.view.marks : opened.marks).toEqual(marks);
      const configs = 'docker config ls --format "{{.Name}}"';
      tab.pause();
      expect(await run(tab, configs)).toBe('both\ntwo');
      await tab.call({ call: 'branch', id: 1 });
      expect(await run(tab, configs)).toBe('both\none');
      expect(await run(tab, 'cat note', 'extra')).toBe('remember');
    },
  );
});

describe('an autosaved cluster', () => {
  test('whose events differ but whose outcome is the same continues in place', async () => {
    const disk = new Disk();
    const id = (await begin(disk, 'docker config create c /etc/hostname')).id!;
    disk.heads.get(id)!.hash = 'another engine';
    const { tab, opened } = await reopen(disk, { kept: [id] });
    expect(opened.replay).toEqual({ match: 'same', differences: [] });
    await run(tab, 'docker config create d /etc/hostname');
    expect([...disk.heads.keys()]).toEqual([id]);
    const again = await reopen(disk, { kept: [id] });
    expect(again.opened.replay?.match).toBe('exact');
    expect(await run(again.tab, 'docker config ls --format "{{.Name}}"')).toBe('c\nd');
  });

  test('with another outcome opens with its files, and the original stays as it is', async () => {
    const disk = new Disk();
    const id = (await begin(disk, 'echo remember > note', 'docker config create c note')).id!;
    const head = disk.heads.get(id)!;
    head.hash = 'another engine';
    head.outcome!.summary.leader = 'node2';
    const original = structuredClone(head);
    const { tab, opened } = await reopen(disk, { kept: [id] });
    expect(opened.replay?.differences).toEqual([{ code: 'leader', saved: 'node2', now: 'node1' }]);
    expect(await run(tab, 'cat note')).toBe('remember');
    expect(disk.heads.get(id)).toEqual(original);
    expect((await reopen(disk, { kept: [tab.id!] })).opened.replay?.match).toBe('exact');
  });

  test('that is damaged stays in the store, and its files are offered', async () => {
    const disk = new Disk();
    const id = (await begin(disk, 'echo remember > note', 'docker config create c note')).id!;
    for (const batch of disk.batches.values()) batch.inputs = batch.inputs.map(() => ({ kind: 'nonsense' }) as never);
    const { tab, opened } = await reopen(disk, { kept: [id] });
    expect(opened).toMatchObject({ kept: { is: 'aside', id }, rescued: [note] });
    await run(tab, 'docker ps');
    expect((await tab.call({ call: 'kept', ask: 'list' })).list).toContainEqual(
      expect.objectContaining({ id, aside: expect.any(String) }),
    );
  });

  test('that an earlier release set aside is tried again', async () => {
    const disk = new Disk();
    const id = (await begin(disk, 'docker config create c /etc/hostname')).id!;
    disk.heads.get(id)!.aside = 'This session was made with another version of Swarmscope.';
    const { tab, opened } = await reopen(disk, { kept: [id] });
    expect(opened.kept).toMatchObject({ is: 'here' });
    expect(await run(tab, 'docker config ls --format "{{.Name}}"')).toBe('c');
    expect(disk.heads.get(id)!.aside).toBeUndefined();
  });

  test('is dropped only if nothing was done in it, and twelve such are newer', async () => {
    const disk = new Disk();
    const tab = await begin(disk, 'echo remember > note');
    const withWork = [tab.id];
    for (let round = 0; round < 15; round++) {
      await tab.call({ call: 'load', start, paused: true });
      await tab.call({ call: 'load', start, paused: true });
      await run(tab, 'docker config create c /etc/hostname');
      withWork.push(tab.id);
    }
    expect([...disk.heads.keys()]).toEqual(expect.arrayContaining(withWork));
    expect(disk.heads.size).toBe(withWork.length + 12);
    expect((await tab.call({ call: 'kept', ask: 'list' })).list).toHaveLength(withWork.length);
  });

  test('still gets its files saved when its recording is full', async () => {
    const disk = new Disk();
    const tab = await begin(disk, 'docker config create c /etc/hostname');
    const complete = vi.spyOn(SessionRecording.prototype, 'complete', 'get').mockReturnValue(false);
    await run(tab, 'echo remember > note');
    complete.mockRestore();
    expect(tab.received.filter(({ type }) => type === 'history-full')).toHaveLength(1);
    const again = await reopen(disk, { kept: [tab.id!] });
    expect(await run(again.tab, 'docker config ls --format "{{.Name}}"; cat note')).toBe('c\nremember');
  });

  test('says once that the storage is full, and is saved when there is room again', async () => {
    const disk = new Disk();
    const tab = await begin(disk, 'docker ps');
    disk.isFull = true;
    await run(tab, 'docker config create first /etc/hostname');
    await run(tab, 'docker config create second /etc/hostname');
    expect(tab.received.filter(({ type }) => type === 'kept-failed')).toEqual([
      { type: 'kept-failed', why: 'QuotaExceededError', isFull: true },
    ]);
    disk.isFull = false;
    await tab.call({ call: 'kept', ask: { drop: 'another' } });
    expect(tab.received.findLast(({ type }) => type.startsWith('kept'))).toMatchObject({ type: 'kept' });
    const again = await reopen(disk, { kept: [tab.id!] });
    expect(await run(again.tab, 'docker config ls --format "{{.Name}}"')).toBe('first\nsecond');
  });
});
