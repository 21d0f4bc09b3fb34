/** The functions on single values that first applications use. Any other is our gap, unless only another database has it. */
import type { Dialect } from '../data.ts';
import { NotSimulated, SqlError } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { mysqlVersion } from '../settings.ts';
import { findTable, tablesIn } from '../store/catalogue.ts';
import { announce } from '../store/notifications.ts';
import { elementsOf } from '../values/cells.ts';
import * as decimals from '../values/decimals.ts';
import { BIGINT, BOOL, FLOAT, INT, NUMERIC, TEXT, UUID } from '../values/types.ts';
import { indexDefinition } from './catalogues.ts';
import { ADVISORY_LOCKS } from './locks.ts';
import { arithmetic, compared } from './operators.ts';
import { binary, type Definition, type Definitions, nullary, typed, unary } from './signatures.ts';
import {
  cast,
  condition,
  constant,
  mismatch,
  orderKey,
  settled,
  strict,
  type Term,
  unified,
  volatile,
} from './terms.ts';
import { TEXT_FUNCTIONS } from './text-functions.ts';
import { TIME_FUNCTIONS } from './time-functions.ts';

/** A function that keeps the type of its number. */
const keeping =
  (onNumber: (value: number) => number, onDecimal: (text: string) => string): Definition =>
  (session, args) =>
    args[0]?.type.kind === 'numeric'
      ? typed([NUMERIC], NUMERIC, onDecimal)(session, args)
      : typed(
          [FLOAT],
          args[0]?.type.kind === 'int' || (args[0]?.type.isSingle && !isMysql(session)) ? args[0].type : FLOAT,
          (value: number) => onNumber(value) + 0,
        )(session, args);

const rounding = (way: (value: number) => number): Definition =>
  keeping(way, (text) => decimals.decimal(String(way(Number(text)))));

const round: Definition = (session, args) => {
  const kind = args[0]?.type.kind;
  if (kind === 'float' && args.length === 1) return cast(session, cast(session, args[0]!, BIGINT), FLOAT);
  // PostgreSQL rounds no float to a number of digits.
  if (kind === 'float' && !isMysql(session)) return null;
  const result = typed(
    [NUMERIC, INT],
    NUMERIC,
    (text: string, scale: number = 0) => decimals.round(text, scale),
    1,
  )(session, args);
  return result && kind !== 'numeric' && (isMysql(session) || args.length === 1)
    ? cast(session, result, FLOAT)
    : result;
};

function extreme(name: string, sign: 1 | -1): Definition {
  return (session, args) => {
    const terms = unified(session, args, 'returned', mismatch(name));
    const keys = terms.map((term) => ({ sql: orderKey(session, term), type: FLOAT }));
    return volatile(session, terms[0]?.type ?? TEXT, [...keys, ...terms], (...cells) => {
      if (isMysql(session) && cells.includes(null)) return null;
      const places = terms.map((_, i) => i).filter((i) => cells[i] !== null);
      const [best] = places.sort((a, b) => (cells[a]! > cells[b]! ? -sign : sign));
      return best === undefined ? null : cells[terms.length + best]!;
    });
  };
}

const coalesce: Definition = (session, args) => {
  const terms = unified(session, args, 'returned', mismatch('COALESCE'));
  return terms[0] ? { sql: `coalesce(${terms.map(({ sql }) => sql)}, NULL)`, type: terms[0].type } : null;
};

const uuid = nullary((session) => {
  const digit = (sign: string): string =>
    (sign === 'x' ? Math.floor(session.random() * 16) : 8 + Math.floor(session.random() * 4)).toString(16);
  return volatile(session, isMysql(session) ? TEXT : UUID, [], () =>
    'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, digit),
  );
});

