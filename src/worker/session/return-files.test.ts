import { expect, test } from 'vitest';
import { connect } from '../../testing/saved-work/page-calls.ts';

const call = connect();
const load = (start = '1+0') => call({ call: 'load', start, paused: true });
const run = async (command: string, host = 'node1') => (await call({ call: 'run', host, command })).result.screen;

test.each([
  ['a new file', 'mkdir a; echo mine > a/f', 'true', 'a/f'],
  ['a temporary file', 'echo mine > /tmp/f', 'true', '/tmp/f'],
  ['a file that the lesson has too', 'echo mine > f', 'echo given > f', 'my-files/f'],
  ['a second version', 'echo mine > f', 'mkdir my-files; touch f my-files/f', 'my-files/f.2'],
  ['a file whose name a folder has', 'echo mine > f', 'mkdir f', 'my-files/f'],
  ['a file whose folder is a file', 'mkdir a; echo mine > a/f', 'touch a my-files', 'my-files.2/a/f'],
  ['a setting of the host', 'echo mine | sudo tee /etc/docker/daemon.json', 'true', 'my-files/etc/docker/daemon.json'],
  ['a setting of the client', 'mkdir .docker; echo mine > .docker/config.json', 'true', 'my-files/.docker/config.json'],
])('%s comes back, and only once', async (_name, before, after, path) => {
  await load();
  await run(before);
  const { files } = await call({ call: 'list-files' });
  await load();
  await run(after);
  const { moved } = await call({ call: 'return-files', files: [...files, ...files], inPlace: true });
  expect(await run(`cat ${path}`)).toBe('mine');
  expect(moved).toEqual(path.startsWith('my-files') ? [`node1:~/${path}`] : []);
});

test('the files of a host that is gone go to the first one', async () => {
  await load('1+1');
  await run('echo mine > f', 'node2');
  const { files } = await call({ call: 'list-files' });
  await load();
  await call({ call: 'return-files', files, inPlace: true });
  expect(await run('cat my-files/node2/f')).toBe('mine');
});
