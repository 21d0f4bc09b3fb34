/**
 * Postgres and MySQL. They initialize an empty data directory, then accept queries. The data is on the volume, so
 * tables outlive the container on the same machine and are missing on another.
 * A request is a line `startup user=U database=D password=P` followed by SQL. The response is JSON (`SqlAnswer`).
 */
import type { SqlAnswer } from '../../../lib/clients/psql.ts';
import type { Micros } from '../../../protocol/events.ts';
import { milliseconds } from '../../kernel/time.ts';
import { endsOnSignal, imageParts, jsonObject, secretVariable, variable } from './http-server.ts';
import type { Program, ProgramContext } from './program.ts';
import { type AppRequest, textRequest, textResponse } from './sockets.ts';
import { runSql, type Tables } from './sql.ts';

/** A database's data on disk. */
interface Files {
  initialised?: boolean;
  user?: string;
  password?: string;
  /** Connections need no password. */
  trust?: boolean;
  /** A second account, for an application. */
  application?: { user: string; password: string };
  tables?: Tables;
}

interface DatabaseState {
  ready: boolean;
}

const INITIALISE_TIME: Micros = milliseconds(1400);
const START_TIME: Micros = milliseconds(250);

interface Kind {
  name: string;
  port: number;
  path: string;
  /** Returns the initial user, or null and `problem` if required variables are missing. */
  setUp(context: ProgramContext): Required<Pick<Files, 'user' | 'password' | 'trust'>> | { problem: string[] };
  /** Returns the additional account that the environment requests. */
  application?(context: ProgramContext): Files['application'];
  begins(context: ProgramContext, isNew: boolean): string[];
  ready(context: ProgramContext): string;
  stopped: string;
}

function database(kind: Kind): Program<DatabaseState> {
  return {
    name: kind.name,
    start(context) {
      const files = context.storage(kind.path) as Files;
      const isNew = files.initialised !== true;
      if (isNew) {
        const access = kind.setUp(context);
        if ('problem' in access) {
          for (const line of access.problem) context.log('stderr', line);
          context.exit(1);
          return { ready: false };
        }
        Object.assign(files, { ...access, tables: {} });
        const application = kind.application?.(context);
        if (application) files.application = application;
      }
      for (const line of kind.begins(context, isNew)) context.log('stdout', line);
      context.schedule(isNew ? INITIALISE_TIME : START_TIME, 'ready');
      return { ready: false };
    },
    timer(context, state) {
      const files = context.storage(kind.path) as Files;
      files.initialised = true;
      state.ready = true;
      context.log('stderr', kind.ready(context));
      context.sockets.listen(kind.port);
    },
    request(context, _state, { connection, request, peer }) {
      const files = context.storage(kind.path) as Files;
      // The images trust connections from inside the container.
      const answer = answerTo(files, request.body, peer.address.startsWith('127.'));
      if (!answer.ok) context.log('stderr', `${answer.severity}:  ${answer.message}`);
      context.sockets.respond(connection, textResponse(JSON.stringify(answer)));
    },
    signal(context, state, signal) {
      if (signal === 'TERM' || signal === 'INT') context.log('stderr', kind.stopped);
      return endsOnSignal(context, state, signal);
    },
  };
}

function answerTo(files: Files, text: string, isLocal: boolean): SqlAnswer {
  const newline = text.indexOf('\n');
  const first = newline < 0 ? text : text.slice(0, newline);
  const startup = /^startup user=(\S*) database=(\S*) password=(.*)$/.exec(first);
  if (!startup) return { ok: false, severity: 'FATAL', message: 'invalid length of startup packet' };
  const [, user = '', , password = ''] = startup;
  const { application } = files;
  const isKnown =
    (user === files.user && (password === files.password || files.password === '')) ||
    (application !== undefined && user === application.user && password === application.password);
  if (isLocal && user !== files.user && user !== application?.user)
    return { ok: false, severity: 'FATAL', message: `role "${user}" does not exist` };
  if (!files.trust && !isLocal && !isKnown)
    return { ok: false, severity: 'FATAL', message: `password authentication failed for user "${user}"` };
  return runSql((files.tables ??= {}), text.slice(first.length + 1));
}

