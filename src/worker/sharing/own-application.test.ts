// @module-tag slow
import { expect, test, vi } from 'vitest';
import { open, share } from '../../testing/fixtures/leaks.ts';

vi.setConfig({ testTimeout: 120_000 });

const APPLICATION = [
  "mkdir app; cd app; echo 'dear diary' > diary.txt; echo TOKEN=Fuchs12 > .env",
  `echo 'require("http").createServer((q, r) => r.end("hi")).listen(3000)' > app.js`,
  `printf 'FROM node:22\\nWORKDIR /app\\nCOPY . .\\nCMD ["node", "app.js"]\\n' > Dockerfile`,
  'docker build -t me/app .',
];

test.each([[[]], [['docker login -u me -p otter', 'docker push me/app']]])(
  'an image needs only the files that are read, after %j',
  async (lines) => {
    const { port, swarm } = await open();
    for (const line of [...APPLICATION, ...lines, 'docker service create --name app -p 81:3000 me/app'])
      expect((await swarm.run('node1', line)).exit, line).toBe(0);
    const masked = await port.call<'share'>(share);
    // A registry lets only its owner push to `me/app`.
    expect(masked.needed!.filter((name) => name !== 'index.docker.io').toSorted()).toEqual(['Dockerfile', 'app.js']);
    const { file } = await port.call<'share'>({ ...share, privateValues: 'needed' });
    expect(file).not.toMatch(/dear diary|Fuchs12/);
    const opened = async (text: string) => (await port.call<'open'>({ call: 'open', moment: { file: text } })).replay;
    expect(await opened(file)).toEqual({ match: 'exact', differences: [] });
    expect((await swarm.run('node1', 'curl -s 127.0.0.1:81')).stdout).toBe('hi');
    expect((await opened(masked.file))!.withheld!.filter(Boolean).toSorted()).toEqual(['Dockerfile', 'app.js']);
  },
);

test('the sources that an application imports are needed, and those that it only might are not', async () => {
  const { port, swarm } = await open();
  for (const line of [
    ...APPLICATION.slice(0, -1),
    `mkdir lib; echo 'const { b } = require("../b.js")' > lib/index.js; echo 'exports.b = 1' > b.js`,
    `for name in old live lazy; do echo "exports.key = 'the key of $name'" > $name.js; done`,
    `printf '%s\\n' 'require("./lib")' '// require("./old")' 'const live = process.env.LIVE && require("./live")' >> app.js`,
    `printf '%s\\n' 'function later() {' '  require("./lazy")' '}' >> app.js`,
    'docker build -t me/app .',
    'docker service create --name app -p 81:3000 me/app',
  ])
    expect((await swarm.run('node1', line)).exit, line).toBe(0);
  const { needed, file } = await port.call<'share'>({ ...share, privateValues: 'needed' });
  expect(needed!.map((path) => path.replace('app/', '')).toSorted()).toEqual([
    'Dockerfile',
    'app.js',
    'b.js',
    'lib/index.js',
  ]);
  expect(file).not.toContain('the key of');
  expect((await port.call<'open'>({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
});

test('each value is listed under a name that says where it was used', async () => {
  const { port, swarm } = await open();
  for (const line of [
    'docker run -d --name pg nginx',
    'docker exec pg echo marten',
    'echo weasel | docker exec -i pg cat',
    'docker login -u badger -p otter ghcr.io',
    'curl -m 1 -u stork:heron -H "Host: crane.example" node1:81',
    'docker service inspect ocelot',
  ])
    await swarm.run('node1', line);
  const { contents } = await port.call<'share'>(share);
  expect(contents!.map(({ kind, name, text }) => `${kind} ${name}: ${text}`)).toEqual(
    expect.arrayContaining([
      'argument docker exec: marten',
      'input input: weasel',
      'user ghcr.io: badger',
      'password ghcr.io: otter',
      'password crane.example: heron',
      'word unknown name: crane.example',
      'word unknown name: ocelot',
    ]),
  );
});
