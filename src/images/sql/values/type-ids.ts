/** The numbers by which PostgreSQL's clients know its types. */
import type { SqlField } from '../../../lib/clients/psql.ts';

const type = (name: string, id: number, arrayId: number) => ({ name, id, arrayId });

/** By a type's title. */
export const TYPE_IDS: Readonly<Record<string, ReturnType<typeof type>>> = {
  boolean: type('bool', 16, 1000),
  name: type('name', 19, 1003),
  bigint: type('int8', 20, 1016),
  smallint: type('int2', 21, 1005),
  integer: type('int4', 23, 1007),
  text: type('text', 25, 1009),
  json: type('json', 114, 199),
  real: type('float4', 700, 1021),
  'double precision': type('float8', 701, 1022),
  character: type('bpchar', 1042, 1014),
  'character varying': type('varchar', 1043, 1015),
  date: type('date', 1082, 1182),
  'time without time zone': type('time', 1083, 1183),
  'timestamp without time zone': type('timestamp', 1114, 1115),
  'timestamp with time zone': type('timestamptz', 1184, 1185),
  interval: type('interval', 1186, 1187),
  numeric: type('numeric', 1700, 1231),
  uuid: type('uuid', 2950, 2951),
  jsonb: type('jsonb', 3802, 3807),
};

/** Simplified: a result gives these for every enum type. */
export const ENUM_IDS = { id: 16_386, arrayId: 16_385 };

export function typeIdOf({ kind, title, isArray }: SqlField): number {
  const { id, arrayId } = kind === 'enum' ? ENUM_IDS : (TYPE_IDS[title] ?? TYPE_IDS[kind] ?? TYPE_IDS.text!);
  return isArray ? arrayId : id;
}
