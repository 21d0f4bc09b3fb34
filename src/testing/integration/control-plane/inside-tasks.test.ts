/** Tests commands that run inside a task's container: their environment, and the daemon's events for them. */
import { expect, test } from 'vitest';
import { swarmOf, type User } from '../../fixtures/cli-user.ts';

const TASK = '$(docker ps -q)';

async function withTask(flags = ''): Promise<User> {
  const user = swarmOf(1, 0);
  await user.ok('node1', `docker service create -q --name web ${flags} nginx`);
  return user;
}

test('an exec emits three events', async () => {
  const user = await withTask();
  await user.refused('node1', `docker exec ${TASK} sh -c 'exit 3'`);
  await user.wait(2);
  const format = `'{{.Action}}|{{index .Actor.Attributes "exitCode"}}'`;
  expect(await user.ok('node1', `docker events --since 1m --until 0s --format ${format} | grep ^exec`)).toBe(
    'exec_create: sh -c exit 3|\nexec_start: sh -c exit 3|\nexec_die|3',
  );
});

test('health checks resume after a pause', async () => {
  const user = await withTask("--health-cmd 'test ! -e /ill' --health-interval 1s");
  await user.ok('node1', `docker pause ${TASK}`);
  expect(await user.refused('node1', `docker exec ${TASK} true`)).toContain(
    'is paused, unpause the container before exec',
  );
  await user.wait(5);
  await user.ok('node1', `docker unpause ${TASK}`);
  await user.wait(3);
  await user.ok('node1', `docker exec ${TASK} touch /ill`);
  await user.until('node1', 'docker service ps web', /Shutdown/);
});

test('the later of two variables with one name wins, and additional groups are listed', async () => {
  const user = await withTask('-e A=1 -e HOME=/h --group 50');
  expect(await user.ok('node1', `docker exec -e A=2 ${TASK} sh -c 'echo $A; env | grep HOME; id'`)).toBe(
    '2\nHOME=/h\nuid=0(root) gid=0(root) groups=0(root),50',
  );
});

test.each(['constructor', 'toString', '__proto__'])('%s is neither a command nor a variable', async (word) => {
  const user = await withTask();
  expect(await user.refused('node1', `docker exec ${TASK} ${word}`)).toContain('not found');
  expect(await user.refused('node1', `docker exec ${TASK} sh -c ${word}`)).toContain('not found');
  expect(await user.refused('node1', `docker run alpine ${word}`)).toContain('not found');
  expect(await user.ok('node1', `docker exec ${TASK} sh -c 'echo "<$${word}>"'`)).toBe('<>');
  expect(await user.ok('node1', `docker exec ${TASK} sh -c 'echo a > ${word}; cat ${word}'`)).toBe('a');
});
