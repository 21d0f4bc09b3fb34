// @module-tag slow
/** Saved work with packages from a project's `node_modules`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openLocalSession } from '../../node/library/local-session.ts';
import { readSessionFile } from '../../sandbox/saved/session-file.ts';
import { createScripting } from '../../scripting/scripting.ts';
import { greeterProject } from '../conformance/node/with-packages.ts';
import { share } from '../fixtures/leaks.ts';
import { connect } from './page-calls.ts';

const SAMPLE = readFileSync(new URL('../testdata/saved-packages/greeter.json', import.meta.url), 'utf8');

async function opened(file: string) {
  const call = connect();
  const { failure, replay } = await call({ call: 'open', moment: { file } });
  expect(failure).toBeNull();
  return {
    replay,
    run: async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen,
  };
}

test('the sample opens, and its package answers', async () => {
  const { replay, run } = await opened(SAMPLE);
  expect([replay.differences, await run('curl -s node1')]).toEqual([[], 'Good morning']);
});

test('a file whose packages would unpack to more than the limit is refused', () => {
  expect(() => readSessionFile(SAMPLE.replace(/"bytes":\d+/, '"bytes":1e9'))).toThrow('incomplete');
});

test('Share lists the packages as one row, and they leave unchanged or not at all', async () => {
  const start = await greeterProject();
  const port = await openLocalSession(start);
  await createScripting(port).run('node1', 'docker build -t app . && docker run -d --name app -e WORD=morning app');
  const { contents } = await port.call({ ...share, call: 'list-texts' });
  expect(contents.filter(({ kind }) => kind === 'packages')).toMatchObject([
    { text: 'greeter@1.2.3', beginsTicked: true },
  ]);
  const fileWith = async (...kinds: string[]) => {
    const privateValues = contents.flatMap(({ kind, id }) => (kinds.includes(kind) ? id : []));
    return (await port.call({ ...share, privateValues })).file;
  };
  expect(JSON.parse(await fileWith('file', 'packages')).start.provisions).toEqual(start.provisions);
  const without = await fileWith('file');
  expect(JSON.parse(without).start.provisions).toEqual({});
  const { replay, run } = await opened(without);
  expect(replay.omitted).toContainEqual({ kind: 'packages', name: '' });
  expect(await run('sleep 2; docker logs app')).toContain('greeter is not built in');
});

test("a package of the user's own is shown whole, and begins unticked", async () => {
  const port = await openLocalSession(await greeterProject({ private: true }));
  const { contents } = await port.call({ ...share, call: 'list-texts' });
  expect(contents.at(-1)).toMatchObject({ beginsTicked: false, text: expect.stringContaining("'Good morning'") });
});
