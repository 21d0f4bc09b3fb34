/**
 * The differences between the images of PostgreSQL and MySQL: their variables, their log lines, and the settings that they
 * refuse. Sources: `docker-entrypoint.sh` of `docker-library/postgres` and `docker-library/mysql`, and MySQL's release notes.
 */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { LoginRefusal } from '../../engine/runtime/sockets.ts';
import { originOf } from '../catalogue/metadata.ts';
import { removedMysqlFlag } from '../catalogue/old-options.ts';
import { POSTGRES_DATA, postgresFolder } from '../catalogue/stores-postgres.ts';
import type { Dialect, ServerData } from '../sql/data.ts';
import { imageParts, secretVariable, variable } from './http-server.ts';

export interface DatabaseImage {
  name: Dialect;
  port: number;
  portVariable: string;
  version(context: ProgramContext): string;
  dataDirectory(context: ProgramContext, settings: Readonly<Record<string, string>>): string;
  /** Returns the lines with which the entry point or the server refuses to start, or null. */
  refusal(context: ProgramContext, argv: readonly string[], data: ServerData | null): string | null;
  /** Returns the accounts and databases of a new data directory, or the error if required variables are missing. */
  setUp(context: ProgramContext): Pick<ServerData, 'trust' | 'passwords' | 'databases'> | string;
  /** The superuser, and the database in which the init files run. */
  owner(context: ProgramContext): { user: string; database: string };
  /** Returns the variable that sets up this part of a user's login, if one does. */
  variableFor(context: ProgramContext, part: LoginRefusal['part'], user: string): string | undefined;
  notEmpty(directory: string): string;
  /** The start of a line of the entry point. */
  prefix: string;
  begins(directory: string, isNew: boolean): string;
  initialised: string;
  ready(port: number): string;
  stopped: string;
  /** What it logs on SIGINT, if that differs. */
  interrupted?: string;
}

/** A build or a new tag keeps the version of its origin. */
function originName(context: ProgramContext): { repository: string; tag: string } {
  return context.image?.origin ? originOf(context.image) : imageParts(context);
}

/** The checks of the entry points' `file_env`. */
function fileProblem(context: ProgramContext, names: RegExp): string | null {
  for (const entry of context.config.env) {
    const [, name = '', file = ''] = /^(\w+)_FILE=(.+)$/.exec(entry) ?? [];
    if (!names.test(name)) continue;
    if (variable(context, name)) return `error: both ${name} and ${name}_FILE are set (but are exclusive)`;
    if (!context.files.stat(file)) return `/usr/local/bin/docker-entrypoint.sh: ${file}: No such file or directory`;
  }
  return null;
}

/** Before version 10, the major version had two numbers. */
const majorOf = (version: string): string => /^9\.\d+|^\d+/.exec(version)?.[0] ?? version;

