/** Tests commands that follow one another without a pause. */
import { expect, test } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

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
