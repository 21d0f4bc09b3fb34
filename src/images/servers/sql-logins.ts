/** Whom a SQL server lets in: its limit of connections, and its accounts and databases. */
import type { LoginRefusal } from '../../engine/runtime/sockets.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { globalSetting, initialSettings } from '../sql/settings.ts';
import { type Failure, fatal, type Login } from '../sql/wire/backend.ts';
import { secretVariable } from './http-server.ts';
import { flavourOf, type Serving } from './sql-server.ts';

const isLocal = (address: string): boolean => address.startsWith('127.');

/** PostgreSQL trusts connections from inside the container. */
export const isTrusted = ({ kind, server }: Serving, address: string): boolean =>
  server.data.trust || (kind.name === 'postgres' && isLocal(address));

const limitOf = ({ context, kind, server }: Serving): number =>
  Number(globalSetting(flavourOf(context, kind, server), 'max_connections'));

/** The connections that only the superuser gets. MySQL's is beyond `max_connections`, and PostgreSQL's are within it. */
const RESERVED = { postgres: 3, mysql: 1 };

const TOO_MANY = {
  postgres: fatal('53300', 'sorry, too many clients already'),
  mysql: fatal('53300', 'Too many connections', '1040 (08004): Too many connections'),
};

/** Gives a client a connection, before the server knows who it is. */
export function admit(serving: Serving, id: number, address: string): Failure | null {
  const { context, kind, server } = serving;
  if (server.initFiles && !isLocal(address)) return fatal('57P03', 'the database system is starting up');
  if (server.connections.has(id)) return null;
  if (server.connections.size >= limitOf(serving) + (kind.name === 'mysql' ? RESERVED.mysql : 0))
    return TOO_MANY[kind.name];
  const settings = initialSettings(flavourOf(context, kind, server));
  server.connections.set(id, { id, user: '', database: '', settings, defaults: settings });
  return null;
}

/** Logs an admitted connection in. A readiness check gets no caption for its refusal. */
export function logIn(
  serving: Serving,
  id: number,
  address: string,
  login: Login,
  notes: string[],
  isCheck = false,
): Failure | null {
  const { context, server } = serving;
  const refusal = refusalOf(serving, login, address, notes);
  if (!refusal) context.sockets.reportLogin?.(id, null);
  else if (!server.initFiles && !isCheck) context.sockets.reportLogin?.(id, wrongPartOf(serving, login, refusal));
  const connection = server.connections.get(id)!;
  if (refusal || connection.user !== '') return refusal;
  Object.assign(connection, { user: login.user, database: login.database });
  return reservedFrom(serving, login.user);
}

function reservedFrom(serving: Serving, user: string): Failure | null {
  const { context, kind, server } = serving;
  const open = limitOf(serving) - (kind.name === 'postgres' ? RESERVED.postgres : 0);
  if (server.connections.size <= open || user === kind.owner(context).user) return null;
  if (kind.name === 'mysql') return TOO_MANY.mysql;
  const isOlder = Number.parseInt(kind.version(context), 10) < 16;
  const holders = isOlder ? 'non-replication superuser connections' : 'roles with the SUPERUSER attribute';
  return fatal('53300', `remaining connection slots are reserved for ${holders}`);
}

function refusalOf(serving: Serving, login: Login, address: string, notes: string[]): Failure | null {
  const { context, kind, server } = serving;
  const { data } = server;
  const { user, database, password } = login;
  const expected = ownValue(data.passwords, user);
  if (kind.name === 'postgres' && isLocal(address) && expected === undefined && !data.skipped.includes(user))
    return fatal('28000', `role "${user}" does not exist`);
  const isRight = (): boolean =>
    expected !== undefined && (typeof password === 'string' ? password === expected : password(expected));
  if (!isTrusted(serving, address) && !isRight()) {
    const denied = `1045 (28000): Access denied for user '${user}'@'${address}' (using password: ${password ? 'YES' : 'NO'})`;
    const isMysql = kind.name === 'mysql' && !context.earlier.includes('standInCode');
    const message = isMysql ? denied.replace(/^.*?: /, '') : `password authentication failed for user "${user}"`;
    return fatal('28P01', message, denied);
  }
  if (database === '' || data.databases.includes(database)) return null;
  if (data.skipped.some((word) => /^(database|source|i)$/.test(word))) {
    notes.push(`swarmscope: the database ${database} is assumed to exist, because a skipped step may have created it.`);
    return null;
  }
  const mysql =
    user === 'root'
      ? `1049 (42000): Unknown database '${database}'`
      : `1044 (42000): Access denied for user '${user}'@'%' to database '${database}'`;
  const message = kind.name === 'mysql' ? mysql.replace(/^.*?: /, '') : `database "${database}" does not exist`;
  return fatal('3D000', message, mysql);
}

/** Says which part of a refused login is wrong, and how the server came by its own value. */
function wrongPartOf({ context, kind, server }: Serving, login: Login, { code }: Failure): LoginRefusal {
  const { data, file, seeded } = server;
  const password = ownValue(data.passwords, login.user);
  const part = code === '3D000' ? 'database' : password === undefined ? 'user' : 'password';
  const setting = kind.variableFor(context, part, login.user);
  const configured = setting && secretVariable(context, setting);
  const isIgnored = part === 'password' ? configured && configured !== password : configured === login[part];
  const stored = part === 'password' ? password : undefined;
  return { part, given: login[part], stored, setting, keptIn: isIgnored && !seeded ? file : undefined };
}
