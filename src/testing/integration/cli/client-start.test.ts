/** Tests commands that follow one another without a pause. */
import { expect, test } from 'vitest';
import type { Micros } from '../../../protocol/events.ts';
import { swarmOf, type User } from '../../fixtures/cli-user.ts';

const CREATE = 'docker service create -d --name s_a -p 81:80 nginx';

test.each([
  [CREATE, 'docker service scale -d s_a=2', /scaled to 2$/],
  [CREATE, 'docker service update -d --image nginx:1.26 s_a', /s_a$/],
  [CREATE, 'docker -H node3:2376 service scale -d s_a=2', /scaled to 2$/],
  [CREATE, 'docker service ps s_a', /s_a\.1/],
  ['docker stack deploy -c s.yml s', 'docker service scale -d s_a=2', /scaled to 2$/],
  ['docker network create -d overlay n', 'docker network inspect n', /10\.0\.1\.0\/24/],
])('%s && %s', async (first, second, screen) => {
  for (const seed of [1, 2, 3]) {
    const user = swarmOf(3, 0, 0, seed);
    const host = `node${seed}`;
    user.file(host, 's.yml', 'services:\n  a:\n    image: nginx\n    ports: ["81:80"]\n');
    expect(await user.ok(host, `${first} && ${second}`)).toMatch(screen);
  }
});

test('two clients that update a service at once still conflict', async () => {
  const user = swarmOf(3, 0);
  await user.ok('node1', CREATE);
  const { screen } = await user.run('node1', 'docker service scale -d s_a=2 & docker service scale -d s_a=3; wait');
  expect(screen.match(/update out of sequence/g)).toHaveLength(1);
});

test('demoting a dead manager conflicts with the leader marking it Down, but not before or after', async () => {
  const withDeadManager = async (): Promise<User> => {
    const user = swarmOf(3, 0);
    await user.wait(10);
    user.powerOff('node3');
    return user;
  };
  const watched = await withDeadManager();
  await watched.wait(30);
  const down = watched.world.takeEvents().findLast(({ kind }) => kind === 'node.state')!;
  const demoteAt = async (offset: Micros): Promise<string> => {
    const user = await withDeadManager();
    await user.wait((down.at + offset - user.world.now) / 1e6);
    return (await user.run('node1', 'docker node demote node3')).screen;
  };
  expect(await demoteAt(-1000)).toContain('update out of sequence');
  for (const offset of [-1e6, 1000]) expect(await demoteAt(offset)).toContain('demoted');
});
