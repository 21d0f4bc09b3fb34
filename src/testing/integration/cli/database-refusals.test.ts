// @module-tag slow
/** Database servers refuse what the real ones refuse. A recorded past keeps its outcome. */
import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { projectUser } from '../project/project-user.ts';

const MYSQL = '-e MYSQL_ROOT_PASSWORD=pw';
const NFS = 'volume-opt=type=nfs,volume-opt=device=:/srv/db,volume-opt=o=addr=192.168.99.50';

describe.for([false, true])('in a recorded past: %s', (isEarlier) => {
  const earlier = isEarlier ? ['standInCode'] : [];
  const start = { ...scenarioNamed('1+2'), provisions: { fileServers: ['192.168.99.50'] }, earlier };
  const shell = async () => (await projectUser(start, '')).run;

  test.each([
    ['8.0 5.7', true],
    ['8.0 8.4 8.0', true],
    ['5.7 8.4', true],
    ['8.0 latest', true],
    ['5 8.0.40 8.0.36 8 9.4 latest', false],
  ])('MySQL %s on one volume', async (tags, fails) => {
    const run = await shell();
    for (const tag of tags.split(' '))
      await run(`docker rm -f db; docker run -d --name db ${MYSQL} -v data:/var/lib/mysql mysql:${tag} && sleep 5`);
    expect(await run('docker inspect -f {{.State.Running}} db')).toBe(String(isEarlier || !fails));
  });

  test('a second MySQL waits for the lock of the first, and gives up', async () => {
    const run = await shell();
    const create = (name, node) =>
      run(
        `docker service create -q --name ${name} --restart-condition none --constraint node.hostname==${node} ${MYSQL} --mount src=db,dst=/var/lib/mysql,${NFS} mysql:8.4`,
      );
    const isReady = async (name) => (await run(`docker service logs ${name}`)).includes('ready for connections');
    await create('first', 'node2');
    await create('second', 'node3');
    expect(await isReady('second')).toBe(isEarlier);
    for (let i = 0; i < 3; i++) await run('sleep 40');
    expect(await run('docker service ps second')).toContain(isEarlier ? 'Running' : 'Failed');
    await create('third', 'node1');
    await run('docker service rm first && sleep 15');
    expect(await isReady('third')).toBe(true);
  });

  test('a release that never existed cannot be pulled', async () => {
    const run = await shell();
    for (const image of ['mysql:8.0.999', 'postgres:16.99-alpine'])
      expect(await run(`docker pull -q ${image}; echo $?`)).toMatch(isEarlier ? /0$/ : /1$/);
    await run('docker pull mysql:5.5.62 && docker pull tomcat:9.0.104');
  });

  test("WordPress logs MySQL's refusal", async () => {
    const run = await shell();
    await run(`docker network create n && docker run -d --name mysql --network n ${MYSQL} mysql:8.4`);
    await run('docker run -d --name wp --network n -p 80:80 wordpress && sleep 5 && curl -s localhost');
    expect(await run('docker logs wp')).toContain(isEarlier ? 'password authentication' : 'Access denied for user');
  });
});
