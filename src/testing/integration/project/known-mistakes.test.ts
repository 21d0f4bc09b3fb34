// @module-tag slow
/** Mistakes that fail on a real swarm fail here too, and the explanation names them. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { BUILD_NOTES, CheckedStack, DEPLOY_NOTES } from '../../fixtures/checked-stack.ts';
import { docker, testSentences } from '../../fixtures/ui/sentence-cases.ts';
import { projectUser } from './project-user.ts';

const SLOW = { timeout: 120_000 };
const nodeCheck = (port) =>
  `node -e "require('http').get('http://localhost:${port}',r=>process.exit(r.statusCode<400?0:1))"`;
const quoted = (text) => `'${text.replaceAll("'", `'\\''`)}'`;
const checked = (command) => `--health-interval 3s --health-start-period 8s --health-cmd ${quoted(command)}`;
const server = (host) => `node -e "require('http').createServer((q, r) => r.end('hi')).listen(3000${host})"`;
const WGET = 'wget -qO- http://localhost:3000';
const shellOf = async (earlier) => (await projectUser({ ...scenarioNamed('1+2'), earlier }, '')).run;

test.for([
  ['unhealthy', nodeCheck(8080), '-e url=http://localhost:8080 ghost:5'],
  ['healthy', nodeCheck(8080), '-e server__port=8080 ghost:5'],
  ['healthy', nodeCheck(2368), 'ghost:5'],
  ['healthy', nodeCheck(8080), 'ghost:5', 'standInCode'],
  ['unhealthy', 'wget -qO- localhost:9091/-/healthy | grep Healthy', 'prom/prometheus'],
  ['unhealthy', 'curl -f http://localhost/', 'grafana/grafana'],
  ['healthy', 'curl -f http://localhost:8080/', 'acme/shop'],
  ['unhealthy', WGET, `node:26-alpine ${server(", '0.0.0.0'")}`],
  ['healthy', WGET, `node:26-alpine ${server('')}`],
  ['healthy', WGET, `node:26 ${server(", '0.0.0.0'")}`],
  ['healthy', 'wget -qO- http://127.0.0.1:3000', `node:26-alpine ${server(", '0.0.0.0'")}`],
])('%s: %s in %s', async ([status, check, rest, ...earlier]) => {
  const run = await shellOf(earlier);
  await run(`docker run -d --name box ${checked(check)} ${rest} && sleep 30`);
  expect(await run(`docker inspect -f '{{json .State.Health}}' box`)).toContain(`"Status":"${status}"`);
});

test('a check that is not simulated passes only once the stand-in listens', async () => {
  const run = await shellOf([]);
  await run(`docker run -d --name box --health-start-interval 1s ${checked(nodeCheck(2368))} ghost:5 && sleep 3.5`);
  expect(await run('docker inspect -f {{.State.Health.Status}} box')).toBe('starting');
});

const MYSQL = '-e MYSQL_ROOT_PASSWORD=example mysql:8.0';
const ghostLogin = (password) =>
  `-e database__connection__host=db -e database__connection__user=root -e database__connection__password=${password} ghost:5`;
const withDatabase = (database, client) => [
  'network create -d overlay n',
  `service create -d --name db --network n ${database}`,
  `service create -d --name app --network n -p 8081:2368 ${client}`,
];

test.for([
  ['502', MYSQL, ghostLogin('wrong')],
  ['200', MYSQL, ghostLogin('example')],
  ['200', MYSQL, ghostLogin('wrong'), 'standInCode'],
  ['200', MYSQL, '-e DB_HOST=db -e DB_USER=root -e SMTP_PASSWORD=other acme/shop'],
  ['502', '-e POSTGRES_PASSWORD=a postgres:17', '-e DATABASE_URL=postgres://postgres:b@db/shop acme/shop'],
  ['200', '-e POSTGRES_PASSWORD=a postgres:17', '-e DATABASE_URL=postgres://postgres:a@db/shop acme/shop'],
])('a stand-in answers %s beside %s with %s', async ([status, database, client, ...earlier]) => {
  const run = await shellOf(earlier);
  for (const command of withDatabase(database, client)) await run(`docker ${command}`);
  await run('sleep 55');
  expect(await run(`curl -so /dev/null -w '%{http_code}' localhost:8081`)).toBe(status);
});

testSentences([
  {
    name: 'a check calls the wrong port',
    moves: [docker(`service create -d --name g ${checked(nodeCheck(8080))} ghost:5`), 'wait 70'],
    says: /check calls port 8080, but the program listens on 2368/,
  },
  {
    name: 'wget calls ::1',
    moves: [docker(`service create -d --name g ${checked(WGET)} node:26-alpine ${server(", '0.0.0.0'")}`), 'wait 50'],
    says: /::1.*127\.0\.0\.1/,
  },
  {
    name: 'a stand-in has the wrong password',
    moves: [
      ...withDatabase(MYSQL, ghostLogin('wrong')).map((one) => docker(one)),
      'wait 60',
      'node1: curl localhost:8081',
      'wait 1',
    ],
    says: /database__connection__password in app differs from that of MYSQL_ROOT_PASSWORD in db/,
  },
]);

const DEPLOY = 'docker stack deploy -c s.yml s';
const deployed = (services) =>
  CheckedStack.open('1+2', { 's.yml': `services:\n${services}\nvolumes:\n  data:\n` }, 'true', DEPLOY);

test.for([
  ['contents', 'broken'],
  ['content', 'assumed'],
  ['content/images', 'assumed'],
])('with a volume at /var/lib/ghost/%s, the promise of data is %s', SLOW, async ([folder, state]) => {
  const stack = await deployed(`  blog:
    image: ghost:5
    ports: ["80:2368"]
    volumes: ["data:/var/lib/ghost/${folder}"]
    deploy: {placement: {constraints: [node.hostname==node2]}}`);
  const verdict = (await stack.check()).verdicts.find(({ id }) => id === 'data');
  expect(verdict.state).toBe(state);
  if (state === 'broken') expect(JSON.stringify(verdict)).toContain('The volume at /var/lib/ghost/contents does not');
});

test('the old mount of PostgreSQL 18 is named and marked', SLOW, async () => {
  const stack = await deployed(`  db:
    image: postgres:18
    environment: {POSTGRES_PASSWORD: a}
    volumes:
      - data:/var/lib/postgresql/data`);
  const [{ breach }] = (await stack.check()).verdicts;
  expect(breach.place.line).toBe(6);
  expect(JSON.stringify(breach)).toContain('refuses a mount at /var/lib/postgresql/data');
});

test('a crash quotes the SQL error, and not its fields or npm', SLOW, async () => {
  const stack = await CheckedStack.open('my-app', {}, BUILD_NOTES, DEPLOY_NOTES);
  await stack.swarm.time.advance(60);
  const crash = `new (require('pg').Pool)({ host: 'db', user: 'postgres', password: 'p' }).query('CREATE TABLE user (a int)');`;
  await stack.write({
    'notes/bad/index.js': crash,
    'notes/bad/package.json': '{"scripts": {"start": "node index.js"}, "dependencies": {"pg": "^8"}}',
    'notes/bad/Dockerfile': 'FROM node:26-alpine\nWORKDIR /app\nCOPY . .\nRUN npm install\nCMD ["npm", "start"]\n',
    'notes/stack.yml': `services:
  bad: {image: "127.0.0.1:5000/bad"}
  db: {image: "postgres:17", environment: {POSTGRES_PASSWORD: p}}`,
  });
  await stack.run('docker build -q -t 127.0.0.1:5000/bad bad && docker push -q 127.0.0.1:5000/bad');
  await stack.run('docker stack rm notes && docker stack deploy -c stack.yml other');
  await stack.swarm.time.advance(60);
  expect(JSON.stringify((await stack.check()).verdicts[0])).toContain('error: syntax error at or near');
});
