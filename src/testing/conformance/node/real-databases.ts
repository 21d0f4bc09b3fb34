/** Installs Debian's Redis, PostgreSQL and MariaDB if they are missing, and starts fresh ones on the loopback. */
import { execFileSync } from 'node:child_process';
import { chownSync, existsSync, globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { freePorts } from '../../free-ports.ts';
import { RealServer, type ServerCommand } from './real-server.ts';
import { type DatabaseKind, VARIABLES } from './sample-program.ts';

const PROGRAMS = {
  'redis-server': '/usr/bin/redis-server',
  postgresql: '/usr/lib/postgresql/*/bin/postgres',
  'mariadb-server': '/usr/sbin/mariadbd',
};

const isRoot = process.getuid?.() === 0;
const missing = (): string[] => Object.entries(PROGRAMS).flatMap(([name, path]) => (globSync(path)[0] ? [] : name));

/** PostgreSQL refuses to run as root. */
const NOBODY = 65_534;
const user = isRoot ? { uid: NOBODY, gid: NOBODY } : {};

export const canRunDatabases = (): boolean => missing().length === 0 || (isRoot && existsSync('/etc/debian_version'));

function install(): void {
  if (missing().length === 0) return;
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  execFileSync('apt-get', ['update', '-qq'], { env });
  execFileSync('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...missing()], { env });
}

const optionsIn = (cwd: string) => ({ cwd, env: { PATH: '/usr/sbin:/usr/bin:/bin', TZ: 'UTC' }, ...user });
const postgres = (): string => globSync(PROGRAMS.postgresql)[0]!;
const mariadbIn = (cwd: string): string[] => ['--no-defaults', `--datadir=${cwd}/data`, '--innodb-log-file-size=4M'];

/** Creates the files with which every server of a kind begins, in a folder of that name. */
function initialise(root: string): void {
  const [pg, mysql] = [join(root, 'PG'), join(root, 'MYSQL')];
  execFileSync('mkdir', ['REDIS', pg, mysql], optionsIn(root));
  writeFileSync(join(root, 'password'), VARIABLES.DB_PASSWORD);
  writeFileSync(
    join(root, 'init.sql'),
    `CREATE DATABASE IF NOT EXISTS app;\nALTER USER root@localhost IDENTIFIED BY '${VARIABLES.DB_PASSWORD}';\n`,
  );
  const initdb = '-D data -U postgres -A scram-sha-256 -E UTF8 --pwfile=../password --no-sync'.split(' ');
  execFileSync(join(dirname(postgres()), 'initdb'), initdb, optionsIn(pg));
  execFileSync('mariadb-install-db', [...mariadbIn(mysql), '--skip-test-db'], { ...optionsIn(mysql), stdio: 'pipe' });
}

function commandOf(kind: DatabaseKind, cwd: string, port: string): ServerCommand {
  const options = optionsIn(cwd);
  if (kind === 'REDIS')
    return {
      argv: [PROGRAMS['redis-server'], '--bind', '127.0.0.1', '--port', port],
      options,
      ready: 'Ready to accept',
    };
  if (kind === 'PG') {
    const argv = [postgres(), '-D', 'data', '-h', '127.0.0.1', '-p', port, '-k', cwd, '-F'];
    // The signal is that of the official image.
    return { argv, options, ready: 'ready to accept connections', stopSignal: 'SIGINT' };
  }
  const onLoopback = ['--bind-address=127.0.0.1', `--port=${port}`, `--socket=${cwd}/mysql.sock`];
  const settings = [`--init-file=${dirname(cwd)}/init.sql`, '--character-set-server=utf8mb4'];
  return {
    argv: [PROGRAMS['mariadb-server'], ...mariadbIn(cwd), ...onLoopback, ...settings],
    options,
    ready: 'ready for connections',
  };
}

export interface Databases {
  /** The addresses of one server of each kind. */
  variables: Record<string, string>;
  /** Starts a further one, with fresh files. */
  startAnother(kind: DatabaseKind, port: string): Promise<RealServer>;
  stop(): Promise<void>;
}

export async function startDatabases(): Promise<Databases> {
  install();
  const root = mkdtempSync(join(tmpdir(), 'swarmscope-databases-'));
  if (isRoot) chownSync(root, NOBODY, NOBODY);
  const servers: RealServer[] = [];
  async function startAnother(kind: DatabaseKind, port: string): Promise<RealServer> {
    const cwd = join(root, `${kind}-${servers.length}`);
    execFileSync('cp', ['-a', kind, cwd], optionsIn(root));
    const server = new RealServer(commandOf(kind, cwd, port));
    servers.push(server);
    await server.act('start');
    return server;
  }
  async function stop(): Promise<void> {
    await Promise.allSettled(servers.map((server) => server.act('stop')));
    rmSync(root, { recursive: true, force: true });
  }
  const variables: Record<string, string> = {};
  try {
    initialise(root);
    const first = await freePorts(3);
    await Promise.all(
      (['REDIS', 'PG', 'MYSQL'] as const).map((kind, index) => {
        Object.assign(variables, { [`${kind}_HOST`]: '127.0.0.1', [`${kind}_PORT`]: String(first + index) });
        return startAnother(kind, String(first + index));
      }),
    );
  } catch (error) {
    await stop();
    throw error;
  }
  return { variables, startAnother, stop };
}
