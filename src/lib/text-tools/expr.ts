/** `expr` evaluates its arguments as an expression of arithmetic, comparisons and string functions. Source: expr(1). */

import { posixPattern } from '../regex/compile.ts';
import { TooCostlyError } from '../regex/pattern.ts';
import type { ToolProcess } from './tool.ts';

class ExprError extends Error {}

export function expr(process: ToolProcess): number {
  if (process.args.length === 0) return process.usageError('missing operand', 2);
  try {
    const value = new ExprReader(process.args[0] === '--' ? process.args.slice(1) : process.args).whole();
    process.stdout.write(`${value}\n`);
    return isEmptyOrZero(value) ? 1 : 0;
  } catch (error) {
    if (error instanceof TooCostlyError || error instanceof RangeError) return process.complain('memory exhausted', 3);
    if (error instanceof ExprError) return process.complain(error.message, 2);
    throw error;
  }
}

/** The binary operators, from the loosest to the tightest. */
const PRECEDENCE: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  ['<', '<=', '=', '==', '!=', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];

class ExprReader {
  readonly #words: readonly string[];
  #at = 0;

  constructor(words: readonly string[]) {
    this.#words = words;
  }

  whole(): string {
    const value = this.#level(0);
    const next = this.#words[this.#at];
    if (next !== undefined) throw new ExprError(`syntax error: unexpected argument ‘${next}’`);
    return value;
  }

  #level(level: number): string {
    const operators = PRECEDENCE[level];
    if (!operators) return this.#primary();
    let left = this.#level(level + 1);
    for (;;) {
      const operator = this.#words[this.#at];
      if (operator === undefined || !operators.includes(operator)) return left;
      this.#at++;
      left = apply(operator, left, this.#level(level + 1));
    }
  }

  #take(): string {
    const word = this.#words[this.#at++];
    if (word === undefined) throw new ExprError(`syntax error: missing argument after ‘${this.#words[this.#at - 2]}’`);
    return word;
  }

  #primary(): string {
    const word = this.#take();
    const hasOperand = this.#at < this.#words.length;
    if (word === '(') {
      const value = this.#level(0);
      if (this.#words[this.#at++] !== ')')
        throw new ExprError(`syntax error: expecting ')' after ‘${this.#words[this.#at - 2]}’`);
      return value;
    }
    if (word === '+' && hasOperand) return this.#take();
    if (word === 'length' && hasOperand) return String([...this.#primary()].length);
    if (word === 'index' && hasOperand) {
      const text = [...this.#primary()];
      const wanted = this.#primary();
      return String(text.findIndex((char) => wanted.includes(char)) + 1);
    }
    if (word === 'substr' && hasOperand) {
      const text = [...this.#primary()];
      const [from, length] = [Number(this.#primary()), Number(this.#primary())];
      return from >= 1 && length > 0 ? text.slice(from - 1, from - 1 + length).join('') : '';
    }
    if (word === 'match' && hasOperand) return match(this.#primary(), this.#primary());
    return word;
  }
}

const isNumber = (text: string): boolean => /^-?\d+$/.test(text);
const isEmptyOrZero = (text: string): boolean => text === '' || /^-?0+$/.test(text);

function apply(operator: string, a: string, b: string): string {
  if (operator === '|') return isEmptyOrZero(a) ? (isEmptyOrZero(b) ? '0' : b) : a;
  if (operator === '&') return isEmptyOrZero(a) || isEmptyOrZero(b) ? '0' : a;
  if (operator === ':') return match(a, b);
  if ('+-*/%'.includes(operator)) return calculate(operator, a, b);
  const order = isNumber(a) && isNumber(b) ? compare(BigInt(a), BigInt(b)) : compare(a, b);
  // A comparison holds if its operator contains the sign of the order: `<=` has both `<` and `=`.
  const holds = operator === '!=' ? order !== 0 : operator.includes(order < 0 ? '<' : order > 0 ? '>' : '=');
  return holds ? '1' : '0';
}

function compare<Value extends bigint | string>(a: Value, b: Value): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function calculate(operator: string, a: string, b: string): string {
  if (!isNumber(a) || !isNumber(b)) throw new ExprError('non-integer argument');
  const [x, y] = [BigInt(a), BigInt(b)];
  if (y === 0n && (operator === '/' || operator === '%')) throw new ExprError('division by zero');
  const results: Readonly<Record<string, () => bigint>> = {
    '+': () => x + y,
    '-': () => x - y,
    '*': () => x * y,
    '/': () => x / y,
    '%': () => x % y,
  };
  return String(results[operator]!());
}

/** Matches at the start. Returns the first group if there is one, and otherwise the match's length. */
function match(text: string, source: string): string {
  const compiled = posixPattern(`^${source}`, { extended: false });
  if (!compiled.ok) throw new ExprError(compiled.error.message);
  const found = compiled.pattern.exec(text);
  if (compiled.pattern.groups > 0) return found?.groups[1] ?? '';
  return found ? String([...found.groups[0]!].length) : '0';
}
