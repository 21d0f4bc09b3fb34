import { expect, test, vi } from 'vitest';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { useDialog } from '../../state/dialog.ts';
import { useOpenDialog } from '../new-cluster/open-state.ts';
import { openFiles } from './open-input.ts';

/** Resolves to the refusal or the question that the dialog shows. */
async function answerTo(chosen: ChosenFile[]): Promise<string> {
  openFiles(chosen);
  await vi.waitUntil(() => useOpenDialog.getState().progressText === '', { interval: 5, timeout: 20_000 });
  return useDialog.getState().failure || (useOpenDialog.getState().question?.text ?? '');
}

const pages = (count: number, command: string): ChosenFile[] =>
  Array.from({ length: count }, (_, index) => ({
    path: `lab/${index}.md`,
    file: new Blob([`# Page\n\n\`\`\`\n${command}\n\`\`\`\n`]),
  }));

test.each(['docker ps', 'docker run nginx'])(
  'a folder of too many pages with `%s` names the limit',
  async (command) => {
    expect(await answerTo(pages(101, command))).toMatch(
      /^This folder has 101 pages, but a tutorial can have at most 100/,
    );
  },
);

test('a folder of 100 pages is within the limit', async () => {
  expect(await answerTo(pages(100, 'docker swarm init'))).toBe('What do you want to open?');
});

/** A file that states a size without taking the memory. */
class LargeFile extends Blob {
  isReadWhole = false;

  constructor(start: string, size: number) {
    super([start]);
    Object.defineProperty(this, 'size', { value: size });
  }

  override arrayBuffer(): Promise<ArrayBuffer> {
    this.isReadWhole = true;
    return super.arrayBuffer();
  }
}

test.each([
  ['film.mp4', '\0\0', 90e6, 'film.mp4 is larger than 20 MB'],
  ['server.log', 'GET /', 21e6, 'server.log is larger than 20 MB'],
  ['work.json', '{"swarmscope":2,', 101e6, 'work.json is larger than 100 MB'],
  ['class.zip', 'PK', 301e6, 'class.zip is larger than'],
])('%s is refused by its size before it is read', async (path, start, size, refusal) => {
  const file = new LargeFile(start, size);
  expect(await answerTo([{ path, file }])).toContain(refusal);
  expect(file.isReadWhole).toBe(false);
});

test.each([
  ['zip', 200e6, 1],
  ['png', 500e3, 200],
])('of a folder with many %s files, only a limited amount is read', async (extension, size, most) => {
  const files = Array.from({ length: 300 }, () => new LargeFile('\0', size));
  await answerTo(files.map((file, index) => ({ path: `all/${index}.${extension}`, file })));
  expect(files.filter(({ isReadWhole }) => isReadWhole)).toHaveLength(most);
});

test.each(['.env', 'compose.yml'])('a folder with %s in Windows-1252 names the encoding', async (name) => {
  const files = { 'logo.txt': 'a', [name]: Buffer.from('# größe', 'latin1') };
  const chosen = Object.entries(files).map(([path, content]) => ({ path, file: new Blob([content]) }));
  expect(await answerTo(chosen)).toMatch(new RegExp(`${name}.*encoding`));
});
