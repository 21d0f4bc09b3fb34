import { describe, expect, it } from 'vitest';
import { scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import { createHostFiles, type MemoryFiles } from '../../shell/os/memory-files.ts';
import { WorldDriver } from '../simulation/world-driver.ts';
import { CommandRunner } from './command-runner.ts';

function runnerWithNote(): { runner: CommandRunner; files: MemoryFiles } {
  const start = scenarioOfSize(2, 1);
  const runner = new CommandRunner(new WorldDriver(createCluster(start), { turn: async () => {} }), start.hosts);
  const files = runner.host('node1')!.files as MemoryFiles;
  files.write('/tmp/notes/todo', 'scale\n');
  return { runner, files };
}

describe('the disks for saved work', () => {
  it('are not copied again while they are unchanged', () => {
    const { runner, files } = runnerWithNote();
    const before = runner.changedFiles();
    expect(Object.keys(before)).toEqual(['node1']);
    files.read('/tmp/notes/todo');
    expect(runner.changedFiles().node1).toBe(before.node1);
  });

  it.each<[string, (files: MemoryFiles) => void]>([
    ['an edited file', (files) => files.write('/tmp/notes/todo', 'drain\n')],
    ['a deleted file', (files) => files.remove('/tmp/notes/todo')],
    ['a new directory', (files) => files.makeDirectory('/tmp/more')],
    ['a deleted directory', (files) => files.remove('/opt')],
    ['a new timestamp', (files) => files.setModifiedAt('/tmp/notes', 1)],
    ['another disk', (files) => files.changeDisk(createHostFiles('other', '10.0.0.1', 0))],
  ])('include %s after an earlier save', (_, change) => {
    const { runner, files } = runnerWithNote();
    const before = structuredClone(runner.changedFiles());
    change(files);
    expect(runner.changedFiles()).not.toEqual(before);
    expect(runner.changedFiles()).toEqual({ node1: runner.files().node1 });
  });

  it('include a host that was fresh at the last save', () => {
    const { runner } = runnerWithNote();
    runner.changedFiles();
    runner.host('node2')!.files.write('/tmp/new', '');
    expect(Object.keys(runner.changedFiles())).toEqual(['node1', 'node2']);
  });
});
