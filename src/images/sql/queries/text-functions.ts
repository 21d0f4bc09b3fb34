/** The functions on text and JSON. */

import { byteLength } from '../../../lib/text/bytes.ts';
import type { Cell, Type } from '../data.ts';
import { NotSimulated, SqlError } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { INT, JSON_TYPE, JSONB, TEXT } from '../values/types.ts';
import { MAX_TEXT } from '../wasm/sqlite.ts';
import { jsonPart } from './operators.ts';
import { leaveUntyped } from './parameters.ts';
import { binary, type Definition, type Definitions, typed, unary } from './signatures.ts';
import { asJson, cast, computed, settled, strict, type Term } from './terms.ts';

/** Converts arguments that may have any type. */
function texts(session: Session, args: Term[]): Term[] {
  leaveUntyped(session, args);
  return args.map((arg) => cast(session, settled(arg), TEXT));
}

const jsonObject =
  (type: Type): Definition =>
  (session, args) => {
    leaveUntyped(session, args);
    const parts = args.map(settled).map((arg, i) => asJson(session, i % 2 ? arg : cast(session, arg, TEXT)));
    const write = (...cells: Cell[]): string =>
      `{${cells.map((cell, i) => (i % 2 ? ` : ${cell}` : `${i ? ', ' : ''}${cell}`)).join('')}}`;
    return args.length % 2 ? null : cast(session, computed(session, JSON_TYPE, parts, write), type);
  };

const toJson = (type: Type): Definition =>
  unary((session, value) => {
    if (value.type.kind === 'unknown' && !session.hasLooseRules)
      throw new SqlError('42804', 'could not determine polymorphic type because input has type unknown');
    return cast(session, { ...asJson(session, value), type: JSON_TYPE }, type);
  });

const trimming = (start: boolean, end: boolean): Definition =>
  typed(
    [TEXT, TEXT],
    TEXT,
    (text: string, signs: string = ' ') => {
      const letters = [...text];
      const dropped = new Set(signs);
      const isKept = (letter: string): boolean => !dropped.has(letter);
      return letters.some(isKept)
        ? letters
            .slice(start ? letters.findIndex(isKept) : 0, end ? letters.findLastIndex(isKept) + 1 : undefined)
            .join('')
        : '';
    },
    1,
  );

function limited(length: number): number {
  if (length > MAX_TEXT) throw new NotSimulated('a value of this size');
  return Math.max(length, 0);
}

const characters = typed([TEXT], INT, (text: string) => [...text].length);

export const TEXT_FUNCTIONS: Definitions = {
  shared: {
    lower: typed([TEXT], TEXT, (text: string) => text.toLowerCase()),
    upper: typed([TEXT], TEXT, (text: string) => text.toUpperCase()),
    'char_length character_length': characters,
    'trim btrim': trimming(true, true),
    ltrim: trimming(true, false),
    rtrim: trimming(false, true),
    reverse: typed([TEXT], TEXT, (text: string) => [...text].reverse().join('')),
    repeat: typed([TEXT, INT], TEXT, (text: string, count: number) =>
      text.repeat(limited(count * text.length) && count),
    ),
    replace: typed([TEXT, TEXT, TEXT], TEXT, (text: string, from: string, to: string) => {
      const parts = from === '' ? [text] : text.split(from);
      limited(parts.length * to.length);
      return parts.join(to);
    }),
    left: typed([TEXT, INT], TEXT, (text: string, count: number) => [...text].slice(0, count).join('')),
    right: typed([TEXT, INT], TEXT, (text: string, count: number) => (count ? [...text].slice(-count).join('') : '')),
    lpad: typed(
      [TEXT, INT, TEXT],
      TEXT,
      (text: string, length: number, fill: string = ' ') =>
        text.padStart(limited(length), fill).slice(0, limited(length)),
      1,
    ),
    'substring substr': typed(
      [TEXT, INT, INT],
      TEXT,
      (text: string, from: number, count: number = text.length) => {
        if (from < 1 || count < 0) throw new NotSimulated('a substring with these bounds');
        return [...text].slice(from - 1, from - 1 + count).join('');
      },
      1,
    ),
    concat: (session, args) =>
      (isMysql(session) ? strict : computed)(session, TEXT, texts(session, args), (...cells: unknown[]) =>
        cells.join(''),
      ),
    concat_ws: (session, args) =>
      computed(
        session,
        TEXT,
        [...args.slice(0, 1).map((arg) => cast(session, arg, TEXT)), ...texts(session, args.slice(1))],
        (separator, ...cells) =>
          separator === null ? null : cells.filter((cell) => cell !== null).join(String(separator)),
      ),
  },
  postgres: {
    length: characters,
    split_part: typed(
      [TEXT, TEXT, INT],
      TEXT,
      (text: string, separator: string, place: number) => text.split(separator).at(place > 0 ? place - 1 : place) ?? '',
    ),
    'strpos position': typed([TEXT, TEXT], INT, (text: string, part: string) => text.indexOf(part) + 1),
    json_build_object: jsonObject(JSON_TYPE),
    jsonb_build_object: jsonObject(JSONB),
    'to_json row_to_json': toJson(JSON_TYPE),
    to_jsonb: toJson(JSONB),
  },
  mysql: {
    length: typed([TEXT], INT, byteLength),
    json_object: jsonObject(JSONB),
    json_extract: binary((session, json, path) => jsonPart(session, '->', json, path)),
  },
};
