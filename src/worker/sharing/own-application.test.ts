// @module-tag slow
/** What the dialog lists for a user's own work, and what arrives with each of its two buttons. */
import { expect, test } from 'vitest';
import { open, share } from '../../testing/fixtures/leaks.ts';

async function work(...lines: string[]) {
  const { port, swarm } = await open();
  for (const line of lines) await swarm.run('node1', line);
  await swarm.time.advance(10);
  const { contents } = await port.call({ ...share, call: 'list-texts' });
  const ticked = contents.flatMap(({ id, beginsTicked }) => (beginsTicked ? id : []));
  const differences = async (privateValues) =>
    (await port.call({ ...share, call: 'compare-shared', run: '', privateValues })).differences;
  /** Opens the shared file in a page of its own. */
  const receive = async (privateValues) => {
    const { file } = await port.call({ ...share, privateValues });
    const recipient = await open();
    const { replay } = await recipient.port.call({ call: 'open', moment: { file } });
    return { file, replay, run: async (line) => (await recipient.swarm.run('node1', line)).screen };
  };
  const rows = contents.map(
    ({ kind, name, text, beginsTicked, isEarlier }) =>
      `${beginsTicked ? '+' : '-'} ${kind} ${name}${isEarlier ? '~' : ''}: ${text.split('\n')[0]}`,
  );
  return { contents, rows, ticked, differences, receive };
}

test('a command and a page arrive working with the ticked text, and the replay says what differs without it', async () => {
  const { rows, ticked, differences, receive } = await work(
    'docker service create --name pinger -e WIFI=hermelin alpine ping docker.com',
    "echo '<h1>Hello class</h1>' > index.html; docker config create page index.html",
    'docker service create --name site -p 81:80 --config source=page,target=/usr/share/nginx/html/index.html nginx',
  );
  expect(rows).toEqual([
    '+ argument pinger: ping docker.com',
    '- variable WIFI: hermelin',
    '+ file index.html: <h1>Hello class</h1>',
  ]);
  expect(await differences(ticked)).toEqual([]);
  const chosen = await receive(ticked);
  expect(chosen.replay).toEqual({ match: 'exact', differences: [], omitted: [{ kind: 'variable', name: 'WIFI' }] });
  expect(await chosen.run('docker service ls --format {{.Replicas}}; curl -s node1:81')).toBe(
    '1/1\n1/1\n<h1>Hello class</h1>',
  );
  expect(chosen.file).not.toContain('hermelin');

  expect(await differences([])).toMatchObject([
    { code: 'service', name: 'pinger' },
    { code: 'answer', port: 81 },
  ]);
  const bare = await receive([]);
  expect(bare.file).not.toMatch(/docker\.com|Hello class/);
  expect(await bare.run('cat index.html')).toContain('No such file');
});

const APPLICATION = [
  'mkdir app; cd app; echo TOKEN=Fuchs12 > .env; echo "dear diary" > ../diary.txt',
  `echo 'const key = "Dachs-31x"; require("http").createServer((q, r) => r.end(q.url == "/api/notes" ? "notes" : "hi")).listen(3000)' > app.js`,
  `printf 'FROM node:22\\nWORKDIR /app\\nCOPY . .\\nCMD ["node", "app.js"]\\n' > Dockerfile`,
  'docker build -t me/app .',
];

test.each([[[]], [['docker login -u me -p otter', 'docker push me/app']]])(
  'an application arrives without its env file and its passwords, after %j',
  async (lines) => {
    const { contents, ticked, receive } = await work(
      ...APPLICATION,
      ...lines,
      'docker service create --name app -e KEY=Dachs-31x -p 81:3000 me/app',
      'curl node1:81/api/notes',
    );
    expect(
      contents
        .filter(({ beginsTicked }) => beginsTicked)
        .map(({ name }) => name)
        .toSorted(),
    ).toEqual(['app/Dockerfile', 'app/app.js']);
    expect(contents.find(({ name }) => name === 'app/app.js').masked).toMatch(
      /^const key = "placeholder\d".*\/api\/notes/,
    );
    const login = contents.flatMap(({ id, kind }) => (kind === 'user' ? id : []));
    const { file, run } = await receive([...ticked, ...login]);
    expect(file).not.toMatch(/dear diary|Fuchs12|Dachs|otter/);
    expect(await run('curl -s node1:81/api/notes; echo; ls -A ~/app')).toMatch(/^notes\nDockerfile\s+app.js$/);
  },
);

test('an earlier version of a file stays here, also inside the version that has grown from it', async () => {
  const { rows, contents, ticked, receive } = await work(
    ...APPLICATION,
    "sed -i 's/Dachs-31x//' app.js; docker build -t me/app .",
    "echo '// more' >> app.js; docker build -t me/app .",
    'docker service create --name app -p 81:3000 me/app',
  );
  expect(rows.filter((row) => row.includes('app.js')).map((row) => row.split(':')[0])).toEqual([
    '- file app.js~',
    '- file app.js~',
    '+ file app/app.js',
  ]);
  expect(contents.filter(({ masked }) => masked !== undefined)).toEqual([]);
  const { file, run } = await receive(ticked);
  expect(file).not.toContain('Dachs');
  expect(await run('curl -s node1:81')).toBe('hi');
});

test('each text is listed under a name that says where it was used', async () => {
  const { rows } = await work(
    'docker run -d --name pg nginx',
    'docker exec pg echo marten',
    'echo weasel | docker exec -i pg cat',
    'docker login -u badger -p otter ghcr.io',
    'docker node update --label-add rack=lynx node1',
    'curl -m 1 -u stork:heron -H "X-Key: crane" node1:81/ibis',
    'docker service inspect ocelot',
  );
  expect(rows).toEqual([
    '- exec : echo marten',
    '- input : weasel',
    '- user ghcr.io: badger',
    '- password ghcr.io: otter',
    '- setting rack: lynx',
    '- request node1: GET node1:81/ibis',
    '- user node1: stork',
    '- password node1: heron',
    '- header X-Key: crane',
    '- header X-Key: X-Key',
    expect.stringMatching(/^- refusal : .*no such service: ocelot/),
    '- file .docker/config.json: {',
  ]);
});

test('a withheld label places tasks as before, and a withheld refusal changes nothing', async () => {
  const { rows, ticked, differences, receive } = await work(
    'docker node update --label-add rack=lynx node1',
    'docker service create --name web -p 81:80 --constraint node.labels.rack==lynx nginx',
    'docker service create --name web nginx',
    'docker service create --name ocelot -p 81:80 nginx',
  );
  expect(rows.filter((row) => row.includes('refusal')).join()).toMatch(/POST \/services\/create.*ocelot/);
  expect(await differences(ticked)).toEqual([]);
  const { file, replay, run } = await receive(ticked);
  expect(file).not.toMatch(/lynx|ocelot/);
  expect(replay.differences).toEqual([]);
  expect(await run('docker service ls --format "{{.Name}} {{.Replicas}}"')).toBe('web 1/1');
});
