/** The types of both servers, by name. */
import type { TypeName } from '@pgsql/types';
import { ownValue } from '../../../lib/go-template/own-value.ts';
import type { Kind, Type } from '../data.ts';
import { mysqlSyntaxError, NotSimulated, SqlError } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { all, namesOf } from '../syntax/parse.ts';

const plain = (kind: Kind, title: string = kind): Type => ({ kind, title });
const integer = (title: string, bits: number): Type => ({ kind: 'int', title, bits });

export const UNKNOWN = plain('unknown');
export const BOOL = plain('bool', 'boolean');
export const INT = integer('integer', 32);
export const BIGINT = integer('bigint', 64);
export const UNSIGNED_BIGINT: Type = { ...BIGINT, isUnsigned: true };
export const NUMERIC = plain('numeric');
export const FLOAT = plain('float', 'double precision');
export const TEXT = plain('text');
export const UUID = plain('uuid');
export const DATE = plain('date');
export const TIME = plain('time', 'time without time zone');
export const TIMESTAMP = plain('timestamp', 'timestamp without time zone');
export const TIMESTAMPTZ = plain('timestamptz', 'timestamp with time zone');
export const INTERVAL = plain('interval');
export const JSON_TYPE = plain('json');
export const JSONB = plain('jsonb');
/** MySQL's times have whole seconds, unless they ask for more. */
export const DATETIME: Type = { ...TIMESTAMP, scale: 0 };

export const arrayOf = (element: Type): Type => ({ kind: 'array', title: `${element.title}[]`, element });

export const isNumber = ({ kind }: Type): boolean => kind === 'int' || kind === 'numeric' || kind === 'float';
export const isMoment = ({ kind }: Type): boolean => kind === 'date' || kind === 'timestamp' || kind === 'timestamptz';
export const isJson = ({ kind }: Type): boolean => kind === 'json' || kind === 'jsonb';

const SMALLINT = integer('smallint', 16);
export const VARCHAR = plain('text', 'character varying');
const CHAR = plain('text', 'character');

/** Each key lists names. The parser has already replaced PostgreSQL's standard names, such as `integer`. */
const byName = (types: Record<string, Type>): ReadonlyMap<string, Type> =>
  new Map(Object.entries(types).flatMap(([names, type]) => names.split(' ').map((name) => [name, type])));

const TYPES = {
  postgres: byName({
    'int2 smallserial serial2': SMALLINT,
    'int4 serial serial4': INT,
    'int8 bigserial serial8': BIGINT,
    numeric: NUMERIC,
    float4: plain('float', 'real'),
    float8: FLOAT,
    bool: BOOL,
    'text name': TEXT,
    varchar: VARCHAR,
    bpchar: CHAR,
    uuid: UUID,
    date: DATE,
    time: TIME,
    timestamp: TIMESTAMP,
    timestamptz: TIMESTAMPTZ,
    interval: INTERVAL,
    json: JSON_TYPE,
    jsonb: JSONB,
  }),
  mysql: byName({
    tinyint: integer('tinyint', 8),
    'bool boolean': { ...integer('tinyint', 8), width: 1 },
    'smallint year': SMALLINT,
    mediumint: integer('mediumint', 24),
    'int integer': INT,
    'bigint serial signed unsigned': BIGINT,
    'decimal numeric dec': { ...NUMERIC, length: 10, scale: 0 },
    'float double real': FLOAT,
    tinytext: { ...TEXT, length: 255 },
    text: { ...TEXT, length: 65_535 },
    'mediumtext longtext': TEXT,
    'varchar nvarchar': VARCHAR,
    char: VARCHAR,
    enum: plain('enum'),
    date: DATE,
    time: { ...TIME, scale: 0 },
    'datetime timestamp': DATETIME,
    json: JSONB,
  }),
};

/** The real servers, or their usual extensions, have these types too. */
const FURTHER_TYPES = {
  postgres:
    /^(bytea|money|inet|cidr|macaddr8?|(var)?bit|timetz|ts(vector|query)|xml|point|line|lseg|box|path|polygon|circle|\w+range|oid|reg\w+|citext|hstore|ltree|vector|geo\w+|char|void|jsonpath)$/,
  mysql:
    /^(\w*blob|(var)?binary|bit|set|geo\w+|(multi)?(point|polygon|linestring)|uuid|inet\d|vector|character|nchar|fixed|long|int\d)$/,
};

export const typeNameOf = ({ names }: TypeName): string => namesOf(names).at(-1)!.toLowerCase();

export function typeOf(session: Session, given: TypeName): Type {
  // The parser has folded the case of PostgreSQL's names that have no quotes.
  const name = isMysql(session) ? typeNameOf(given) : namesOf(given.names).at(-1)!;
  const labels = ownValue(session.data.enums ?? {}, `${session.connection.database}.${name}`);
  const base: Type | undefined = labels ? { kind: 'enum', title: name, labels } : TYPES[session.dialect].get(name);
  if (!base) {
    if (FURTHER_TYPES[session.dialect].test(name)) throw new NotSimulated(`the type ${name}`);
    const { mysql } = mysqlSyntaxError(namesOf(given.names).join('.'), session.isMariaDb);
    throw new SqlError('42704', `type "${name}" does not exist`, mysql, { missing: name });
  }
  const type = modified(session, session.hasLooseRules ? base : narrowed(session, name, base), given);
  if ((given.arrayBounds?.length ?? 0) > Number(!isMysql(session))) throw new NotSimulated('this array');
  return given.arrayBounds ? arrayOf(type) : type;
}

/** Adds the limits of a type that otherwise behaves like a wider one. */
function narrowed(session: Session, name: string, type: Type): Type {
  if (name === (isMysql(session) ? 'float' : 'float4')) return { ...type, isSingle: true };
  if (name === 'unsigned' && isMysql(session)) return UNSIGNED_BIGINT;
  if (name !== 'timestamp' || !isMysql(session)) return type;
  // MariaDB 11.5 has made it unsigned.
  const [major = 0, minor = 99] = session.settings.version!.split('.').map((part) => Number.parseInt(part, 10));
  return { ...type, lastSecond: 2 ** (session.isMariaDb && major * 100 + minor >= 1105 ? 32 : 31) - 1 };
}

/** Applies what follows a type's name in parentheses. */
function modified(session: Session, type: Type, given: TypeName): Type {
  const modifiers = all('A_Const', given.typmods);
  const [first, second = 0] = modifiers.map(({ ival }) => ival?.ival ?? 0);
  if (first === undefined) return session.isMariaDb && type === JSONB ? JSON_TYPE : type;
  if (type.kind === 'enum') return { ...type, labels: modifiers.map(({ sval }) => sval?.sval ?? '') };
  if (type.kind === 'numeric') return { ...type, length: first, scale: second };
  if (type.kind.startsWith('time')) return { ...type, scale: Math.min(first, 6) };
  if (type === VARCHAR || type === CHAR) return { ...type, length: first };
  if (type.isSingle && isMysql(session) && second === 0 && first > 24) return FLOAT;
  if (isMysql(session) && second === 0) return type.kind === 'int' ? { ...type, width: first } : type;
  if (isMysql(session) || type === INTERVAL) throw new NotSimulated(`this form of the type ${type.title}`);
  throw new SqlError('42601', `type modifier is not allowed for type "${type.title}"`);
}