const setSerial = binary((session, name, last) =>
  volatile(session, BIGINT, [name, cast(session, last, BIGINT)], (sequence, value) => {
    const wanted = String(sequence).replace(/^public\.|"/g, '');
    const [column] = tablesIn(session, session.connection.database).flatMap((table) =>
      table.columns.filter((one) => one.serial !== undefined && `${table.name}_${one.name}_seq` === wanted),
    );
    if (!column) throw new NotSimulated(`the sequence ${wanted}`);
    if (value !== null) column.serial = Number(value);
    session.hasWritten = true;
    return value!;
  }),
);

const connectionId = nullary(({ connection }) => constant(connection.id, INT));

const signal = (kind: 'cancel' | 'terminate'): Definition =>
  unary((session, pid) =>
    volatile(session, BOOL, [cast(session, pid, INT)], (id) =>
      id === null
        ? null
        : Number(session.connections.has(Number(id)) && session.signals.push({ id: Number(id), kind }) > 0),
    ),
  );

const database = nullary((session) => constant(session.connection.database || null, TEXT));
const random = nullary((session) => volatile(session, FLOAT, [], () => session.random()));

const OTHER_FUNCTIONS: Definitions = {
  shared: {
    coalesce,
    greatest: extreme('GREATEST', 1),
    least: extreme('LEAST', -1),
    nullif: binary((session, a, b) => ({
      sql: `iif(${compared(session, '=', a, b).sql}, NULL, ${a.sql})`,
      type: settled(a).type,
    })),
    abs: keeping(Math.abs, (text) => text.replace('-', '')),
    floor: rounding(Math.floor),
    'ceil ceiling': rounding(Math.ceil),
    round,
    mod: binary((session, a, b) => arithmetic(session, '%', a, b)),
    version: nullary((session) => {
      return constant(
        isMysql(session)
          ? mysqlVersion(session)
          : `PostgreSQL ${session.settings.version} on x86_64-pc-linux-gnu, 64-bit`,
        TEXT,
      );
    }),
  },
  postgres: {
    ...ADVISORY_LOCKS,
    current_database: database,
    current_schema: nullary(() => constant('public', TEXT)),
    pg_get_indexdef: unary((session, id) =>
      strict(session, TEXT, [cast(session, id, INT)], (oid: number) => indexDefinition(session, oid)),
    ),
    pg_backend_pid: connectionId,
    pg_cancel_backend: signal('cancel'),
    pg_terminate_backend: signal('terminate'),
    pg_notify: binary((session, ...args) =>
      volatile(
        session,
        TEXT,
        args.map((arg) => cast(session, arg, TEXT)),
        (channel, payload) => {
          announce(session, String(channel ?? ''), String(payload ?? ''));
          return '';
        },
      ),
    ),
    to_regclass: unary((session, name) =>
      strict(
        session,
        TEXT,
        [cast(session, name, TEXT)],
        (text: string) => findTable(session, { relname: text.replace(/^public\./, '') })?.name ?? null,
      ),
    ),
    random,
    'gen_random_uuid uuid_generate_v4': uuid,
    cardinality: unary((session, array) =>
      array.type.element ? strict(session, INT, [array], (list) => elementsOf(list).length) : null,
    ),
    array_length: binary((session, array) =>
      array.type.element ? strict(session, INT, [array], (list) => elementsOf(list).length || null) : null,
    ),
    pg_is_in_recovery: nullary(() => constant(0, BOOL)),
    pg_get_serial_sequence: typed(
      [TEXT, TEXT],
      TEXT,
      (table: string, column: string) => `public.${table}_${column}_seq`,
    ),
    setval: setSerial,
  },
  mysql: {
    'database schema': database,
    connection_id: connectionId,
    rand: random,
    uuid,
    ifnull: coalesce,
    if: (session, [test, ...results]) => {
      const [a, b, more] = unified(session, results, 'returned', mismatch('IF'));
      return test && a && b && !more
        ? { sql: `iif(${condition(session, test, 'IF').sql}, ${a.sql}, ${b.sql})`, type: a.type }
        : null;
    },
    last_insert_id: nullary((session) => constant(session.connection.lastInsertId ?? 0, BIGINT)),
  },
};

const byName = (dialect: Dialect): ReadonlyMap<string, Definition> =>
  new Map(
    [OTHER_FUNCTIONS, TEXT_FUNCTIONS, TIME_FUNCTIONS]
      .flatMap((family) => Object.entries({ ...family.shared, ...family[dialect] }))
      .flatMap(([names, one]) => names.split(' ').map((name) => [name, one])),
  );

const FUNCTIONS = { postgres: byName('postgres'), mysql: byName('mysql') };

/** Functions that people bring along from other databases. */
const FOREIGN = {
  postgres:
    /^(database|rand|ifnull|if|curdate|year|month|day|datediff|date_format|date_sub|last_insert_id|group_concat|datetime|strftime|getdate|sleep|unix_timestamp)$/,
  mysql:
    /^(random|gen_random_uuid|uuid_generate_v4|date_trunc|date_part|string_agg|array_agg|json_agg|json_build_object|pg_\w+|current_database|datetime|strftime|getdate)$/,
};

export function noFunction({ connection }: Session, name: string, args: readonly Term[], isKnown = true): SqlError {
  const mysql = isKnown
    ? `1582 (42000): Incorrect parameter count in the call to native function '${name}'`
    : `1305 (42000): FUNCTION ${connection.database}.${name} does not exist`;
  return new SqlError(
    '42883',
    `function ${name}(${args.map(({ type }) => type.title).join(', ')}) does not exist`,
    mysql,
    { missing: name },
  );
}

export function functionCall(session: Session, name: string, args: Term[]): Term {
  const definition = FUNCTIONS[session.dialect].get(name);
  const term = definition?.(session, args);
  if (term) return term;
  // These take further arguments on the real servers.
  const hasOtherForms =
    /^(now|rand|random|setval|date_trunc|substring|json_extract|last_insert_id|extract|date_part|pg_get_indexdef|pg_terminate_backend)$/.test(
      name,
    );
  if (definition ? !hasOtherForms : FOREIGN[session.dialect].test(name))
    throw noFunction(session, name, args, definition !== undefined);
  throw new NotSimulated(`the function ${name}(${args.map(({ type }) => type.title).join(', ')})`);
}
