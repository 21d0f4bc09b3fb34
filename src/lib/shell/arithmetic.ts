/**
 * Evaluates the expanded text of `$(( ))` for hosts and containers: 64-bit integers with C's operators. A variable's
 * value may itself be an expression. Source: bash(1), ARITHMETIC EVALUATION.
 */
import { type Later, type Steps, wait } from '../text-tools/tool.ts';

export type ArithmeticProblem =
  'syntax' | 'operand' | 'base' | 'digit' | 'assignment' | 'division' | 'exponent' | 'recursion';

/** The shell's side of an evaluation. */
export interface ArithmeticScope {
  get(name: string, subscript: string | null): Later<string | undefined>;
  set(name: string, subscript: string | null, value: string): Later<void>;
  /** Asked if the last operand is missing. Returns true if it counts as 0. */
  excusesOperand?(): boolean;
  /** Throws the error in the shell's own words. */
  fail(problem: ArithmeticProblem, token: string): never;
}

export function evaluateArithmetic(text: string, scope: ArithmeticScope): Steps<bigint> {
  return new Evaluator(text, scope, { depth: 0, texts: 0 }).whole();
}

/** Variables that refer to each other must neither overflow the stack nor stall the simulation. */
const MAX_DEPTH = 300;
const MAX_TEXTS = 10_000;

/** Binary operators, lowest precedence first. */
const LEVELS = [
  [','],
  ['?'],
  ['||'],
  ['&&'],
  ['|'],
  ['^'],
  ['&'],
  ['==', '!='],
  ['<=', '>=', '<', '>'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '%'],
  ['**'],
];
const ABOVE_COMMA = 1;

const BINARY = /^(\|\||&&|\*\*|<<|>>|[<>=!]=|[-+*/%&|^<>?,])/;
const ASSIGNMENT = /^([-+*/%&|^]|<<|>>)?=(?!=)/;

interface Variable {
  name: string;
  subscript: string | null;
}

/** Evaluates while it parses. An operand that `&&`, `||` or `?:` skips is parsed with `isLive` false, to no effect. */
class Evaluator {
  private readonly text: string;
  private readonly scope: ArithmeticScope;
  /** Shared with the evaluators of variables' values. */
  private readonly used: { depth: number; texts: number };
  private rest: string;

  constructor(text: string, scope: ArithmeticScope, used: Evaluator['used']) {
    this.text = text.trim();
    this.scope = scope;
    this.used = used;
    this.rest = this.text;
  }

  *whole(): Steps<bigint> {
    if (++this.used.texts > MAX_TEXTS) this.scope.fail('recursion', this.text);
    if (this.text === '') return 0n;
    const value = yield* this.expression(0, true);
    this.expect(/^$/);
    return value;
  }

  /** Reads operands that are joined by operators of at least this level. */
  private *expression(lowest: number, isLive: boolean): Steps<bigint> {
    if (++this.used.depth > MAX_DEPTH) this.scope.fail('recursion', this.text);
    let value = yield* this.operand(lowest <= ABOVE_COMMA, isLive);
    for (;;) {
      if (ASSIGNMENT.test(this.rest)) this.scope.fail('assignment', '=');
      const operator = BINARY.exec(this.rest)?.[0] ?? '';
      const level = LEVELS.findIndex((operators) => operators.includes(operator));
      if (level < lowest) break;
      this.take(BINARY);
      value = yield* operator === '?' ? this.choice(value !== 0n, isLive) : this.binary(value, operator, level, isLive);
    }
    this.used.depth--;
    return value;
  }

  private *choice(isTrue: boolean, isLive: boolean): Steps<bigint> {
    const yes = yield* this.expression(0, isLive && isTrue);
    this.expect(/^:/);
    const no = yield* this.expression(ABOVE_COMMA, isLive && !isTrue);
    return isTrue ? yes : no;
  }

  private *binary(left: bigint, operator: string, level: number, isLive: boolean): Steps<bigint> {
    const isDecided = operator === (left === 0n ? '&&' : '||');
    // `**` groups from the right.
    const right = yield* this.expression(operator === '**' ? level : level + 1, isLive && !isDecided);
    return isLive ? this.apply(operator, left, right) : 0n;
  }

