/**
 * Evaluates `$(( ))`: 64-bit integers with C's operators. As in bash, `$x` is expanded before the expression is parsed,
 * and a variable's value may itself be an expression.
 * Source: bash(1), ARITHMETIC EVALUATION.
 */
import type { ArithmeticExpression, ParsedScript as Script, WordPart } from 'unbash';
import { parse } from 'unbash';

/** The shell's services that an expression may use. */
export interface ArithmeticScope {
  get(name: string, subscript: string | null): Promise<string | undefined>;
  set(name: string, subscript: string | null, value: string): Promise<void>;
  /** Expands a word that contains `$x` or `$( )`. */
  expand(parts: readonly WordPart[]): Promise<string>;
  /** Runs `$( )` and returns its output. */
  substitute(script: Script): Promise<string>;
  /** Throws an error about the expression. */
  fail(message: string): never;
}

/** Limits recursion through variables whose values refer to other variables. */
const MAX_DEPTH = 100;

const wrap = (value: bigint): bigint => BigInt.asIntN(64, value);
const truth = (value: boolean): bigint => (value ? 1n : 0n);

const operations: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  '+': (a, b) => wrap(a + b),
  '-': (a, b) => wrap(a - b),
  '*': (a, b) => wrap(a * b),
  '**': power,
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

/** Value of an expression. */
export async function evaluateArithmetic(node: ArithmeticExpression, scope: ArithmeticScope): Promise<bigint> {
  if (hasExpansion(node)) return evaluateText(await writeOut(node, scope), scope);
  return evaluate(node, scope, 0);
}

/** Parses and evaluates a string, for `let`, subscripts and numeric comparisons. */
export async function evaluateText(text: string, scope: ArithmeticScope, depth = 0): Promise<bigint> {
  const trimmed = text.trim();
  if (trimmed === '') return 0n;
  if (/^-?[1-9]\d{0,17}$|^0$/.test(trimmed)) return BigInt(trimmed);
  if (depth > MAX_DEPTH)
    return scope.fail(`${trimmed}: expression recursion level exceeded (error token is "${trimmed}")`);
  const expression = parseExpression(trimmed);
  if (!expression) return scope.fail(`${trimmed}: syntax error in expression (error token is "${trimmed}")`);
  return evaluate(expression, scope, depth);
}

const MAX_CACHED = 500;
const cache = new Map<string, ArithmeticExpression | null>();

function parseExpression(text: string): ArithmeticExpression | null {
  const found = cache.get(text);
  if (found !== undefined) return found;
  if (cache.size >= MAX_CACHED) cache.clear();
  const script = parse(`((${text}))`);
  const command = script.errors?.length || script.commands.length !== 1 ? undefined : script.commands[0]!.command;
  const expression = (command?.type === 'ArithmeticCommand' && command.body === text && command.expression) || null;
  cache.set(text, expression);
  return expression;
}

// --- text ---------------------------------------------------------------------------------------------------------

const withExpansions = new WeakMap<ArithmeticExpression, boolean>();

