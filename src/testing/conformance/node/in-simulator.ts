/** Builds a sample into an image, and runs it in a simulated container. */
import { createSwarm, type Swarm } from '../../../node/library/index.ts';
import { writeFile } from '../cases/terminal-case.ts';
import {
  type DatabaseKind,
  databasesOf,
  needsDatabase,
  type Observed,
  observe,
  type Sample,
  VARIABLES,
} from './sample-program.ts';

const DOCKERFILE = 'FROM node:26-alpine\nWORKDIR /app\nCOPY . .\nRUN npm install\nCMD ["node", "app.js"]\n';

const DATABASES: Record<DatabaseKind, { port: number; image: string }> = {
  REDIS: { port: 6379, image: 'redis:7' },
  PG: { port: 5432, image: `-e POSTGRES_PASSWORD=${VARIABLES.DB_PASSWORD} postgres:17` },
  MYSQL: { port: 3306, image: `-e MARIADB_ROOT_PASSWORD=${VARIABLES.DB_PASSWORD} -e MARIADB_DATABASE=app mariadb:11` },
};

/** A program that prints nothing new for this many seconds hangs. */
const HANGS_AFTER = 30;
const STEP = 0.25;

async function succeed(swarm: Swarm, command: string): Promise<string> {
  const { exit, screen } = await swarm.run('node1', command);
  if (exit !== 0) throw new Error(`${command}\n${screen}`);
  return screen;
}

/** `variables` has `PORT`. */
export async function inSimulator(sample: Sample, variables: Record<string, string>): Promise<Observed> {
  const swarm = await createSwarm({ start: '1+0' });
  const run = (command: string): Promise<string> => succeed(swarm, command);
  const env: Record<string, string> = { ...VARIABLES, ...variables, HOST: '0.0.0.0' };
  for (const [name, text] of Object.entries({ ...sample.files, Dockerfile: DOCKERFILE }))
    await writeFile(swarm, 'node1', `app/${name}`, text);
  await run('docker build -q -t app app');
  const untilListening = `docker exec host timeout 60 sh -c 'until nc -z 127.0.0.1 ${env.PORT}; do sleep ${STEP}; done'`;
  // The program and its own server share a loopback, as they do on the real side.
  const network = sample.isOutage ? '--network container:host' : `--network back -p 8080:${env.PORT}`;
  if (sample.isOutage) {
    const [kind] = databasesOf(sample);
    const server = kind
      ? `${DATABASES[kind].image} --port ${env.PORT}`
      : `--init -e PORT=${env.PORT} app node server.js`;
    await run(`docker run -d --name host alpine sleep 1d && docker run -d --name server ${network} ${server}`);
    await run(untilListening);
  } else {
    await run('docker network create back');
    for (const kind of databasesOf(sample)) {
      const { port, image } = DATABASES[kind];
      await run(`docker run -d --network back --name ${kind.toLowerCase()} ${image}`);
      Object.assign(env, { [`${kind}_HOST`]: kind.toLowerCase(), [`${kind}_PORT`]: String(port) });
    }
    if (needsDatabase(sample)) await swarm.time.advance(30);
  }
  const options = Object.entries(env).map(([name, value]) => `-e '${name}=${value}'`);
  // Without an init process, Node.js would be the first, which ignores the signals that it does not handle.
  await run(`docker run -d --init --name app ${network} ${options.join(' ')} app`);
  const isRunning = async (): Promise<boolean> => (await run('docker ps -qf name=^app$')).trim() !== '';
  const logged = async (redirection: string): Promise<string> =>
    Buffer.from(await run(`docker logs app ${redirection} | base64`), 'base64').toString();
  return observe(sample, {
    ready: async () => void (await swarm.time.advance(3)),
    shell: async (command) =>
      Buffer.from(await run(`APP=localhost:8080; { ${command}; } 2>/dev/null | base64`), 'base64').toString(),
    signal: async (name) => void (await swarm.run('node1', `docker kill -s ${name} app`)),
    async output(isEnough) {
      for (let waited = 0; ; waited += STEP) {
        const isOver = waited > HANGS_AFTER || !(await isRunning());
        const stdout = await logged('2>/dev/null');
        if (isOver || isEnough(stdout)) return stdout;
        await swarm.time.advance(STEP);
      }
    },
    async act(action) {
      await run(`docker ${action} server`);
      if (action === 'start') await run(untilListening);
    },
    async ended() {
      await swarm.time.advance(20);
      const state = await run("docker inspect -f '{{.State.Running}} {{.State.ExitCode}}' app");
      const exitCode = state.startsWith('false') ? Number(state.split(' ')[1]) : Number.NaN;
      return { exitCode, stdout: await logged('2>/dev/null'), stderr: await logged('2>&1 >/dev/null') };
    },
  });
}
