import { expect, test, vi } from 'vitest';
import { editedFile } from './checklist.ts';
import { refreshFiles, useWorkspace } from './workspace.ts';

vi.mock(import('./worker-client.ts'), async (original) => ({
  ...(await original()),
  call: async () => ({ files: { 'stack.yml': 'a', 'main.js': 'b' }, stamp: '' }),
}));

test('a renamed or deleted file counts as an edit, and one that the editor never listed does not', async () => {
  const project = { 'stack.yml': 'a', 'app.js': 'b', 'node_modules/x.js': 'c' };
  const edited = () => editedFile({ checklist: { host: 'node1', project } }, useWorkspace.getState());
  useWorkspace.setState({ host: 'node1', folder: '/home/docker', files: { 'stack.yml': 'a', 'app.js': 'b' } });
  expect(edited()).toBeUndefined();
  await refreshFiles();
  expect(edited()).toBe('app.js');
});
