import { beforeEach, expect, test, vi } from 'vitest';
import type { SavedFile } from '../../../protocol/autosave.ts';
import { readFiles, writeFiles } from '../store/stored-files.ts';
import { backUpFiles, closeFileBackup, openFileBackup, restoreFiles } from './learner-files.ts';

const owner = { lesson: 'one', student: 's1' };
const file = (path: string, text: string): SavedFile => ({ host: 'node1', path, text });
let disk: SavedFile[];
let isFull: boolean;

vi.mock('../../state/worker-client.ts', () => ({
  isLoadingCluster: () => false,
  onSession: () => {},
  async call({ files = disk }: { files?: SavedFile[] }) {
    disk = files;
    return { files, moved: [] };
  },
}));

beforeEach(async () => {
  let stored = '';
  vi.stubGlobal('localStorage', {
    getItem: () => stored,
    setItem(_key: string, text: string) {
      if (isFull) throw new Error('full');
      stored = text;
    },
  });
  [disk, isFull] = [[file('mine', 'old'), file('spare', '')], false];
  closeFileBackup();
  openFileBackup(owner, 0, 'restored');
  await restoreFiles();
  await backUpFiles();
  return () => vi.unstubAllGlobals();
});

test('a tab stores only its own changes, and continues with those of another', async () => {
  const others = [file('mine', 'new'), file('second', '')];
  writeFiles({ ...owner, step: 1, files: [...others, file('spare', '')] });
  disk = [file('mine', 'old'), file('note', '')];
  await backUpFiles();
  expect(readFiles(owner)).toMatchObject({ step: 1, files: [file('note', ''), ...others] });
  openFileBackup(owner, 1, 'restored');
  await restoreFiles();
  expect(disk).toEqual([file('note', ''), ...others]);
});

test('a change that the storage refused is stored with the next', async () => {
  for (const name of ['refused', 'next']) {
    isFull = name === 'refused';
    disk = [file(name, ''), ...disk];
    await backUpFiles();
  }
  expect(readFiles(owner)?.files).toEqual(disk);
});
