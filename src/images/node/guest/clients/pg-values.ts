/** Converts between JavaScript's values and PostgreSQL's text, as `pg` and `pg-types` do. */
import { gap } from '../gaps.ts';
import { countOf, dateOf, type Success } from './sql-connection.ts';

export function parameterOf(value: unknown): string | null {
  if (value === null || value === undefined) return null;
  if (typeof value !== 'object') return String(value);
  if (ArrayBuffer.isView(value)) gap('binary values in SQL');
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? 'NaN' : value.toISOString().replace('Z', '+00:00');
  if (!Array.isArray(value)) return JSON.stringify(value);
  return `{${value.map(parameterOf).map((item) => (item === null ? 'NULL' : `"${item.replace(/["\\]/g, '\\$&')}"`))}}`;
}

const builtins = {
  BOOL: 16,
  INT8: 20,
  INT2: 21,
  INT4: 23,
  TEXT: 25,
  JSON: 114,
  FLOAT4: 700,
  FLOAT8: 701,
  VARCHAR: 1043,
  DATE: 1082,
  TIME: 1083,
  TIMESTAMP: 1114,
  TIMESTAMPTZ: 1184,
  INTERVAL: 1186,
  NUMERIC: 1700,
  UUID: 2950,
  JSONB: 3802,
};
const IDS: Readonly<Record<string, number>> = { ...builtins, INT: 23, BIGINT: 20, FLOAT: 701 };

class PostgresInterval {}

function intervalOf(text: string): PostgresInterval {
  const count = (unit: string): number => Number(new RegExp(`(-?\\d+) ${unit}`).exec(text)?.[1] ?? 0);
  const [, sign, ...clock] = /(-?)(\d+):(\d+):(\d+)(\.\d+)?/.exec(text) ?? [];
  const [hours, minutes, seconds, fraction = 0] = clock.map((part) => Number(`${sign}${part ?? 0}`));
  const parts = {
    years: count('year'),
    months: count('mon'),
    days: count('day'),
    hours,
    minutes,
    seconds,
    milliseconds: Math.round(fraction * 1e6) / 1000,
  };
  return Object.assign(new PostgresInterval(), Object.fromEntries(Object.entries(parts).filter(([, part]) => part)));
}

type Parser = (text: string) => unknown;

/** Any other type stays text, also `bigint` and `numeric`. */
const parsers = new Map<number, Parser>([
  [builtins.BOOL, (text) => text === 't'],
  [builtins.INT4, Number],
  [builtins.FLOAT8, Number],
  [builtins.JSON, JSON.parse],
  [builtins.JSONB, JSON.parse],
  [builtins.DATE, dateOf],
  [builtins.TIMESTAMP, dateOf],
  [builtins.TIMESTAMPTZ, dateOf],
  [builtins.INTERVAL, intervalOf],
]);

export const types = {
  builtins,
  getTypeParser: (id: number): Parser => parsers.get(id) ?? String,
  setTypeParser(id: number, ...formatAndParser: [Parser] | [string, Parser]): void {
    parsers.set(id, formatAndParser.at(-1) as Parser);
  },
};

const idOf = (type: string): number => IDS[type.replace('[]', '').toUpperCase()] ?? builtins.TEXT;

function parserOf(type: string): Parser {
  const parse = type === 'numeric[]' ? Number : types.getTypeParser(idOf(type));
  if (!type.endsWith('[]') || type === 'enum[]') return parse;
  return (text) =>
    [...text.slice(1, -1).matchAll(/"((?:[^"\\]|\\.)*)"|[^,]+/gs)].map(([bare, quoted]) =>
      bare === 'NULL' ? null : parse(quoted?.replace(/\\(.)/gs, '$1') ?? bare),
    );
}

export class Result {
  command: string | null;
  rowCount: number | null;
  oid: number | null;
  rows: unknown[];
  fields: { name: string; dataTypeID: number; format: string }[];

  constructor(outcome: Success, isArrays: boolean) {
    const { tag, columns, types: kinds = [], rows } = outcome;
    const parse = kinds.map(parserOf);
    this.command = tag.split(' ')[0] || null;
    this.rowCount = countOf(outcome);
    this.oid = this.command === 'INSERT' ? 0 : null;
    this.rows = rows.map((row) => {
      const values = row.map((cell, i) => (cell === null ? null : parse[i]!(String(cell))));
      return isArrays ? values : Object.fromEntries(columns.map((name, i) => [name, values[i]]));
    });
    this.fields = columns.map((name, i) => ({ name, dataTypeID: idOf(kinds[i] ?? ''), format: 'text' }));
  }
}
