// @module-tag slow
import { expect, test } from 'vitest';
import { notesFiles } from '../../../content/examples/notes.ts';
import { gitIgnores } from '../../../stacks/import/git-ignore.ts';
import { connect } from '../../saved-work/page-calls.ts';
import { projectUser } from './project-user.ts';

const program = (text = 'Hello') => `require('http').createServer((_, res) => res.end('${text}')).listen(4000);\n`;
const Dockerfile = 'FROM node:26-alpine\nCOPY server.js .\nCMD ["node", "server.js"]\n';
const stack = (lines) =>
  `services:\n  web:\n    ports: ["8080:4000"]\n${lines.map((line) => `    ${line}\n`).join('')}`;

test('the starter works at once, and an edit arrives as an update of its application alone', async () => {
  const user = await projectUser('my-app', '/notes');
  expect(await user.plan()).toEqual({
    commands: [
      'cd ~/notes',
      'docker build -t 127.0.0.1:5000/notes:v1 .',
      'docker push 127.0.0.1:5000/notes:v1',
      'docker stack deploy -c stack.yml notes',
    ],
  });
  await user.deploy();
  const { contents = [] } = await user.call({ call: 'share', view: 'cluster' });
  expect(contents.filter(({ is }) => is === 'replaced')).toEqual([]);
  await user.run('curl -s -d text=tea node2:8080');
  await user.write({ 'app.js': notesFiles['notes/app.js'].replace('My notes', 'Shopping') });
  await user.deploy();
  expect(await user.run('curl -s node3:8080')).toMatch(/Shopping.*tea/s);
  await user.deploy();
  expect(await user.run('docker stack ps --format {{.Name}} notes')).toMatch(/^(notes_app.1\n){2}notes_db.1$/);
});

test.each([
  ['only a program', {}, [/has none/, /none runs on port 5000/]],
  ['a build without an image', { Dockerfile, 'compose.yaml': stack(['build: .']) }, [/cannot pull/, /none runs/]],
  [
    'a plain image name',
    { Dockerfile, 'stack.yml': stack(['image: shop']) },
    [/Nothing is built/, /5000\/shop\./, /none runs/],
  ],
  ['an image on Docker Hub', { Dockerfile, 'stack.yml': stack(['image: ann/shop', 'build: .']) }, [/needs a login/]],
  [
    'a file from Windows, and no Dockerfile',
    { 'stack.yml': `\ufeff${stack(['image: localhost:5001/shop', 'build: .']).replaceAll('\n', '\r\n')}` },
    [/port 5001/, /built from Dockerfile/],
  ],
])('the offers lead to a running program from %s', async (_, files, offers) => {
  const user = await projectUser('1+2', '/My-shop', { 'server.js': program(), ...files });
  expect(await user.deploy()).toEqual(offers.map((offer) => expect.stringMatching(offer)));
  await user.run('docker service scale -d $(docker stack services -q my-shop)=3 && sleep 20');
  expect(await user.run('docker stack services my-shop')).toContain('3/3');
  await user.write({ 'server.js': program('Changed') });
  expect(await user.deploy()).toEqual([]);
  expect(await user.run('sleep 30; curl -s node3:8080')).toBe('Changed');
});

test('a stack file alone is only deployed, under the name that it has got, and an invalid one is left to Docker', async () => {
  const user = await projectUser('1+2', '/site', { 'stack.yml': stack(['image: nginx']) });
  expect(await user.plan()).toEqual({ commands: ['cd ~/site', 'docker stack deploy -c stack.yml site'] });
  await user.run('docker stack deploy -c stack.yml live');
  await user.write({ 'stack.yml': stack(['image: nginx', 'replicas: 2']) });
  expect(await user.plan()).toEqual({ commands: ['cd ~/site', 'docker stack deploy -c stack.yml live'] });
});

test('the export keeps Git from the variables that the import has copied out of .env', async () => {
  const files = {
    'stack.yml': 'services:\n  web:\n    image: nginx\n    environment: [PASSWORD=$PASSWORD]\n',
    '.env': 'PASSWORD=Otter9\n',
    '.gitignore': '.env',
  };
  const { plan } = await connect()({ call: 'read-import', name: 'shop', files });
  const { project } = await (await projectUser(plan.start, '')).exported();
  const isIgnored = gitIgnores(new Map(Object.entries(project.files)));
  const holders = Object.keys(project.files).filter((name) => project.files[name].includes('Otter9'));
  expect(holders).toContain('shop-variables.sh');
  expect(holders.filter((name) => !isIgnored(name))).toEqual([]);
});

