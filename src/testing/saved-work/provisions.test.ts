// @module-tag slow
/** Saved work of an imported stack, with everything that the import has put on its hosts. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Call, connect } from './page-calls.ts';

const STACK = `services:
  web:
    image: 127.0.0.1:5000/web
    volumes: [/mnt/nfs/site:/site, ./own:/own, far:/far, block:/block]
    deploy:
      mode: global
      placement: { constraints: [node.labels.web == yes] }
  pinned:
    image: nginx
    logging: { driver: loki }
    deploy:
      placement: { constraints: [node.id == abc, node.hostname == oak] }
volumes:
  far: { driver_opts: { type: nfs, o: addr=10.9.8.7, device: ":/far" } }
  block: { driver: rexray }
`;

const run = async (call: Call, host: string, command: string) =>
  (await call({ call: 'run', host, command })).result.screen.trim();
const inWeb = (command: string) => `docker exec $(docker ps -qf name=web) sh -c '${command}'`;
const LIST = `${inWeb('echo $(ls /site) $(ls /far) $(ls /block)')}; ls /mnt/nfs/site`;

async function written() {
  const call = connect();
  const { plan } = await call({ call: 'read-import', text: STACK });
  await call({ call: 'load', start: plan.start, paused: true });
  await run(call, 'node1', `${plan.command}; sleep 20`);
  const { now: before } = await call({ call: 'moment' });
  await run(call, 'node1', `sleep 1; ${inWeb('touch /far/b /block/c')}; touch /mnt/nfs/site/a`);
  return { call, before };
}

test('a link keeps the nodes and the files of shared storage', async () => {
  const { link } = await (await written()).call({ call: 'share', view: 'overview', privateValues: true });
  const call = connect();
  const { failure, replay } = await call({ call: 'open', moment: { link } });
  expect([failure, replay?.match]).toEqual([null, 'exact']);
  expect(await run(call, 'node2', LIST)).toBe('a b c\na');
  expect(await run(call, 'node1', 'docker service ls --format {{.Replicas}}')).toBe('1/1\n5/5');
  expect(await run(call, 'oak', 'docker info -f {{.Swarm.NodeID}}; ls -d own')).toBe('abc\nown');
});

test('a rewind takes back what was written to shared storage', async () => {
  const { call, before } = await written();
  expect(await run(call, 'node2', LIST)).toBe('a b c\na');
  await call({ call: 'look', target: { at: before } });
  for (const host of ['node1', 'node2']) expect(await run(call, host, LIST)).toBe('');
});

test('a saved link keeps the files of a shared external volume', async () => {
  const link = readFileSync(new URL('../testdata/saved-v2/shared-volume.link.txt', import.meta.url), 'utf8').trim();
  const call = connect();
  expect((await call({ call: 'open', moment: { link } })).failure).toBeNull();
  for (const host of ['node1', 'node2']) expect(await run(call, host, inWeb('ls /files'))).toBe('a');
});
