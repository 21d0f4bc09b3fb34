// @module-tag slow
/** The workspace renames and deletes files, and that outlasts saving and sharing. */
import { expect, test } from 'vitest';
import { open, share } from '../../fixtures/leaks.ts';
import { projectUser } from './project-user.ts';

const place = { host: 'node1', folder: '/home/docker/notes' };

async function starter() {
  const user = await projectUser('my-app', '/notes', { 'src/a.js': 'a' });
  const move = (file: string, to: string | null) => user.call({ call: 'move-file', ...place, file, to });
  const files = async () => (await user.call({ call: 'folder', ...place })).files;
  return { ...user, move, files };
}

test('a refused change leaves every file as it was', async () => {
  const { call, move, files } = await starter();
  const before = await files();
  for (const [file, to, why] of [
    ['app.js', 'stack.yml', 'File exists'],
    ['app.js', './src/../src/a.js', 'File exists'],
    ['app.js', 'src', 'Is a directory'],
    ['app.js', 'app.js/b.js', 'Not a directory'],
    ['app.js', '../app.js', 'is outside'],
    ['gone.js', 'b.js', 'does not exist'],
    ['src', null, 'does not exist'],
  ])
    expect((await move(file, to)).failure).toContain(why);
  const empty = { host: 'node1', path: `${place.folder}/app.js`, text: '', isNew: true };
  expect((await call({ call: 'write-file', ...empty })).failure).toContain('exists already');
  await call({ call: 'fault', fault: { kind: 'power-off', machine: 'node1' } });
  expect((await move('app.js', null)).failure).toContain('powered off');
  expect(await files()).toEqual(before);
});

test('a shared file has the new names, and records commands that repeat the changes', async () => {
  const { call, move, files } = await starter();
  expect(await move('app.js', "it's new/")).toMatchObject({ failure: null, name: "it's new/app.js" });
  await move('Dockerfile', null);
  const after = await files();
  expect(Object.keys(after).sort()).toEqual(["it's new/app.js", 'package.json', 'src/a.js', 'stack.yml']);

  const { file } = await call({ ...share, privateValues: true });
  const { port } = await open();
  await port.call({ call: 'open', moment: { file } });
  expect((await port.call({ call: 'folder', ...place })).files).toEqual(after);

  const again = await starter();
  for (const { note } of JSON.parse(file).inputs) if (note?.is === 'typed') await again.run(note.command);
  expect(await again.files()).toEqual(after);
});