test('the export has the commands for real hosts, and pins to a label in place of a simulated node', async () => {
  const user = await projectUser('my-app', '/notes');
  const pinned = notesFiles['notes/stack.yml'].replace(
    'replicas: 1',
    'placement: { constraints: [node.hostname == node3, "node.hostname!=node1", node.labels.disk==ssd] }',
  );
  await user.write({ 'stack.yml': pinned, 'DEPLOY.md': 'mine' });
  const { files, steps } = (await user.exported()).project;
  const labelled = pinned
    .replace('node.hostname == node3', 'node.labels.node3 == true')
    .replace('node.hostname!=node1', 'node.labels.node1!=true');
  expect(files).toMatchObject({ 'stack.yml': labelled, 'DEPLOY.md': 'mine' });
  expect(
    steps.flatMap(({ commands = [] }) => commands.flatMap((one) => /^docker (\w+)/.exec(one)?.[1] ?? [])).join(' '),
  ).toBe('swarm swarm swarm node node node service build push stack');
  expect(files['DEPLOY2.md']).not.toMatch(/192\.168|machines of the simulation/);

  await user.write({ 'stack.yml': labelled });
  expect((await user.exported()).project.steps).toEqual(steps);
  const labels = steps.flatMap(({ commands = [] }) => commands).filter((command) => command.includes('--label-add'));
  for (const command of labels) await user.run(command.replace('NODE', command.includes('node1') ? 'node1' : 'node2'));
  await user.deploy();
  expect(await user.run('docker service ps --format {{.Node}} notes_app')).toBe('node2');

  await user.write({ 'stack.yml': `${labelled}x-backup: node2\n` });
  expect((await user.exported()).project.files['DEPLOY2.md']).toMatch(/- stack.yml:\d+: `x-backup/);
});

test.each([
  '\n      type: nfs\n      o: addr=192.168.99.50,nfsvers=4\n      device: ":/srv/data"',
  ' { type: nfs, o: addr=192.168.99.50, device: ":/srv/data" }',
])('the export prepares a real NFS server and what is external, and needs no edit: %j', async (options) => {
  const used = stack(['image: nginx', 'volumes: [data:/data]', 'networks: [edge]', 'secrets: [key]']);
  const user = await projectUser('1+2', '/site', {
    'stack.yml': `${used}volumes:\n  data:\n    driver_opts:${options}\nnetworks:\n  edge: { external: true }\nsecrets:\n  key: { external: true, name: real_key }\n`,
  });
  const { files, steps } = (await user.exported()).project;
  expect(files['DEPLOY.md']).toMatch(
    /swarm init.*join-token.*mkdir -p \/srv\/data.*rw,no_root_squash.*exportfs.*network create -d overlay edge.*secret create real_key/s,
  );
  expect(files['DEPLOY.md']).not.toMatch(/build|machines of the simulation/);
  expect(steps.at(-1).commands).toEqual(['export NFS_SERVER=ADDRESS', 'docker stack deploy -c stack.yml site']);
  await user.write({ 'stack.yml': files['stack.yml'] });
  expect(await user.run('cd ~/site; NFS_SERVER=10.1.2.3 docker stack config -c stack.yml')).toContain('addr=10.1.2.3');
  expect((await user.exported()).project.steps).toEqual(steps);
});

test.each([
  ['no stack file', {}],
  [
    'a build without an image, and a variable',
    { Dockerfile, 'compose.yaml': stack(['build: .', 'environment: [A=$A]']) },
  ],
])('a dropped application with %s runs its own code, without its credentials', async (_, more) => {
  const files = { 'server.js': program(), '.gitignore': 'notes.txt\n', 'notes.txt': 'mine', id_rsa: 'key', ...more };
  const { plan } = await connect()({ call: 'read-import', name: 'shop', files, onlyUsed: true, buildsCode: true });
  expect(plan).toMatchObject({ leftOut: { ignored: ['notes.txt'], credentials: ['id_rsa'] } });
  const user = await projectUser(plan.start, '');
  expect(await user.deploy()).toEqual([]);
  expect(await user.run('curl -s node3:8080')).toBe('Hello');
});
