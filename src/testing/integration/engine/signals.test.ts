// @module-tag slow
/**
 * Who gets a container's stop signal. The rules were measured with dash 0.5.12, BusyBox 1.35, bash 5.2, npm 11 and
 * Node.js 26, each as the first process of a PID namespace.
 */
import { beforeAll, expect, it } from 'vitest';
import { createSwarm, type Swarm } from '../../../node/library/index.ts';
import { writeFile } from '../../conformance/cases/terminal-case.ts';

const FILES = {
  'app.js': `process.on('SIGHUP', () => console.log('farewell'));
    process.on('SIGTERM', () => setTimeout(() => { console.log('farewell'); process.exit(3); }, 200));
    setInterval(() => {}, 60_000);`,
  'deaf.js': 'setInterval(() => {}, 60_000);',
  'run.sh': 'echo starting\nnode app.js\n',
  'exec.sh': 'if true; then exec "$@"; fi\n',
  'forward.sh': "node $1 &\npid=$!\ntrap 'kill -TERM $pid; wait $pid' TERM\nwait $pid\nwait $pid\n",
  'hasty.sh': "node app.js &\ntrap 'kill $!' TERM\nwait\n",
  'trap.sh': "trap 'echo farewell; exit 3' TERM\nsleep 1d & wait\n",
  'package.json': JSON.stringify({
    scripts: {
      start: 'node app.js',
      exec: 'exec node app.js',
      first: 'node app.js && echo done',
      last: 'echo starting && npm start',
      deaf: 'exec node deaf.js',
    },
  }),
};
const HANDLED = '3 farewell';
const KILLED = '137';

let swarm: Swarm;
let count = 0;
const run = async (command) => (await swarm.run('node1', command)).screen.trim();

beforeAll(async () => {
  swarm = await createSwarm({ start: '1+0' });
  for (const [name, text] of Object.entries(FILES)) await writeFile(swarm, 'node1', `app/${name}`, text);
  for (const base of ['slim', 'alpine']) {
    await writeFile(swarm, 'node1', 'app/Dockerfile', `FROM node:26-${base}\nWORKDIR /app\nCOPY . .\n`);
    await run(`docker build -q -t ${base} app`);
  }
});

/** Returns the exit code, and whether the handler has run. */
async function stopped(words) {
  const name = `box${count++}`;
  await run(`docker run -d --name ${name} ${words}; sleep 1; docker stop -t 2 ${name}`);
  return run(`echo $(docker inspect -f '{{.State.ExitCode}}' ${name}) $(docker logs ${name} 2>&1 | grep -x farewell)`);
}

it.each([
  ['node app.js', KILLED, HANDLED, HANDLED],
  ['exec node app.js', HANDLED, HANDLED, HANDLED],
  ['echo a && A=1 node app.js', KILLED, HANDLED, HANDLED],
  ['node app.js\n', KILLED, KILLED, HANDLED],
  ['node app.js 2>&1', KILLED, HANDLED, KILLED],
  ['if true; then node app.js; else :; fi', KILLED, HANDLED, KILLED],
  ['(node app.js)', KILLED, HANDLED, KILLED],
  ['node app.js || echo x', KILLED, KILLED, KILLED],
  ['node app.js | cat', KILLED, KILLED, KILLED],
  ['for i in 1; do node app.js; done', KILLED, KILLED, KILLED],
  ['trap "echo t" TERM; node app.js', KILLED, KILLED, KILLED],
  ['(exec node app.js); echo b', KILLED, KILLED, KILLED],
  ['sh exec.sh node app.js', KILLED, HANDLED, HANDLED],
  ['sh trap.sh', KILLED, HANDLED, HANDLED],
])('-c %j ends with %s in dash, %s in BusyBox and %s in bash', async (text, ...outcomes) => {
  const seen = [];
  for (const shell of ['slim sh', 'alpine sh', 'slim bash']) seen.push(await stopped(`${shell} -c '${text}'`));
  expect(seen).toEqual(outcomes);
});

it.each([
  ['slim sh run.sh', KILLED],
  ['alpine sh run.sh', KILLED],
  ['slim bash run.sh', KILLED],
  ['--init alpine sh run.sh', '143'],
  ['slim sh exec.sh node app.js', HANDLED],
  ['slim sh exec.sh node deaf.js', KILLED],
  ['slim sh forward.sh app.js', HANDLED],
  ['slim sh forward.sh deaf.js', '143'],
  ['alpine npm start', HANDLED],
  ['alpine npm run last', HANDLED],
  ['alpine npm run first', '1'],
  ['alpine npm run deaf', '1'],
  ['--init alpine npm run deaf', '143'],
  ['alpine yarn start', '1'],
  ['slim npm start', '1'],
  ['slim npm run exec', HANDLED],
  ['slim sh -c "npm run exec"', KILLED],
  ['--stop-signal INT slim npm start', KILLED],
  ['--stop-signal HUP alpine npm start', KILLED],
  ['redis sh -c "redis-server; echo done"', KILLED],
  ['redis sh -c "exec redis-server"', '0'],
  ['python:3 sh -c "python app.py"', KILLED],
  ['python:3 sh -c "exec python app.py"', '0'],
])('%s ends with %s', async (words, outcome) => expect(await stopped(words)).toBe(outcome));

it('a script that does not wait again ends before its program has', async () => {
  expect(await stopped('slim sh hasty.sh')).toBe('143');
});

it('a script that waits for its server ends with it', async () => {
  expect(await run(`docker run slim sh -c 'node -e "process.exit(4)" & wait $!'; echo $?`)).toBe('4');
});

it('nginx behind a script goes on serving after the stop signal, and obeys `nginx -s`', async () => {
  await run(`docker run -d --name web -p 80:80 nginx sh -c 'nginx -g "daemon off;"; exit 7'; sleep 1`);
  expect(await run('docker kill -s QUIT web > /dev/null; sleep 1; curl -s node1')).toContain('Welcome');
  await run('docker exec web nginx -s quit; sleep 1');
  expect(await run("docker inspect -f '{{.State.ExitCode}}' web")).toBe('7');
});
