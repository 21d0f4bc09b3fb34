/** `SET`, `RESET`, `SHOW` and MySQL's `@@name`. */
import type { SqlResult } from '../../../lib/clients/psql.ts';
import { ownValue } from '../../../lib/go-template/own-value.ts';
import { SqlError } from '../errors.ts';
import { done, isMysql, type Session } from '../session.ts';
import { globalSetting, ISOLATION, knownSettings, settingOf } from '../settings.ts';
import { begin, commit } from '../store/transactions.ts';
import { lacking } from '../syntax/parse.ts';
import { BIGINT, TEXT } from '../values/types.ts';

const ALIASES: Readonly<Record<string, string>> = {
  tx_isolation: 'transaction_isolation',
  'time zone': 'timezone',
  server_version: 'version',
};

const nameOf = (given: string): string => ownValue(ALIASES, given.toLowerCase()) ?? given.toLowerCase();

/** Returns a value as the server shows it. */
export function checkedSetting(session: Session, name: string, text: string): string {
  const setting = ownValue(knownSettings(session), name) ?? lacking(`the setting ${name}`);
  const value = setting.read(text);
  if (value === undefined) lacking(`${name} = ${text}`);
  if (value !== null) return value;
  const mysql = /time|conn/.test(name)
    ? `1232 (42000): Incorrect argument type to variable '${name}'`
    : `1231 (42000): Variable '${name}' can't be set to the value of '${text}'`;
  throw new SqlError('22023', `invalid value for parameter "${name}": "${text}"`, mysql);
}

/** `scope` is `GLOBAL`, `LOCAL` or `SESSION`. A null `text` asks for the default. */
export function assign(session: Session, scope: string, given: string, text: string | null): string {
  const { connection } = session;
  const name = nameOf(given);
  const isGlobal = /^global$/i.test(scope);
  const value = checkedSetting(
    session,
    name,
    text ?? (isMysql(session) ? globalSetting(session, name) : ownValue(connection.defaults, name)) ?? '',
  );
  if (knownSettings(session)[name]!.isGlobal && !(isGlobal && isMysql(session)))
    throw new SqlError(
      '55P02',
      `parameter "${name}" cannot be changed without restarting the server`,
      `1229 (HY000): Variable '${name}' is a GLOBAL variable and should be set with SET GLOBAL`,
    );
  const transaction = begin(session, 'statement');
  if (isGlobal) session.flags[name] = value;
  else if (/^local$/i.test(scope) && !isMysql(session))
    transaction.settings = { ...transaction.settings, [name]: value };
  else {
    if (name === 'autocommit' && value === '1' && settingOf(session, name) === '0') commit(session);
    connection.settings = { ...connection.settings, [name]: value };
    if (transaction.settings) transaction.settings = { ...transaction.settings, [name]: value };
  }
  return value;
}

const ASSIGNMENT = {
  postgres: /^(?:(session|local) )?(time zone(?= )|[\w.]+(?= ?=| to ))(?: ?= ?| to | )(.+)$/,
  mysql: /^(?:(?:@@)?(global|session|local)[ .]|@@)?(\w+) ?:?= ?(.+)$/i,
};

/** `list` is what follows `SET`. */
export function set(session: Session, list: string): SqlResult {
  const parts = isMysql(session) ? list.split(/ ?, ?(?=[^']*(?:'[^']*'[^']*)*$)/) : [list];
  for (const part of parts) {
    if (/^NAMES '?utf8/i.test(part)) continue;
    const [, scope = '', name = '', value = ''] = ASSIGNMENT[session.dialect].exec(part) ?? lacking();
    if (isMysql(session) && /^[^'].*[ (]|^@/.test(value)) lacking('an expression as the value of a setting');
    const text = /^'(.*)'$/s.exec(value)?.[1]?.replaceAll("''", "'") ?? value;
    assign(session, scope, name, /^default$/i.test(value) ? null : text);
  }
  return done('SET');
}

/** Returns whether a level is REPEATABLE READ. */
export const isRepeatable = (session: Session, level: string): boolean =>
  /^repeatable/i.test(checkedSetting(session, ISOLATION[session.dialect], level));

/** `SET TRANSACTION`. Without a scope, it concerns PostgreSQL's current transaction, and MySQL's next. */
export function setIsolation(session: Session, scope: string | undefined, level: string): SqlResult {
  const transaction = begin(session, 'statement');
  if (scope) assign(session, scope, ISOLATION[session.dialect], level);
  else if (isMysql(session) ? transaction.isRepeatable !== undefined : transaction.hasQueried)
    throw new SqlError(
      '25001',
      'SET TRANSACTION ISOLATION LEVEL must be called before any query',
      "1568 (25001): Transaction characteristics can't be changed while a transaction is in progress",
    );
  else if (isMysql(session)) session.connection.isNextRepeatable = isRepeatable(session, level);
  else transaction.isRepeatable = isRepeatable(session, level);
  return done('SET');
}

export function shownSetting(session: Session, given: string, scope = ''): string {
  const name = nameOf(given);
  if (name === 'transaction_isolation' && !isMysql(session)) {
    const level = session.connection.transaction?.isRepeatable;
    return level === undefined ? settingOf(session, ISOLATION.postgres)! : level ? 'repeatable read' : 'read committed';
  }
  return (/^global$/i.test(scope) ? globalSetting : settingOf)(session, name) ?? lacking(`the setting ${name}`);
}

/** MySQL's `SELECT @@a, @@global.b AS c`. */
export function selectSettings(session: Session, list: string): SqlResult {
  const items = list
    .split(/ ?, ?/)
    .map((item) => /^(@@(?:(\w+)\.)?(\w+))(?: (?:AS )?(\w+))?$/i.exec(item) ?? lacking());
  const cells = items.map(([, , scope, name]) => shownSetting(session, name!, scope));
  const row = cells.map((cell, i) => (/^\d+$/.test(cell) && items[i]![3] !== 'version' ? Number(cell) : cell));
  const fields = row.map((cell) => (typeof cell === 'number' ? BIGINT : TEXT));
  return { tag: '', columns: items.map(([, title, , , alias]) => alias ?? title!), fields, rows: [row] };
}

/** MySQL's `SHOW VARIABLES`, which knows only the simulated settings and those that a flag has given. */
export function showVariables(session: Session, scope: string | undefined, like: string): SqlResult {
  const pattern = new RegExp(`^${like.replace(/%+/g, '.*')}$`, 'i');
  const names = Object.keys({ ...knownSettings(session), ...session.settings }).filter((name) => pattern.test(name));
  if (names.length === 0) lacking();
  const shown = (name: string): string => {
    const value = shownSetting(session, name, scope);
    return /^(autocommit|foreign_key_checks|innodb_snapshot_isolation)$/.test(name)
      ? ['OFF', 'ON'][Number(value)]!
      : value;
  };
  return { tag: '', columns: ['Variable_name', 'Value'], rows: names.sort().map((name) => [name, shown(name)]) };
}