function hasExpansion(node: ArithmeticExpression): boolean {
  const known = withExpansions.get(node);
  if (known !== undefined) return known;
  const found =
    childrenOf(node).some(hasExpansion) ||
    node.type === 'ArithmeticCommandExpansion' ||
    (node.type === 'ArithmeticWord' && /[$`"'\\]/.test(node.value));
  withExpansions.set(node, found);
  return found;
}

function childrenOf(node: ArithmeticExpression): ArithmeticExpression[] {
  switch (node.type) {
    case 'ArithmeticGroup':
      return [node.expression];
    case 'ArithmeticTernary':
      return [node.test, node.consequent, node.alternate];
    case 'ArithmeticUnary':
      return [node.operand];
    case 'ArithmeticBinary':
      return [node.left, node.right];
    default:
      return [];
  }
}

/** Prints the expression with its expansions substituted. */
async function writeOut(node: ArithmeticExpression, scope: ArithmeticScope): Promise<string> {
  switch (node.type) {
    case 'ArithmeticWord':
      if (node.parts) return scope.expand(node.parts);
      return /^\$\w+$/.test(node.value) ? ((await scope.get(node.value.slice(1), null)) ?? '') : node.value;
    case 'ArithmeticGroup':
      return `(${await writeOut(node.expression, scope)})`;
    case 'ArithmeticTernary':
      return `${await writeOut(node.test, scope)} ? ${await writeOut(node.consequent, scope)} : ${await writeOut(node.alternate, scope)}`;
    case 'ArithmeticUnary': {
      const operand = await writeOut(node.operand, scope);
      return node.prefix ? `${node.operator} ${operand}` : `${operand}${node.operator}`;
    }
    case 'ArithmeticBinary':
      return `${await writeOut(node.left, scope)} ${node.operator} ${await writeOut(node.right, scope)}`;
    case 'ArithmeticCommandExpansion':
      return node.script ? (await scope.substitute(node.script)).trim() : '';
  }
}

// --- values -------------------------------------------------------------------------------------------------------

async function evaluate(node: ArithmeticExpression, scope: ArithmeticScope, depth: number): Promise<bigint> {
  switch (node.type) {
    case 'ArithmeticWord':
      return valueOfWord(node.value, scope, depth);
    case 'ArithmeticGroup':
      return evaluate(node.expression, scope, depth);
    case 'ArithmeticTernary':
      return evaluate(
        (await evaluate(node.test, scope, depth)) !== 0n ? node.consequent : node.alternate,
        scope,
        depth,
      );
    case 'ArithmeticUnary':
      return unary(node.operator, node.operand, node.prefix, scope, depth);
    case 'ArithmeticBinary':
      return binary(node.operator, node.left, node.right, scope, depth);
    case 'ArithmeticCommandExpansion':
      return evaluateText(await writeOut(node, scope), scope, depth);
  }
}

/** A number in any of C's bases, or a variable, whose value is an expression again. */
async function valueOfWord(word: string, scope: ArithmeticScope, depth: number): Promise<bigint> {
  const text = word.trim();
  if (text === '') return 0n;
  const variable = variableIn(text);
  if (variable) return evaluateText((await scope.get(variable.name, variable.subscript)) ?? '', scope, depth + 1);
  if (/^0[xX][0-9a-fA-F]+$/.test(text)) return wrap(BigInt(text));
  if (/^0[0-7]+$/.test(text)) return wrap(BigInt(`0o${text.slice(1)}`));
  if (/^\d+$/.test(text))
    return text.startsWith('0') && text !== '0'
      ? scope.fail(`${text}: value too great for base (error token is "${text}")`)
      : wrap(BigInt(text));
  const based = /^(\d+)#([0-9A-Za-z@_]+)$/.exec(text);
  if (based) return inBase(text, Number(based[1]), based[2]!, scope);
  return scope.fail(`${text}: syntax error: operand expected (error token is "${text}")`);
}

const digits = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';

function inBase(text: string, base: number, letters: string, scope: ArithmeticScope): bigint {
  if (base < 2 || base > 64) return scope.fail(`${text}: invalid arithmetic base (error token is "${text}")`);
  let value = 0n;
  for (const letter of letters) {
    const digit = digits.indexOf(base <= 36 ? letter.toLowerCase() : letter);
    if (digit < 0 || digit >= base) return scope.fail(`${text}: value too great for base (error token is "${text}")`);
    value = wrap(value * BigInt(base) + BigInt(digit));
  }
  return value;
}

interface VariableName {
  name: string;
  subscript: string | null;
}

function variableIn(text: string): VariableName | null {
  const found = /^([A-Za-z_]\w*)(?:\[([\s\S]*)\])?$/.exec(text);
  return found && { name: found[1]!, subscript: found[2] ?? null };
}

function target(node: ArithmeticExpression, scope: ArithmeticScope): VariableName {
  const variable = node.type === 'ArithmeticWord' ? variableIn(node.value.trim()) : null;
  return variable ?? scope.fail('attempted assignment to non-variable (error token is "=")');
}

async function unary(
  operator: string,
  operand: ArithmeticExpression,
  prefix: boolean,
  scope: ArithmeticScope,
  depth: number,
): Promise<bigint> {
  if (operator === '++' || operator === '--') {
    const { name, subscript } = target(operand, scope);
    const before = await evaluateText((await scope.get(name, subscript)) ?? '', scope, depth + 1);
    const after = wrap(before + (operator === '++' ? 1n : -1n));
    await scope.set(name, subscript, String(after));
    return prefix ? after : before;
  }
  const value = await evaluate(operand, scope, depth);
  if (operator === '-') return wrap(-value);
  if (operator === '!') return truth(value === 0n);
  return operator === '~' ? ~value : value;
}

async function binary(
  operator: string,
  left: ArithmeticExpression,
  right: ArithmeticExpression,
  scope: ArithmeticScope,
  depth: number,
): Promise<bigint> {
  const assignment = /^(|[-+*/%&|^]|<<|>>)=$/.exec(operator);
  if (assignment) {
    const { name, subscript } = target(left, scope);
    const operand = await evaluate(right, scope, depth);
    const value =
      assignment[1] === ''
        ? operand
        : apply(
            assignment[1]!,
            await evaluateText((await scope.get(name, subscript)) ?? '', scope, depth + 1),
            operand,
            scope,
          );
    await scope.set(name, subscript, String(value));
    return value;
  }
  const a = await evaluate(left, scope, depth);
  if (operator === '&&') return a === 0n ? 0n : truth((await evaluate(right, scope, depth)) !== 0n);
  if (operator === '||') return a !== 0n ? 1n : truth((await evaluate(right, scope, depth)) !== 0n);
  return apply(operator, a, await evaluate(right, scope, depth), scope);
}

function apply(operator: string, a: bigint, b: bigint, scope: ArithmeticScope): bigint {
  if (operator === '/' || operator === '%') {
    if (b === 0n) return scope.fail('division by 0 (error token is "0")');
    return wrap(operator === '/' ? a / b : a % b);
  }
  if (operator === '**' && b < 0n) return scope.fail('exponent less than 0 (error token is "**")');
  const operation = operations[operator];
  return operation
    ? operation(a, b)
    : scope.fail(`syntax error: invalid arithmetic operator (error token is "${operator}")`);
}