export const POSTGRES: DatabaseImage = {
  name: 'postgres',
  port: 5432,
  portVariable: 'PGPORT',
  version(context) {
    const { tag } = originName(context);
    return /pg(\d+)/.exec(tag)?.[1] ?? /^\d+(\.\d+)*/.exec(tag)?.[0] ?? '17.4';
  },
  dataDirectory(context) {
    const major = majorOf(this.version(context));
    const given = context.config.env.findLast((entry) => entry.startsWith('PGDATA='))?.slice(7) || POSTGRES_DATA;
    return postgresFolder(given, major);
  },
  refusal(context, _argv, data) {
    const version = this.version(context);
    if (data && majorOf(data.version) !== majorOf(version))
      return `FATAL:  database files are incompatible with server\nDETAIL:  The data directory was initialized by PostgreSQL version ${majorOf(data.version)}, which is not compatible with this version ${version}.`;
    const isOldMount = context.config.mounts.some(
      ({ source, target }) => target === POSTGRES_DATA && !/^[0-9a-f]{64}$/.test(source),
    );
    if (isOldMount && !data && this.dataDirectory(context, {}) === `/var/lib/postgresql/${majorOf(version)}/docker`)
      return `Error: in 18+, these Docker images are configured to store database data in a\n       format which is compatible with "pg_ctlcluster".\n\n       Counter to that, there appears to be PostgreSQL data in:\n         ${POSTGRES_DATA} (unused mount/volume)`;
    const { user } = this.owner(context);
    if (!data && user.startsWith('pg_'))
      return `initdb: error: superuser name "${user}" is disallowed; role names cannot begin with "pg_"`;
    return fileProblem(context, /^POSTGRES_(PASSWORD|USER|DB|INITDB_ARGS)$/);
  },
  owner(context) {
    const user = secretVariable(context, 'POSTGRES_USER') || 'postgres';
    return { user, database: secretVariable(context, 'POSTGRES_DB') || user };
  },
  setUp(context) {
    const { user, database } = this.owner(context);
    const password = secretVariable(context, 'POSTGRES_PASSWORD') ?? '';
    const trust = variable(context, 'POSTGRES_HOST_AUTH_METHOD') === 'trust';
    const databases = ['postgres', 'template0', 'template1', database];
    if (password !== '' || trust) return { trust, passwords: { [user]: password }, databases };
    return [
      'Error: Database is uninitialized and superuser password is not specified.',
      '       You must specify POSTGRES_PASSWORD to a non-empty value for the',
      '       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".',
    ].join('\n');
  },
  variableFor(context, part, user) {
    if (part === 'password') return user === this.owner(context).user ? 'POSTGRES_PASSWORD' : undefined;
    return part === 'user' ? 'POSTGRES_USER' : 'POSTGRES_DB';
  },
  notEmpty: (directory) => `initdb: error: directory "${directory}" exists but is not empty`,
  prefix: '',
  begins: (directory, isNew) =>
    isNew
      ? `initdb: creating database files in ${directory}`
      : 'PostgreSQL Database directory appears to contain a database; Skipping initialization',
  initialised: 'PostgreSQL init process complete; ready for start up.',
  ready: () => 'LOG:  database system is ready to accept connections',
  stopped: 'LOG:  received smart shutdown request',
  interrupted: 'LOG:  received fast shutdown request',
};

export const isMariaDb = (context: ProgramContext): boolean => originName(context).repository.includes('mariadb');

const prefixOf = (context: ProgramContext): string => (isMariaDb(context) ? 'MARIADB' : 'MYSQL');

/** MariaDB takes variables under either name. */
function mysqlSetting(context: ProgramContext, name: string): string | undefined {
  return secretVariable(context, `${prefixOf(context)}_${name}`) ?? secretVariable(context, `MYSQL_${name}`);
}

/** The releases that an upgrade cannot skip. */
const MYSQL_STOPS = [5.6, 5.7, 8.0, 8.4];

/** Simplified: from 9 on, only the major version counts. */
function seriesOf(version: string): number {
  const series = version === '5' ? 5.7 : Number.parseFloat(version);
  return series < 9 ? series : Math.floor(series);
}

/** Returns the lines with which MySQL refuses the data of another release, or null. */
function versionProblem(written: string, own: string): string | null {
  const [from, to] = [seriesOf(written), seriesOf(own)];
  const skipped = MYSQL_STOPS.find((stop) => from < stop && stop < to);
  if (from <= to && skipped === undefined) return null;
  const error =
    from < to
      ? `Invalid MySQL server upgrade: Cannot upgrade from ${written} to ${own}.`
      : to < 8 && from >= 8
        ? 'Table flags are 0 in the data dictionary but the flags in file ./ibdata1 are 0x4800!'
        : `Invalid MySQL server downgrade: Cannot downgrade from ${written} to ${own}.`;
  const note = from < to ? `Upgrade to ${skipped!.toFixed(1)} first.` : 'An older release cannot read it.';
  return `swarmscope: MySQL ${written} has written this data. ${note}\n[ERROR] [InnoDB] ${error}\n[ERROR] [Server] Aborting`;
}

