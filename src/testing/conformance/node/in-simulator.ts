/** Builds a sample into an image, and runs it in a simulated container. */
import { createSwarm, type Swarm } from '../../../node/library/index.ts';
import { writeFile } from '../cases/terminal-case.ts';
import { needsDatabase, type Observed, observe, type Sample, VARIABLES } from './sample-program.ts';

const DOCKERFILE = 'FROM node:26-alpine\nWORKDIR /app\nCOPY . .\nRUN npm install\nCMD ["node", "app.js"]\n';

const DATABASES = [
  { packages: ['redis', 'ioredis'], prefix: 'REDIS', port: 6379, image: 'redis:7' },
  { packages: ['pg'], prefix: 'PG', port: 5432, image: `-e POSTGRES_PASSWORD=${VARIABLES.DB_PASSWORD} postgres:17` },
  {
    packages: ['mysql2'],
    prefix: 'MYSQL',
    port: 3306,
    image: `-e MARIADB_ROOT_PASSWORD=${VARIABLES.DB_PASSWORD} -e MARIADB_DATABASE=app mariadb:11`,
  },
];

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
  await run('docker network create back');
  for (const { packages, prefix, port, image } of DATABASES) {
    if (!packages.some((name) => name in sample.packages)) continue;
    await run(`docker run -d --network back --name ${prefix.toLowerCase()} ${image}`);
    Object.assign(env, { [`${prefix}_HOST`]: prefix.toLowerCase(), [`${prefix}_PORT`]: String(port) });
  }
  if (needsDatabase(sample)) await swarm.time.advance(30);
  for (const [name, text] of Object.entries({ ...sample.files, Dockerfile: DOCKERFILE }))
    await writeFile(swarm, 'node1', `app/${name}`, text);
  await run('docker build -q -t app app');
  const options = Object.entries(env).map(([name, value]) => `-e '${name}=${value}'`);
  // Without an init process, Node.js would be the first, which ignores the signals that it does not handle.
  await run(`docker run -d --init --name app --network back -p 8080:${env.PORT} ${options.join(' ')} app`);
  const logged = async (redirection: string): Promise<string> =>
    Buffer.from(await run(`docker logs app ${redirection} | base64`), 'base64').toString();
  return observe(sample, {
    ready: async () => void (await swarm.time.advance(3)),
    shell: async (command) =>
      Buffer.from(await run(`APP=localhost:8080; { ${command}; } 2>/dev/null | base64`), 'base64').toString(),
    signal: async (name) => void (await run(`docker kill -s ${name} app`)),
    async ended() {
      await swarm.time.advance(20);
      const state = await run("docker inspect -f '{{.State.Running}} {{.State.ExitCode}}' app");
      const exitCode = state.startsWith('false') ? Number(state.split(' ')[1]) : Number.NaN;
      return { exitCode, stdout: await logged('2>/dev/null'), stderr: await logged('2>&1 >/dev/null') };
    },
  });
}