/** Builds a request from the credentials and a query. */
export function sqlRequest(user: string, password: string, database: string, query: string): AppRequest {
  return textRequest(`startup user=${user} database=${database} password=${password}\n${query}`);
}

/** Parses a database's response. Returns null if it came from something else. */
export function sqlAnswerOf(body: string): SqlAnswer | null {
  const answer = jsonObject(body);
  return typeof answer?.ok === 'boolean' ? (answer as SqlAnswer) : null;
}

export const postgres = database({
  name: 'postgres',
  port: 5432,
  path: '/var/lib/postgresql/data',
  setUp(context) {
    const user = variable(context, 'POSTGRES_USER') ?? 'postgres';
    const password = secretVariable(context, 'POSTGRES_PASSWORD') ?? '';
    const trust = variable(context, 'POSTGRES_HOST_AUTH_METHOD') === 'trust';
    if (password !== '' || trust) return { user, password, trust };
    return {
      problem: [
        'Error: Database is uninitialized and superuser password is not specified.',
        '       You must specify POSTGRES_PASSWORD to a non-empty value for the',
        '       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".',
      ],
    };
  },
  begins: (_context, isNew) =>
    isNew
      ? [
          'initdb: creating database files in /var/lib/postgresql/data',
          'PostgreSQL init process complete; ready for start up.',
        ]
      : ['PostgreSQL Database directory appears to contain a database; Skipping initialization'],
  ready: () => 'LOG:  database system is ready to accept connections',
  stopped: 'LOG:  received smart shutdown request',
});

function prefixOf(context: ProgramContext): string {
  return imageParts(context).repository.includes('mariadb') ? 'MARIADB' : 'MYSQL';
}

/** MariaDB takes variables under either name. */
function mysqlSetting(context: ProgramContext, name: string): string | undefined {
  return secretVariable(context, `${prefixOf(context)}_${name}`) ?? secretVariable(context, `MYSQL_${name}`);
}

export const mysql = database({
  name: 'mysql',
  port: 3306,
  path: '/var/lib/mysql',
  application(context) {
    const user = mysqlSetting(context, 'USER');
    return user ? { user, password: mysqlSetting(context, 'PASSWORD') ?? '' } : undefined;
  },
  setUp(context) {
    const prefix = prefixOf(context);
    const given = (name: string): string | undefined => mysqlSetting(context, name);
    const password = given('ROOT_PASSWORD');
    if (password !== undefined) return { user: 'root', password, trust: false };
    if (given('ALLOW_EMPTY_PASSWORD')) return { user: 'root', password: '', trust: true };
    if (given('RANDOM_ROOT_PASSWORD')) {
      const rng = context.random('passwords');
      const random = Array.from({ length: 4 }, () => rng.next().toString(36))
        .join('')
        .slice(0, 24);
      context.log('stdout', `[Note] [Entrypoint]: GENERATED ROOT PASSWORD: ${random}`);
      return { user: 'root', password: random, trust: false };
    }
    return {
      problem: [
        '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified',
        '    You need to specify one of the following as an environment variable:',
        `    - ${prefix}_ROOT_PASSWORD`,
        `    - ${prefix}_ALLOW_EMPTY_PASSWORD`,
        `    - ${prefix}_RANDOM_ROOT_PASSWORD`,
      ],
    };
  },
  begins: (_context, isNew) =>
    isNew ? ['[Note] [Entrypoint]: Initializing database files'] : ['[Note] [Entrypoint]: Starting server'],
  ready: () => '[System] [Server] /usr/sbin/mysqld: ready for connections. port: 3306',
  stopped: '[System] [Server] Received SHUTDOWN from user <via user signal>.',
});
