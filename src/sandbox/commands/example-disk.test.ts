import { describe, expect, it } from 'vitest';
import { createHostFiles, MemoryFiles } from '../../shell/os/memory-files.ts';
import { readSavedFiles } from '../saved/read-saved-files.ts';
import { withExamples, withoutExamples } from './example-disk.ts';

const EXAMPLES = '/home/docker/examples';

const bareDisk = () => createHostFiles('node1', '192.168.99.101', 0);
const freshFiles = () => new MemoryFiles(withExamples(bareDisk(), 0), () => 0);

function savedAndOpened({ data }: MemoryFiles): MemoryFiles {
  const saved = JSON.parse(JSON.stringify({ node1: withoutExamples(data) }));
  return new MemoryFiles(withExamples(readSavedFiles(saved).node1!, 0), () => 0);
}

describe('example projects on a disk', () => {
  it('add nothing to saved work while they are unchanged', () => {
    expect(freshFiles().list(EXAMPLES)).toEqual(['blog', 'drupal', 'microservices', 'voting-app']);
    expect(withoutExamples(freshFiles().data)).toEqual(bareDisk());
  });

  it.each<[string, (files: MemoryFiles) => void]>([
    ['an edited file', (files) => files.write(`${EXAMPLES}/blog/compose.yaml`, 'services: {}\n')],
    ['a new file', (files) => files.write(`${EXAMPLES}/blog/notes/todo`, 'scale\n')],
    ['a deleted file', (files) => files.remove(`${EXAMPLES}/blog/server.js`)],
    ['a deleted project', (files) => files.remove(`${EXAMPLES}/drupal`)],
    ['a file in place of the directory', (files) => files.remove(EXAMPLES) && files.write(EXAMPLES, 'mine\n')],
  ])('keep %s when saved and opened', (_, change) => {
    const files = freshFiles();
    change(files);
    expect(savedAndOpened(files).data).toEqual(files.data);
  });
});
