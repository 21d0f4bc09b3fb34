/** The settings that are simulated, with their defaults. A connection starts with the server's, and may change some. */
import { ownValue } from '../../lib/go-template/own-value.ts';
import type { Dialect, Settings } from './data.ts';
import type { Session } from './session.ts';

/** A server, as far as its settings depend on it. `settings` are its flags, and its `version`. */
export type Flavour = Pick<Session, 'dialect' | 'isMariaDb' | 'settings'>;

/** The value as the server shows it, or null if that is invalid, or undefined if it is not simulated. */
type Reading = string | null | undefined;

export interface Setting {
  readonly initial: string;
  read(text: string): Reading;
  /** It belongs to the whole server, and not to a connection. */
  readonly isGlobal?: boolean;
}

const MILLISECONDS = { d: 86_400_000, h: 3_600_000, min: 60_000, s: 1000, ms: 1, us: 0.001 };

/** Reads one of PostgreSQL's durations, such as `1500` or `5min`. */
export function millisecondsOf(text: string): number {
  const [, count, unit = 'ms'] = /^(\d+\.?\d*) *(d|h|min|s|ms|us)?$/.exec(text.trim()) ?? [];
  return Math.round(Number(count) * MILLISECONDS[unit as keyof typeof MILLISECONDS]);
}

const duration: Setting = {
  initial: '0',
  read(text) {
    const total = millisecondsOf(text);
    if (!(total < 2 ** 31)) return null;
    const [unit, size] = Object.entries(MILLISECONDS).find(([, one]) => total % one === 0)!;
    return total === 0 ? '0' : `${total / size}${unit}`;
  },
};

const number = (initial: number, least: number, pattern = /^\d+$/): Setting => ({
  initial: String(initial),
  read: (text) => (pattern.test(text) ? String(Math.max(least, Number(text))) : null),
});

const toggle = (isOn: boolean): Setting => ({
  initial: String(Number(isOn)),
  read: (text) => (/^(1|on|true)$/i.test(text) ? '1' : /^(0|off|false)$/i.test(text) ? '0' : null),
});

/** Only values that mean the same as its default are simulated. */
const fixed = (initial: string, same: RegExp): Setting => ({
  initial,
  read: (text) => (same.test(text) ? initial : undefined),
});

/** No value changes an answer here. */
const free = (initial: string): Setting => ({ initial, read: (text) => text });

const isolation = (initial: string, spell: (level: string) => string): Setting => ({
  initial,
  read(text) {
    if (/^(read[ -]committed|repeatable[ -]read)$/i.test(text)) return spell(text);
    return /^(serializable|read[ -]uncommitted)$/i.test(text) ? undefined : null;
  },
});

const UTC = /^((Etc\/)?(UTC|GMT)|SYSTEM|(interval ')?[+-]?00?(:00)?('.*)?)$/i;

const POSTGRES: Readonly<Record<string, Setting>> = {
  max_connections: { ...number(100, 1), isGlobal: true },
  statement_timeout: duration,
  lock_timeout: duration,
  idle_in_transaction_session_timeout: duration,
  idle_session_timeout: duration,
  transaction_timeout: fixed('0', /^0$/),
  default_transaction_isolation: isolation('read committed', (level) => level.toLowerCase()),
  client_encoding: fixed('UTF8', /^'?(utf-?8|unicode)'?$/i),
  datestyle: fixed('ISO, MDY', /^iso(, ?mdy)?$/i),
  intervalstyle: fixed('postgres', /^postgres$/i),
  timezone: fixed('Etc/UTC', UTC),
  search_path: fixed('"$user", public', /^("\$user", ?)?public$/),
  standard_conforming_strings: fixed('on', /^(on|true)$/i),
  default_tablespace: fixed('', /^$/),
  default_table_access_method: fixed('heap', /^heap$/),
  application_name: free(''),
  client_min_messages: free('notice'),
  check_function_bodies: free('on'),
  row_security: free('on'),
  xmloption: free('content'),
};

const INNODB: Readonly<Record<string, Setting>> = {
  max_connections: { ...number(151, 1), isGlobal: true },
  innodb_lock_wait_timeout: number(50, 1),
  wait_timeout: number(28_800, 1),
  transaction_isolation: isolation('REPEATABLE-READ', (level) => level.toUpperCase().replace(' ', '-')),
  autocommit: toggle(true),
  foreign_key_checks: toggle(true),
  time_zone: fixed('SYSTEM', UTC),
};

const MYSQL = { ...INNODB, lock_wait_timeout: number(31_536_000, 1), max_execution_time: number(0, 0) };

const mariaDb = (checksSnapshots: boolean): Readonly<Record<string, Setting>> => ({
  ...INNODB,
  max_connections: { ...number(151, 10), isGlobal: true },
  lock_wait_timeout: number(86_400, 0),
  max_statement_time: number(0, 0, /^\d+\.?\d*$/),
  innodb_snapshot_isolation: toggle(checksSnapshots),
});
const [MARIADB, MARIADB_BEFORE_11_6] = [mariaDb(true), mariaDb(false)];

export function knownSettings({ dialect, isMariaDb, settings }: Flavour): Readonly<Record<string, Setting>> {
  if (!isMariaDb) return dialect === 'postgres' ? POSTGRES : MYSQL;
  return /^(10\b|11\.[0-5]\b)/.test(settings.version!) ? MARIADB_BEFORE_11_6 : MARIADB;
}

/** Whether a server's flag has its effect here. */
export const isSimulated = (server: Flavour, name: string): boolean =>
  typeof ownValue(knownSettings(server), name)?.read(server.settings[name] ?? '') === 'string';

/** Returns the server's value: that of a flag or of `SET GLOBAL`, or the default. */
export function globalSetting(server: Flavour, name: string): string | undefined {
  const [known, given] = [ownValue(knownSettings(server), name), ownValue(server.settings, name)];
  return known ? ((given === undefined ? undefined : known.read(given)) ?? known.initial) : given;
}

/** Returns the settings of a new connection, which a later `SET GLOBAL` does not reach. */
export function initialSettings(server: Flavour): Settings {
  const names = Object.entries(knownSettings(server)).flatMap(([name, { isGlobal }]) => (isGlobal ? [] : name));
  return Object.fromEntries(names.map((name) => [name, globalSetting(server, name)!]));
}

export function settingOf(session: Flavour & Pick<Session, 'connection'>, name: string): string | undefined {
  const { transaction, settings } = session.connection;
  return ownValue(transaction?.settings ?? {}, name) ?? ownValue(settings, name) ?? globalSetting(session, name);
}

/** Clients expect three numbers. */
export const mysqlVersion = ({ settings, isMariaDb }: Omit<Flavour, 'dialect'>): string =>
  `${settings.version}.0.0`.split('.').slice(0, 3).join('.') + (isMariaDb ? '-MariaDB' : '');

/** The setting that holds the isolation level of later transactions. */
export const ISOLATION: Readonly<Record<Dialect, string>> = {
  postgres: 'default_transaction_isolation',
  mysql: 'transaction_isolation',
};
