// @module-tag slow
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createSwarm, type Swarm } from './index.ts';

const WEB = 'services:\n  web:\n    image: nginx:${TAG}\n    ports: ["8080:80"]\n';
const WITH_SECRETS = `${WEB}    secrets: [key, token]
secrets:
  key: { file: ./secrets/key.txt }
  token: { external: true }
`;

function onDisk(files: Record<string, string>): (path: string) => string {
  const folder = mkdtempSync(join(tmpdir(), 'swarmscope-library-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return (path) => join(folder, path);
}

const inWeb = async ({ snapshot, run }: Swarm, command: string): Promise<string> => {
  const task = (await snapshot()).tasks.find(({ state }) => state === 'running')!;
  return (await run(task.machine!, `docker exec ${task.containerId} ${command}`)).stdout;
};

describe('deploy', () => {
  const project = { 'shop/stack.yml': WITH_SECRETS, 'shop/.env': 'TAG=1.26\n', 'shop/secrets/key.txt': 'sesame' };

  test.each(['disk', 'files'])('reads .env and the files beside the stack from %s', async (place) => {
    const files = { note: 'kept', ...(place === 'files' && project) };
    const swarm = await createSwarm({ start: '1+2', seed: 9, files });
    await swarm.time.advance(20);
    const began = swarm.time.now();
    const { name, assumptions } = await swarm.deploy(
      place === 'disk' ? onDisk(project)('shop/stack.yml') : 'shop/stack.yml',
    );
    expect(name).toBe('shop');
    expect(assumptions.map(({ id }) => id)).toEqual(['external:secret token']);
    expect(swarm.time.now()).toBeGreaterThan(began);
    const { services, nodes, seed } = await swarm.waitFor('converged');
    expect([seed, nodes.length]).toEqual([9, 3]);
    expect(services).toMatchObject([{ name: 'shop_web', image: expect.stringContaining('nginx:1.26'), running: 1 }]);
    expect(await inWeb(swarm, 'cat /run/secrets/key')).toBe('sesame');
    expect((await swarm.run('node3', 'cat note')).stdout).toBe('kept');
  });

  test('keeps earlier work, adds a second stack, and updates the first', async () => {
    const path = onDisk({ ...project, 'cache.yml': 'services:\n  db:\n    image: redis:7\n' });
    const swarm = await createSwarm({ start: '3+2' });
    await swarm.run('node1', 'docker node update --label-add zone=a node5; printf mine | docker secret create token -');
    await swarm.run('node1', 'cd /tmp; export TAG=ignored');
    expect((await swarm.deploy(path('shop/stack.yml'))).assumptions).toEqual([]);
    await swarm.waitFor('converged');
    expect(await inWeb(swarm, 'cat /run/secrets/token')).toBe('mine');
    await swarm.fault('power-off', 'node1');
    await swarm.waitFor('leader changes');
    expect((await swarm.deploy(path('cache.yml'), { name: 'memo' })).name).toBe('memo');
    await swarm.deploy(path('shop/stack.yml'), { env: { TAG: '1.27' } });
    await swarm.waitFor('update shop_web completed');
    const { services, nodes } = await swarm.waitFor('converged');
    expect(services.map(({ image }) => image.split('@')[0]).sort()).toEqual(['nginx:1.27', 'redis:7']);
    expect(nodes.find(({ machine }) => machine === 'node5')?.labels).toEqual({ zone: 'a' });
  });

  test('a container that was restarted by hand does not make its service converged', async () => {
    const swarm = await createSwarm({ start: '1+1' });
    await swarm.run('node1', 'docker service create --name web --constraint node.role==worker nginx');
    await swarm.fault('cable-cut', 'node2');
    await swarm.run('node2', 'docker restart -t 0 $(docker ps -q)');
    await expect(swarm.waitFor('converged', { within: 1 })).rejects.toThrow('web 0/1');
  });

  test('names the file and line of an error, and leaves the swarm usable', async () => {
    const files = { 'bad.yml': `${WEB}    replicas: 2\n`, 'a.yml': WEB, 'b.yml': WEB };
    const swarm = await createSwarm({ start: '1+0', files });
    const env = { TAG: '1.26' };
    await expect(swarm.deploy('bad.yml')).rejects.toThrow(/^bad\.yml:5: .*replicas/);
    await expect(swarm.deploy('nowhere.yml')).rejects.toThrow('nowhere.yml: no such file');
    await expect(swarm.deploy(['a.yml', 'other.yml'])).rejects.toThrow('must be in one place');
    await expect(swarm.deploy('a.yml', { name: 'My Shop' })).rejects.toThrow('Use "my-shop"');
    await expect(swarm.deploy('a.yml', { choices: { 'variable:TGA': '1' } })).rejects.toThrow('[variable:TAG]');
    await swarm.deploy('a.yml', { env });
    await expect(swarm.deploy('b.yml', { env })).rejects.toThrow(/^b\.yml:\d+: .*8080.* already in use/);
    expect((await swarm.waitFor('converged')).services).toHaveLength(1);
    await expect((await createSwarm({ start: 'blank', files })).deploy('a.yml')).rejects.toThrow('No manager');
  });

  test.each([false, true])(
    'supplies labels and bind sources, and host names only to a new swarm (in use: %s)',
    async (isInUse) => {
      const stack = `services:
  site:
    image: nginx:1.26
    volumes: ["./data:/data", "./app.ini:/etc/app.ini"]
    deploy: { placement: { constraints: [node.labels.edge == true] } }
`;
      const pinned =
        'services:\n  db:\n    image: redis:7\n    deploy: { placement: { constraints: [node.hostname == vault] } }\n';
      const swarm = await createSwarm({ start: '1+2', files: { 'site.yml': stack, 'pinned.yml': pinned } });
      if (isInUse) await swarm.run('node1', 'true');
      const { assumptions, notes } = await swarm.deploy(['site.yml', 'pinned.yml']);
      expect(assumptions.map(({ kind }) => kind).sort()).toEqual([
        'bind',
        'bind',
        ...(isInUse ? [] : ['hostname']),
        'label',
      ]);
      expect(notes).toEqual(isInUse ? [expect.stringMatching(/^hostname:vault was not supplied/)] : []);
      expect((await swarm.waitFor(isInUse ? 'task site_site.1 running' : 'converged')).nodes).toHaveLength(3);
    },
  );

  const PRIVATE = {
    'a.yml': 'services:\n  api: { image: "me/private-api:1", deploy: { mode: global } }\n',
  };

  test('puts a private image on the nodes of a swarm that is in use', async () => {
    const swarm = await createSwarm({ start: '1+2', files: PRIVATE });
    await swarm.run('node1', 'true');
    const { assumptions, notes } = await swarm.deploy('a.yml');
    expect([assumptions, notes]).toMatchObject([[{ name: 'image me/private-api:1', value: 'present' }], []]);
    expect((await swarm.waitFor('converged')).services).toMatchObject([{ running: 3 }]);
  });

  test('does not list a private image that a node could not take', async () => {
    const swarm = await createSwarm({ start: '1+2', files: PRIVATE });
    await swarm.run('node3', 'systemctl stop docker');
    const { assumptions, notes } = await swarm.deploy('a.yml');
    expect([assumptions, notes]).toEqual([[], [expect.stringMatching(/^external:image .* was not supplied/)]]);
  });

  test('importSwarm takes a request', async () => {
    const swarm = await createSwarm({ start: '1+0' });
    const result = await swarm.importSwarm({ files: project, nodes: { managers: 1, workers: 1 } });
    expect(result).toMatchObject({ name: 'shop', assumptions: [{ kind: 'external' }] });
    expect((await swarm.waitFor('converged')).nodes).toHaveLength(2);
  });
});

describe('waitFor', () => {
  test('returns at once if the condition holds, and otherwise when it does', async () => {
    const { waitFor, fault, time } = await createSwarm();
    await waitFor('converged');
    const began = time.now();
    for (const condition of ['converged', 'node node3 ready', 'task web.* running', async () => true])
      await waitFor(condition, { within: 0 });
    expect(time.now()).toBe(began);
    await time.stopAt('event *');
    const { machine } = (await waitFor('converged')).tasks.find((task) => task.machine !== 'node1')!;
    await fault('power-off', machine!);
    await expect(waitFor('converged', { within: 0 })).rejects.toThrow('Waited 0 virtual seconds');
    const { nodes } = await waitFor(`node ${machine} down`);
    expect(nodes.find((node) => node.machine === machine)?.state).toBe('down');
    expect(time.now() - began).toBeLessThan(40);
    await waitFor('converged');
  });

  test('says what was awaited and what is wrong', async () => {
    const { waitFor, run, time } = await createSwarm({ start: '1+1' });
    await run('node1', 'docker service create -d --name db --constraint node.labels.disk==ssd redis');
    const began = time.now();
    await expect(waitFor(({ services }) => services[0]?.running === 1, { within: 30 })).rejects.toThrow(
      /^Waited 30 virtual seconds for .*running === 1\nServices: db 0\/1\n- .*disk/s,
    );
    expect(time.now() - began).toBeCloseTo(30);
    await expect(waitFor('task db.1 running')).rejects.toThrow('Waited 120 virtual seconds for "task db.1 running"');
    await expect(waitFor('all is well')).rejects.toThrow('valid forms are');
    await expect(waitFor(true as never)).rejects.toThrow('must be a function of the snapshot or a string');
  });
});

test('traffic goes to a path', async () => {
  const { run, traffic, time } = await createSwarm({ start: '1+1' });
  await run('node1', 'docker service create --name web -p 8080:80 nginx');
  await traffic(2, 'node1:8080/orders?page=2', 'http://node2:8080/orders?page=2');
  await time.advance(3);
  expect((await run('node1', 'docker service logs web')).screen).toContain('GET /orders?page=2 ');
  await expect(traffic(2)).rejects.toThrow('give a target');
  await expect(traffic(0, 'node1')).rejects.toThrow('1 to 1000');
  await expect(traffic(2, 'web:80')).rejects.toThrow('no host is named "web"');
  await expect(traffic(2, 'node1:70000')).rejects.toThrow('1 to 65535');
  await expect(traffic(2, 'ftp://node1/')).rejects.toThrow('not an HTTP target');
  await expect(traffic(2, 'node1/a', 'node2/b')).rejects.toThrow('the same path');
});

test('unknown options are refused with the known ones', async () => {
  const wrong = { speed: 1 } as never;
  await expect(createSwarm(wrong)).rejects.toThrow('unknown option "speed"; the options are start, seed, files');
  await expect(createSwarm('3+2' as never)).rejects.toThrow('expected options, not "3+2"');
  const swarm = await createSwarm({ start: '1+0' });
  await expect(swarm.run('node1', 'true', wrong)).rejects.toThrow('the options are timeout');
  await expect(swarm.run('node1', 'true', { timeout: -1 })).rejects.toThrow('number of virtual seconds');
  await expect(swarm.waitFor('converged', wrong)).rejects.toThrow('the options are within');
  await expect(swarm.deploy('a.yml', wrong)).rejects.toThrow('the options are name, env, choices');
  await expect(swarm.importSwarm(wrong)).rejects.toThrow('the options are text, files');
  await expect(Reflect.apply(swarm.failureTest, null, [wrong])).rejects.toThrow('the options are maxOutage, failOn');
});

test('files takes any path', async () => {
  const paths = ['a/b/c', '/etc/app/x.conf', '~/tilde', '../up', '__proto__', 'constructor', 'two words', './dot'];
  const { run } = await createSwarm({
    start: '1+1',
    files: Object.fromEntries(paths.map((path) => [path, `${path}\n`])),
  });
  const words = paths.map((path) => path.replace(' ', '\\ ')).join(' ');
  for (const host of ['node1', 'node2']) expect((await run(host, `cat ${words}`)).screen).toBe(paths.join('\n'));
  for (const path of ['', '/', '~', '/etc', 'new/'])
    await expect(createSwarm({ files: { [path]: '' } })).rejects.toThrow('is a folder');
  await expect(createSwarm({ files: { a: '', 'a/b': '' } })).rejects.toThrow('lies below the file');
  await expect(createSwarm({ files: { a: '', './a': '' } })).rejects.toThrow('the same file');
});

test('reports and errors hold no private value', { timeout: 120_000 }, async () => {
  const files = {
    'a.yml': 'services:\n  a: { image: alpine, command: [sh, -c, "echo bad $TOKEN; exit 1"] }\n',
    'b.yml': 'services:\n  b: { image: nginx, deploy: { replicas: "$TOKEN" } }\n',
  };
  const swarm = await createSwarm({ start: '1+0', files });
  const env = { TOKEN: `PRIVATE${'0123456789'.repeat(50)}` };
  await expect(swarm.deploy('b.yml', { env })).rejects.toThrow(/^b\.yml:2: .*\$\{TOKEN\}/);
  await swarm.deploy('a.yml', { env });
  await expect(swarm.waitFor(() => false)).rejects.toThrow('“bad ${TOKEN}”');
  expect(JSON.stringify(await swarm.failureTest())).toContain('“bad ${TOKEN}”');
  const broken = { ...files, '.env': 'TOKEN="PRIVATE' };
  await expect(swarm.importSwarm({ files: broken })).rejects.toThrow(/^\.env:1: (?!.*PRIVATE)/);
});
