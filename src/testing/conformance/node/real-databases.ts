/** Installs Debian's Redis, PostgreSQL and MariaDB if they are missing, and starts fresh ones on the loopback. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, existsSync, globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { freePorts } from '../../free-ports.ts';
import { VARIABLES } from './sample-program.ts';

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

function untilPrinted(server: ChildProcess, text: string): Promise<void> {
  return new Promise((resolve, reject) => {
    let output = '';
    for (const stream of [server.stdout, server.stderr])
      stream!.on('data', (chunk) => (output += chunk).includes(text) && resolve());
    server.on('error', reject).on('close', () => reject(new Error(`${server.spawnfile} ended:\n${output}`)));
  });
}

export interface Databases {
  variables: Record<string, string>;
  stop(): Promise<void>;
}

export async function startDatabases(): Promise<Databases> {
  install();
  const cwd = mkdtempSync(join(tmpdir(), 'swarmscope-databases-'));
  if (isRoot) chownSync(cwd, NOBODY, NOBODY);
  const options = { cwd, env: { PATH: '/usr/sbin:/usr/bin:/bin', TZ: 'UTC' }, ...user };
  const first = await freePorts(3);
  const [redis, pg, mysql] = [String(first), String(first + 1), String(first + 2)];
  const postgres = globSync(PROGRAMS.postgresql)[0]!;
  const mariadb = ['--no-defaults', `--datadir=${cwd}/mysql`];
  writeFileSync(join(cwd, 'password'), VARIABLES.DB_PASSWORD);
  writeFileSync(
    join(cwd, 'init.sql'),
    `CREATE DATABASE app;\nALTER USER root@localhost IDENTIFIED BY '${VARIABLES.DB_PASSWORD}';\n`,
  );
  const initdb = '-D pg -U postgres -A scram-sha-256 -E UTF8 --pwfile=password --no-sync'.split(' ');
  execFileSync(join(dirname(postgres), 'initdb'), initdb, options);
  execFileSync('mariadb-install-db', [...mariadb, '--skip-test-db'], { ...options, stdio: 'pipe' });

  const onLoopback = ['--bind-address=127.0.0.1', `--port=${mysql}`, `--socket=${cwd}/mysql.sock`];
  const servers = [
    spawn(PROGRAMS['redis-server'], ['--bind', '127.0.0.1', '--port', redis], options),
    spawn(postgres, ['-D', 'pg', '-h', '127.0.0.1', '-p', pg, '-k', cwd, '-F'], options),
    spawn(
      PROGRAMS['mariadb-server'],
      [...mariadb, ...onLoopback, `--init-file=${cwd}/init.sql`, '--character-set-server=utf8mb4'],
      options,
    ),
  ];
  const closed = servers.map((server) => once(server, 'close'));
  async function stop(): Promise<void> {
    for (const server of servers) server.kill();
    await Promise.allSettled(closed);
    rmSync(cwd, { recursive: true, force: true });
  }
  try {
    const texts = ['Ready to accept', 'ready to accept connections', 'ready for connections'];
    await Promise.all(servers.map((server, index) => untilPrinted(server, texts[index]!)));
  } catch (error) {
    await stop();
    throw error;
  }
  const hosts = { REDIS_HOST: '127.0.0.1', PG_HOST: '127.0.0.1', MYSQL_HOST: '127.0.0.1' };
  return { variables: { ...hosts, REDIS_PORT: redis, PG_PORT: pg, MYSQL_PORT: mysql }, stop };
}
