import { expect, test } from 'vitest';
import { preparationFor } from '../../course/sheets/running/preparations.ts';
import { platform } from '../../testing/fixtures/lesson-player.ts';
import { SheetPlayer } from './sheet-player.ts';

const SWARM = { start: 'swarm', hosts: ['boss', 'left', 'right'] } as const;
const blocks = (texts: string[]): string => texts.map((text) => `~~~\n${text}\n~~~\n`).join('');

/** Plays the blocks, of which the last fails. Then it carries out what is offered, and plays `after`. */
async function prepare(texts: string[], after = texts.at(-1)!) {
  const corrections = Object.fromEntries(
    [...texts, after].map((text, index) => [`${index + 1}.1`, { host: /^(\w+)\$ /.exec(text)?.[1] ?? 'boss' }]),
  );
  const player = new SheetPlayer(
    { source: blocks([...texts, after]), setup: SWARM, corrections, values: {} },
    platform,
  );
  const { sheet, sandbox } = player;
  let [label, last]: (string | undefined)[] = [];
  for await (const { part, outcome, reason, lack } of player.play()) {
    last = outcome === 'works' ? outcome : reason;
    if (part !== `${texts.length}.1`) continue;
    expect(outcome).toBe('fails');
    const { text: command, host } = sheet.parts.find(({ id }) => id === part)!;
    const preparation = lack && preparationFor(lack, { sheet, command, host, snapshot: sandbox.world.snapshot() });
    label = preparation?.label;
    for (const step of preparation?.steps ?? [])
      expect(await sandbox.runner.run(step.host, step.command, 200, 300)).toMatchObject({ exit: 0 });
  }
  return { label, last };
}

const LEAVE = 'docker swarm leave --force';
const RUN = 'docker run -d --name one -p 80:80 nginx';
const SERVICE = 'docker service create --name web -p 80:80 nginx';
const BIND = '--mount type=bind,src=/mnt/data,dst=/data';

test.each([
  ['Remove the service web first', [SERVICE, SERVICE]],
  ['Remove the service web first', [SERVICE, RUN]],
  ['Remove the container one first', [RUN, RUN]],
  ['Remove the container on port 80 first', ['docker run -d -p 80:80 nginx', RUN]],
  ['Create a swarm on boss first', [LEAVE, SERVICE]],
  ['Create a swarm on left first', [LEAVE, 'left$ docker node ls']],
  ['Let left leave its swarm first', ['left$ docker swarm join --token <token> <ip>:2377']],
  ['Join left to the swarm first', [`left$ ${LEAVE}`, 'docker node rm -f left', 'docker node promote left']],
  ['Add the node extra first', ['docker node update --availability drain "extra"']],
  ['Let left leave its swarm first', ['docker node rm left']],
  ['Demote left first', ['docker node promote left', 'docker node rm --force left']],
  ['Create the network back first', ['docker service create --network back nginx']],
  ['Create /mnt/data on all nodes', [`docker run -d ${BIND} nginx`]],
  ['Log in as bob first', ['docker pull nginx; docker tag nginx bob/site:1', 'docker push bob/site:1']],
])('"%s" lets the last of %j work', async (label, texts) => {
  expect(await prepare(texts)).toEqual({ label, last: 'works' });
});

test('a service starts once its directory is on all nodes', async () => {
  expect(
    await prepare(
      [`docker service create -d --name a --mode global ${BIND} nginx`],
      'sleep 20; docker service ls | grep 3/3',
    ),
  ).toEqual({ label: 'Create /mnt/data on all nodes', last: 'works' });
});

test.each([
  ['the only manager of other nodes', 'docker swarm init'],
  ['a worker, while there is a manager', 'left$ docker node ls'],
  ['a network that is to be removed', 'docker network rm back'],
  ["an author's node id", 'docker node inspect "abcdefghijklmnop"'],
  ['a mounted file', 'docker run -d --mount type=bind,src=/mnt/a.conf,dst=/a nginx'],
])('nothing is offered for %s', async (_, text) => {
  expect((await prepare([text])).label).toBeUndefined();
});
