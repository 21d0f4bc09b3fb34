// @module-tag slow
/** Saved work that depends on a host's files. */
import { expect, test } from 'vitest';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { connect } from './page-calls.ts';

const CREATE = 'docker service create -q --name s --mount type=bind,src=/srv/books,dst=/b nginx';

async function savedAfter(...commands: string[]) {
  const call = connect();
  await call({ call: 'load', start: 'blank', paused: true });
  for (const command of ['docker swarm init', 'mkdir /srv/books', CREATE, ...commands])
    expect(await call({ call: 'run', host: 'node1', command })).toMatchObject({ result: { exit: 0 } });
  return decodeLink((await call({ call: 'share', view: 'overview', privateValues: true })).link);
}

async function open(saved: unknown) {
  const call = connect();
  const { failure, replay } = await call({ call: 'open', moment: { file: JSON.stringify(saved) } });
  expect(failure).toBeNull();
  const screenOf = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  return { replay, screenOf };
}

test('a bind mount and a restored backup replay exactly', async () => {
  const { replay, screenOf } = await open(
    await savedAfter(
      'cp -r /var/lib/docker/swarm /tmp/kept && docker service rm s && systemctl stop docker',
      'rm -r /var/lib/docker/swarm && cp -r /tmp/kept /var/lib/docker/swarm && systemctl start docker && sleep 30',
    ),
  );
  expect(replay?.match).toBe('exact');
  expect(await screenOf('docker service ls')).toContain('1/1');
});

test('an export and the files of volumes replay exactly', async () => {
  const { replay, screenOf } = await open(
    await savedAfter(
      "exportfs -o rw '*:/srv/books' && docker volume create -o type=nfs -o o=addr=node1 -o device=:/srv/books far",
      'docker volume create near && cd /var/lib/docker/volumes/near/_data && echo atlas > a && touch b && rm b',
      'docker run --rm -v near:/near -v far:/far alpine cp /near/a /far/a',
    ),
  );
  expect(replay?.match).toBe('exact');
  expect(await screenOf('docker run --rm -v far:/far alpine cat /far/a')).toContain('atlas');
});

test('work of format 1, which has no files, keeps the tasks that use a bind mount', async () => {
  const { files: _files, outcome: _outcome, ...saved } = await savedAfter();
  const { screenOf } = await open({
    ...saved,
    swarmscope: 1,
    inputs: saved.inputs.filter(({ kind }) => kind !== 'files'),
  });
  expect(await screenOf('docker service ls')).toContain('1/1');
  expect(await screenOf('docker service scale -d s=3; sleep 10; docker service ls')).toContain('3/3');
});
