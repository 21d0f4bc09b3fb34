/** jq's operators on two values. Source: jq(1), "Builtin operators and functions". */

import type { JsonObject } from './json-object.ts';
import { describe } from './paths.ts';
import { compare, isArray, isObject, type Json, raise } from './values.ts';

/** The limit on a string's length. */
const MAX_TEXT = 64 * 1024 * 1024;

const comparisons: Readonly<Record<string, (order: number) => boolean>> = {
  '==': (order) => order === 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};

/** Each operator's verb in the error for incompatible operands. */
const passives: Readonly<Record<string, string>> = {
  '+': 'added',
  '-': 'subtracted',
  '*': 'multiplied',
  '/': 'divided',
  '%': 'divided',
};

/** Calculates `left operator right`. */
export function arithmetic(operator: string, left: Json, right: Json): Json {
  const test = comparisons[operator];
  if (test) return test(compare(left, right));
  const result =
    typeof left === 'number' && typeof right === 'number'
      ? calculated(operator, left, right)
      : combined(operator, left, right);
  return result === undefined ? raiseTypeError(left, right, passives[operator]!) : result;
}

function raiseTypeError(left: Json, right: Json, what: string): never {
  return raise(`${describe(left)} and ${describe(right)} cannot be ${what}`);
}

function calculated(operator: string, left: number, right: number): number {
  switch (operator) {
    case '+':
      return left + right;
    case '-':
      return left - right;
    case '*':
      return left * right;
    case '/':
      return right === 0 ? raiseTypeError(left, right, 'divided because the divisor is zero') : left / right;
    default:
      return remainder(left, right);
  }
}

/** Uses the integer parts, and takes the sign of the dividend. */
function remainder(left: number, right: number): number {
  const divisor = Math.abs(Math.trunc(right));
  if (divisor === 0) return raiseTypeError(left, right, 'divided (remainder) because the divisor is zero');
  return (Math.trunc(left) % divisor) + 0;
}

function combined(operator: string, left: Json, right: Json): Json | undefined {
  switch (operator) {
    case '+':
      if (left === null) return right;
      if (right === null) return left;
      if (typeof left === 'string' && typeof right === 'string') return joinedText(left, right);
      if (isArray(left) && isArray(right)) return left.concat(right);
      return isObject(left) && isObject(right) ? withMembers(left, right) : undefined;
    case '-':
      if (!isArray(left) || !isArray(right)) return undefined;
      return left.filter((value) => !right.some((other) => compare(value, other) === 0));
    case '*':
      if (isObject(left) && isObject(right)) return merged(left, right);
      if (typeof left === 'string' && typeof right === 'number') return repeated(left, right);
      return typeof left === 'number' && typeof right === 'string' ? repeated(right, left) : undefined;
    case '/':
      return typeof left === 'string' && typeof right === 'string' ? splitText(left, right) : undefined;
    default:
      return undefined;
  }
}

function joinedText(left: string, right: string): string {
  return left.length + right.length > MAX_TEXT ? raise('the text would be too long') : left + right;
}

function repeated(text: string, times: number): Json {
  if (!(times > 0)) return null;
  const count = Math.max(1, Math.trunc(times));
  return text.length * count > MAX_TEXT ? raise('the text would be too long') : text.repeat(count);
}

function withMembers(left: JsonObject, right: JsonObject): JsonObject {
  let result = left;
  for (const [name, value] of right) result = result.with(name, value);
  return result;
}

/** `/` on texts, and `split`. */
export function splitText(text: string, separator: string): string[] {
  if (text === '') return [];
  return separator === '' ? [...text] : text.split(separator);
}

function merged(left: JsonObject, right: JsonObject): JsonObject {
  let result = left;
  for (const [name, value] of right) {
    const old = result.get(name);
    result = result.with(name, isObject(old) && isObject(value) ? merged(old, value) : value);
  }
  return result;
}