export const MYSQL: DatabaseImage = {
  name: 'mysql',
  port: 3306,
  portVariable: 'MYSQL_TCP_PORT',
  version(context) {
    const { repository, tag } = originName(context);
    if (repository === 'mysql' && /^(8|lts)(-|$)/.test(tag)) return '8.4';
    return /^\d+(\.\d+)*/.exec(tag)?.[0] ?? '9.2.0';
  },
  dataDirectory: (_context, { datadir }) => datadir ?? '/var/lib/mysql',
  refusal(context, argv, data) {
    const problem = fileProblem(context, /^(MYSQL|MARIADB)_(ROOT_PASSWORD|ROOT_HOST|USER|PASSWORD|DATABASE)$/);
    if (problem !== null || originName(context).repository !== 'mysql') return problem;
    const removed = removedMysqlFlag(Number.parseFloat(this.version(context)), argv);
    if (removed !== undefined) {
      const error = removed.includes('=')
        ? `[MY-000067] [Server] unknown variable '${removed}'`
        : `[MY-000068] [Server] unknown option '--${removed}'`;
      return `[ERROR] ${error}.\n[ERROR] [MY-010119] [Server] Aborting`;
    }
    if (data && !context.earlier.includes('standInCode')) return versionProblem(data.version, this.version(context));
    if (data || mysqlSetting(context, 'USER') !== 'root') return null;
    return '[ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user';
  },
  owner: (context) => ({ user: 'root', database: mysqlSetting(context, 'DATABASE') ?? '' }),
  setUp(context) {
    const prefix = prefixOf(context);
    const given = (name: string): string => mysqlSetting(context, name) ?? '';
    let root = given('ROOT_PASSWORD');
    const trust = !root && Boolean(given('ALLOW_EMPTY_PASSWORD') || given('ALLOW_EMPTY_ROOT_PASSWORD'));
    if (!root && !trust && given('RANDOM_ROOT_PASSWORD')) {
      const rng = context.random('passwords');
      root = Array.from({ length: 4 }, () => rng.next().toString(36))
        .join('')
        .slice(0, 24);
      context.log('stdout', `[Note] [Entrypoint]: GENERATED ROOT PASSWORD: ${root}`);
    }
    if (!root && !trust)
      return [
        '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified',
        '    You need to specify one of the following as an environment variable:',
        ...['ROOT_PASSWORD', 'ALLOW_EMPTY_PASSWORD', 'RANDOM_ROOT_PASSWORD'].map((name) => `    - ${prefix}_${name}`),
      ].join('\n');
    const [user, password] = [given('USER'), given('PASSWORD')];
    if (user && !password)
      context.log(
        'stderr',
        '[Warn] [Entrypoint]: MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created',
      );
    const databases = ['information_schema', 'mysql', 'performance_schema', 'sys', given('DATABASE')];
    return { trust, passwords: { ...(user && password && { [user]: password }), root }, databases };
  },
  variableFor(context, part, user) {
    const isOfRoot = part === 'password' && user === 'root';
    if (part === 'password' && !isOfRoot && user !== mysqlSetting(context, 'USER')) return undefined;
    const names = [prefixOf(context), 'MYSQL'].map(
      (prefix) => `${prefix}_${isOfRoot ? 'ROOT_' : ''}${part.toUpperCase()}`,
    );
    return names.find((name) => secretVariable(context, name) !== undefined) ?? names[0];
  },
  notEmpty: () =>
    '[ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.',
  prefix: '[Note] [Entrypoint]: ',
  begins: (_directory, isNew) => (isNew ? 'Initializing database files' : 'Starting server'),
  initialised: 'MySQL init process done. Ready for start up.',
  ready: (port) => `[System] [Server] /usr/sbin/mysqld: ready for connections. port: ${port}`,
  stopped: '[System] [Server] Received SHUTDOWN from user <via user signal>.',
};