  private *operand(mayAssign: boolean, isLive: boolean): Steps<bigint> {
    if (this.rest === '' && this.scope.excusesOperand?.()) return 0n;
    // Before anything but a name, `--` is two signs.
    if (/^(\+\+|--)?\s*[A-Za-z_]/.test(this.rest)) return yield* this.variable(mayAssign, isLive);
    const sign = this.take(/^[-+!~]/);
    if (sign) return UNARY_OPERATIONS[sign]!(yield* this.expression(LEVELS.length, isLive));
    if (!this.take(/^\(/)) return numberOf(this.take(/^[\w#@.]+/) ?? this.scope.fail('operand', this.text), this.scope);
    const value = yield* this.expression(0, isLive);
    this.expect(/^\)/);
    return value;
  }

  /** `x`, `++x`, `x++` or `x += 1`. */
  private *variable(mayAssign: boolean, isLive: boolean): Steps<bigint> {
    const prefix = this.take(/^(\+\+|--)/);
    const variable = { name: this.expect(/^\w+/), subscript: this.subscript() };
    const step = prefix ?? this.take(/^(\+\+|--)/);
    const change = step ?? (mayAssign ? this.take(ASSIGNMENT) : null);
    if (!change) return isLive ? yield* this.read(variable) : 0n;
    const operand = step ? 1n : yield* this.expression(ABOVE_COMMA, isLive);
    if (!isLive) return 0n;
    const before = change === '=' ? 0n : yield* this.read(variable);
    const after = change === '=' ? operand : this.apply(change.slice(0, -1), before, operand);
    yield* wait(this.scope.set(variable.name, variable.subscript, String(after)));
    return step && !prefix ? before : after;
  }

  private *read({ name, subscript }: Variable): Steps<bigint> {
    const text = yield* wait(this.scope.get(name, subscript));
    return yield* new Evaluator(text ?? '', this.scope, this.used).whole();
  }

  /** A subscript stays a text, because it may be the key of an associative array. */
  private subscript(): string | null {
    const start = this.rest;
    if (!this.take(/^\[/)) return null;
    let open = 1;
    while (open > 0) open += this.expect(/^[^[\]]*[[\]]/).endsWith('[') ? 1 : -1;
    return start.slice(1, start.lastIndexOf(']', start.length - this.rest.length - 1));
  }

  private apply(operator: string, a: bigint, b: bigint): bigint {
    if ((operator === '/' || operator === '%') && b === 0n) this.scope.fail('division', '0');
    if (operator === '**' && b < 0n) this.scope.fail('exponent', operator);
    return OPERATIONS[operator]!(a, b);
  }

  private take(pattern: RegExp): string | null {
    const token = pattern.exec(this.rest)?.[0] ?? null;
    if (token) this.rest = this.rest.slice(token.length).trimStart();
    return token;
  }

  private expect(pattern: RegExp): string {
    return this.take(pattern) ?? this.scope.fail('syntax', this.text);
  }
}

const wrap = (value: bigint): bigint => BigInt.asIntN(64, value);
const truth = (value: boolean): bigint => (value ? 1n : 0n);

const UNARY_OPERATIONS: Readonly<Record<string, (a: bigint) => bigint>> = {
  '+': (a) => a,
  '-': (a) => wrap(-a),
  '!': (a) => truth(a === 0n),
  '~': (a) => ~a,
};

const OPERATIONS: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  '+': (a, b) => wrap(a + b),
  '-': (a, b) => wrap(a - b),
  '*': (a, b) => wrap(a * b),
  '/': (a, b) => wrap(a / b),
  '%': (a, b) => a % b,
  '**': power,
  '&&': (a, b) => truth(a !== 0n && b !== 0n),
  '||': (a, b) => truth(a !== 0n || b !== 0n),
  '<': (a, b) => truth(a < b),
  '>': (a, b) => truth(a > b),
  '<=': (a, b) => truth(a <= b),
  '>=': (a, b) => truth(a >= b),
  '==': (a, b) => truth(a === b),
  '!=': (a, b) => truth(a !== b),
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '<<': (a, b) => wrap(a << BigInt.asUintN(6, b)),
  '>>': (a, b) => a >> BigInt.asUintN(6, b),
  ',': (_a, b) => b,
};

/** Exponentiation by squaring, truncated to 64 bits at every step, so that `2**1000000000` is fast. */
function power(base: bigint, exponent: bigint): bigint {
  let result = 1n;
  let square = base;
  for (let left = exponent; left > 0n; left >>= 1n) {
    if (left & 1n) result = wrap(result * square);
    square = wrap(square * square);
  }
  return result;
}

const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';

/** `12`, `0x1f`, `017`, or `10#08` with a base. */
function numberOf(token: string, scope: ArithmeticScope): bigint {
  if (/^(0|[1-9]\d*|0x[\da-f]+)$/i.test(token)) return wrap(BigInt(token));
  const [, given = '8', letters = ''] = /^(?:(\d+)#|0)([\w@]+)$/.exec(token) ?? scope.fail('operand', token);
  const base = Number(given);
  if (base < 2 || base > 64) scope.fail('base', token);
  let value = 0n;
  for (const letter of letters) {
    const digit = DIGITS.indexOf(base <= 36 ? letter.toLowerCase() : letter);
    if (digit >= base) scope.fail('digit', token);
    value = wrap(value * BigInt(base) + BigInt(digit));
  }
  return value;
}
