/**
 * Parses an awk program into the syntax tree that `machine.ts` runs: a tokenizer, then a recursive-descent parser.
 * Source of the grammar: POSIX awk.
 */
import { posixPattern } from '../../../lib/regex/compile.ts';
import type { Pattern } from '../../../lib/regex/pattern.ts';
import { controlCharacters } from '../../../lib/text/escapes.ts';

export type AwkExpression =
  | { kind: 'number'; value: number }
  | { kind: 'string'; value: string }
  | { kind: 'regex'; regex: Pattern }
  | { kind: 'variable'; name: string }
  | { kind: 'field'; index: AwkExpression }
  | { kind: 'element'; array: string; subscripts: AwkExpression[] }
  | { kind: 'in'; array: string; subscript: AwkExpression }
  | { kind: 'assign'; operator: string; target: AwkExpression; value: AwkExpression }
  | { kind: 'increment'; by: 1 | -1; prefix: boolean; target: AwkExpression }
  | { kind: 'unary'; operator: string; operand: AwkExpression }
  | { kind: 'binary'; operator: string; left: AwkExpression; right: AwkExpression }
  | { kind: 'conditional'; test: AwkExpression; yes: AwkExpression; no: AwkExpression }
  | { kind: 'call'; name: string; args: AwkExpression[] }
  /** `getline`, `getline x`, `getline < file`, `command | getline` */
  | { kind: 'getline'; target: AwkExpression | null; from: 'input' | 'file' | 'command'; source: AwkExpression | null };

/** `print > "file"`, `print | "command"` */
export interface AwkRedirection {
  kind: '>' | '>>' | '|';
  target: AwkExpression;
}

export interface AwkFunction {
  parameters: string[];
  body: AwkStatement[];
}

export type AwkStatement =
  | { kind: 'expression'; expression: AwkExpression }
  | { kind: 'print' | 'printf'; args: AwkExpression[]; to: AwkRedirection | null }
  | { kind: 'block'; body: AwkStatement[] }
  | { kind: 'if'; test: AwkExpression; yes: AwkStatement; no: AwkStatement | null }
  | { kind: 'while' | 'do'; test: AwkExpression; body: AwkStatement }
  | {
      kind: 'for';
      first: AwkStatement | null;
      test: AwkExpression | null;
      next: AwkStatement | null;
      body: AwkStatement;
    }
  | { kind: 'forIn'; variable: string; array: string; body: AwkStatement }
  | { kind: 'delete'; array: string; subscripts: AwkExpression[] | null }
  | { kind: 'next' | 'nextfile' | 'break' | 'continue' }
  | { kind: 'return'; value: AwkExpression | null }
  | { kind: 'exit'; status: AwkExpression | null };

export interface AwkRule {
  pattern: 'BEGIN' | 'END' | { from: AwkExpression; to: AwkExpression | null } | null;
  /** Null: print the line. */
  action: AwkStatement[] | null;
}

export interface AwkProgram {
  rules: AwkRule[];
  functions: ReadonlyMap<string, AwkFunction>;
}

interface Token {
  kind: 'number' | 'string' | 'regex' | 'name' | 'call' | 'keyword' | 'operator' | 'newline' | 'end';
  text: string;
}

/** A syntax error, or a fatal error of the running program. */
export class AwkError extends Error {}

/** The nesting limit for programs. */
const MAX_DEPTH = 200;

const keywords = new Set(
  'BEGIN END if else while do for in print printf next nextfile exit break continue delete getline function func return'.split(
    ' ',
  ),
);
const awkFunctions = new Set(
  'length substr index split sub gsub match tolower toupper sprintf int close system fflush rand srand sin cos atan2 exp log sqrt gensub strftime systime and or xor lshift rshift compl asort asorti'.split(
    ' ',
  ),
);
/** Skips blanks, line continuations and comments. The groups are: newline, number, string, name, operator. */
const tokenPattern =
  /[ \t]+|\\\n|#[^\n]*|(\n)|(\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+)|"((?:\\[\s\S]|[^"\\])*)"|([A-Za-z_]\w*)|(&&|\|\||>>|\*\*=|[-+*/%^]=|[=!<>]=|\+\+|--|!~|\*\*|[-+*/%^!<>~?:=,;(){}[\]$|])/y;

const stringEscapes: Readonly<Record<string, string>> = {
  ...controlCharacters('abfnrtv'),
  '"': '"',
  '\\': '\\',
  '/': '/',
};

/** Compiles a program, or throws an `AwkError`. */
export function compileAwk(source: string): AwkProgram {
  const parser = new AwkParser(tokenize(source));
  return { rules: parser.program(), functions: parser.functions };
}

function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < source.length;) {
    // Matches a regex literal. A slash that is escaped or inside `[...]` does not end it.
    const regex =
      source[at] === '/' && expectsOperand(tokens.at(-1))
        ? /\/((?:\\[^\n]|\[\^?\]?(?:\[:[a-z]+:\]|[^\]\n])*\]|[^/\\\n[])*)\//y
        : null;
    if (regex) {
      regex.lastIndex = at;
      const match = regex.exec(source);
      if (!match) throw new AwkError('unterminated regexp');
      tokens.push({ kind: 'regex', text: match[1]! });
      at = regex.lastIndex;
      continue;
    }
    tokenPattern.lastIndex = at;
    const match = tokenPattern.exec(source);
    if (!match) throw new AwkError(`syntax error near ${source.slice(at, at + 10)}`);
    at = tokenPattern.lastIndex;
    const token = tokenOf(match, source[at]);
    if (token) tokens.push(token);
  }
  return [...tokens, { kind: 'end', text: 'end of program' }];
}

function tokenOf(match: RegExpExecArray, next: string | undefined): Token | null {
  const [, newline, number, string, name, operator] = match;
  if (newline !== undefined) return { kind: 'newline', text: '\n' };
  if (number !== undefined) return { kind: 'number', text: number };
  if (string !== undefined)
    return { kind: 'string', text: string.replace(/\\([\s\S])/g, (all, char: string) => stringEscapes[char] ?? all) };
  if (name !== undefined)
    return {
      kind: keywords.has(name) ? 'keyword' : awkFunctions.has(name) || next === '(' ? 'call' : 'name',
      text: name,
    };
  return operator === undefined ? null : { kind: 'operator', text: operator };
}

/** A slash begins a regular expression where an operand is expected. */
function expectsOperand(last: Token | undefined): boolean {
  if (!last) return true;
  if (last.kind === 'operator') return ![')', ']', '$', '++', '--'].includes(last.text);
  return last.kind === 'keyword' || last.kind === 'newline';
}

class AwkParser {
  #tokens: Token[];
  #at = 0;
  /** Inside `print a > b`, the operator is a redirection. */
  #noGreater = false;
  #depth = 0;
  /** Functions that are called before they are defined. */
  readonly #called = new Set<string>();
  readonly functions = new Map<string, AwkFunction>();

  constructor(tokens: Token[]) {
    this.#tokens = tokens;
  }

  program(): AwkRule[] {
    const rules: AwkRule[] = [];
    this.#skipTerminators();
    while (this.#peek().kind !== 'end') {
      if (this.#take('function') || this.#take('func')) this.#function();
      else rules.push(this.#rule());
      this.#skipTerminators();
    }
    for (const name of this.#called) if (!this.functions.has(name)) throw new AwkError(`function ${name} not defined`);
    return rules;
  }

  #peek(ahead = 0): Token {
    return this.#tokens[Math.min(this.#at + ahead, this.#tokens.length - 1)]!;
  }

  #next(): Token {
    const token = this.#peek();
    this.#at++;
    return token;
  }

  #is(text: string): boolean {
    const token = this.#peek();
    return token.text === text && (token.kind === 'operator' || token.kind === 'keyword');
  }

  #take(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#at++;
    return true;
  }

  #expect(text: string): void {
    if (!this.#take(text)) this.#fail();
  }

  #fail(): never {
    throw new AwkError(`syntax error near ${this.#peek().text.trim() || 'end of line'}`);
  }

  #skipNewlines(): void {
    while (this.#peek().kind === 'newline') this.#at++;
  }

  #skipTerminators(): void {
    while (this.#peek().kind === 'newline' || this.#is(';')) this.#at++;
  }

  #function(): void {
    const { kind, text: name } = this.#peek();
    if (kind !== 'call' && kind !== 'name') this.#fail();
    this.#at++;
    this.#expect('(');
    const parameters: string[] = [];
    while (!this.#take(')')) {
      this.#skipNewlines();
      if (this.#peek().kind !== 'name') this.#fail();
      parameters.push(this.#next().text);
      this.#take(',');
      this.#skipNewlines();
    }
    this.#skipNewlines();
    // Known before its body is read: it may call itself.
    const definition: AwkFunction = { parameters, body: [] };
    this.functions.set(name, definition);
    definition.body = this.#block();
  }

  #rule(): AwkRule {
    let pattern: AwkRule['pattern'] = null;
    if (this.#take('BEGIN')) pattern = 'BEGIN';
    else if (this.#take('END')) pattern = 'END';
    else if (!this.#is('{')) {
      const from = this.#expression();
      if (this.#is(',') && this.#peek(1).kind === 'newline') this.#fail();
      const to = this.#take(',') ? this.#expression() : null;
      pattern = { from, to };
    }
    if (!this.#is('{')) {
      if (typeof pattern === 'string') this.#fail();
      return { pattern, action: null };
    }
    return { pattern, action: this.#block() };
  }

  #block(): AwkStatement[] {
    this.#expect('{');
    const body: AwkStatement[] = [];
    this.#skipTerminators();
    while (!this.#take('}')) {
      if (this.#peek().kind === 'end') this.#fail();
      body.push(this.#statement());
      this.#skipTerminators();
    }
    return body;
  }

  /** Runs a recursive parsing step, and fails beyond `MAX_DEPTH` so that the stack cannot overflow. */
  #nested<Part>(read: () => Part): Part {
    if (++this.#depth > MAX_DEPTH) throw new AwkError('program too deeply nested');
    const part = read();
    this.#depth--;
    return part;
  }

  #statement(): AwkStatement {
    return this.#nested(() => this.#statementWithin());
  }

  #statementWithin(): AwkStatement {
    this.#skipNewlines();
    if (this.#is('{')) return { kind: 'block', body: this.#block() };
    if (this.#take('if')) return this.#if();
    if (this.#take('while')) return { kind: 'while', test: this.#test(), body: this.#body() };
    if (this.#take('for')) return this.#for();
    if (this.#take('do')) {
      const body = this.#body();
      this.#skipTerminators();
      this.#expect('while');
      return { kind: 'do', test: this.#test(), body };
    }
    const simple = this.#simpleStatement();
    if (!this.#atEndOfStatement()) this.#fail();
    return simple;
  }

  /** `(expression)` */
  #test(): AwkExpression {
    this.#expect('(');
    const test = this.#expression();
    this.#expect(')');
    return test;
  }

  #body(): AwkStatement {
    if (this.#take(';')) return { kind: 'block', body: [] };
    return this.#statement();
  }

  #if(): AwkStatement {
    const test = this.#test();
    const yes = this.#body();
    const mark = this.#at;
    this.#skipTerminators();
    if (this.#take('else')) return { kind: 'if', test, yes, no: this.#body() };
    this.#at = mark;
    return { kind: 'if', test, yes, no: null };
  }

  #for(): AwkStatement {
    this.#expect('(');
    if (this.#peek().kind === 'name' && this.#peek(1).text === 'in' && this.#peek(3).text === ')') {
      const variable = this.#peek().text;
      const array = this.#peek(2).text;
      this.#at += 4;
      return { kind: 'forIn', variable, array, body: this.#body() };
    }
    const first = this.#is(';') ? null : this.#simpleStatement();
    this.#expect(';');
    const test = this.#is(';') ? null : this.#expression();
    this.#expect(';');
    const next = this.#is(')') ? null : this.#simpleStatement();
    this.#expect(')');
    return { kind: 'for', first, test, next, body: this.#body() };
  }

  #simpleStatement(): AwkStatement {
    for (const kind of ['next', 'nextfile', 'break', 'continue'] as const) if (this.#take(kind)) return { kind };
    if (this.#take('return')) return { kind: 'return', value: this.#atEndOfStatement() ? null : this.#expression() };
    for (const kind of ['print', 'printf'] as const)
      if (this.#take(kind)) return { kind, args: this.#printArguments(), to: this.#redirection() };
    if (this.#take('exit')) return { kind: 'exit', status: this.#atEndOfStatement() ? null : this.#expression() };
    if (this.#take('delete')) {
      const array = this.#next().text;
      return { kind: 'delete', array, subscripts: this.#take('[') ? this.#list(']') : null };
    }
    return { kind: 'expression', expression: this.#expression() };
  }

  #atEndOfStatement(): boolean {
    return this.#is(';') || this.#is('}') || this.#peek().kind === 'newline' || this.#peek().kind === 'end';
  }

  #printArguments(): AwkExpression[] {
    if (this.#atEndOfStatement() || this.#is('>') || this.#is('>>') || this.#is('|')) return [];
    this.#noGreater = true;
    let args: AwkExpression[];
    if (this.#is('(') && this.#parenthesesSpanStatement()) {
      this.#at++;
      this.#noGreater = false;
      args = this.#list(')');
    } else args = this.#expressions();
    this.#noGreater = false;
    return args;
  }

  #redirection(): AwkRedirection | null {
    for (const kind of ['>>', '>', '|'] as const)
      if (this.#take(kind)) {
        this.#noGreater = true;
        const target = this.#concatenation();
        this.#noGreater = false;
        return { kind, target };
      }
    return null;
  }

  /** `print (a, b)`, but not `print (a) b`. */
  #parenthesesSpanStatement(): boolean {
    let depth = 0;
    for (let i = 0; ; i++) {
      const token = this.#peek(i);
      if (token.kind === 'end') return false;
      if (token.kind !== 'operator') continue;
      if (token.text === '(') depth++;
      if (token.text === ')' && --depth === 0) {
        const after = this.#peek(i + 1);
        return after.kind === 'newline' || after.kind === 'end' || [';', '}', '>', '>>', '|'].includes(after.text);
      }
    }
  }

  #expressions(): AwkExpression[] {
    const list = [this.#expression()];
    while (this.#take(',')) {
      this.#skipNewlines();
      list.push(this.#expression());
    }
    return list;
  }

  #list(closer: string): AwkExpression[] {
    if (this.#take(closer)) return [];
    const list = this.#expressions();
    this.#expect(closer);
    return list;
  }

  // Precedence, lowest first: assignment, ?:, ||, &&, in, ~, comparison, concatenation, sum, product, unary, power, ++, $, group.

  #expression(): AwkExpression {
    return this.#nested(() => this.#assignment());
  }

  #assignment(): AwkExpression {
    const target = this.#conditional();
    const operator = this.#peek();
    if (operator.kind === 'operator' && /^([-+*/%^]|\*\*)?=$/.test(operator.text) && isAssignable(target)) {
      this.#at++;
      this.#skipNewlines();
      return { kind: 'assign', operator: operator.text, target, value: this.#expression() };
    }
    return target;
  }

  #conditional(): AwkExpression {
    const test = this.#or();
    if (!this.#take('?')) return test;
    const yes = this.#expression();
    this.#expect(':');
    return { kind: 'conditional', test, yes, no: this.#expression() };
  }

  #leftAssociative(operators: string[], operand: () => AwkExpression): AwkExpression {
    let left = operand();
    for (;;) {
      const operator = operators.find((text) => this.#is(text));
      if (operator === undefined) return left;
      this.#at++;
      this.#skipNewlines();
      left = { kind: 'binary', operator, left, right: operand() };
    }
  }

  #or(): AwkExpression {
    return this.#leftAssociative(['||'], () => this.#leftAssociative(['&&'], () => this.#in()));
  }

  #in(): AwkExpression {
    let left = this.#piped();
    while (this.#take('in')) left = { kind: 'in', array: this.#next().text, subscript: left };
    return left;
  }

  /** `"command" | getline x` */
  #piped(): AwkExpression {
    let left = this.#match();
    while (this.#is('|') && this.#peek(1).text === 'getline') {
      this.#at += 2;
      left = { kind: 'getline', target: this.#getlineTarget(), from: 'command', source: left };
    }
    return left;
  }

  #getlineTarget(): AwkExpression | null {
    const token = this.#peek();
    const starts = token.kind === 'name' || (token.kind === 'operator' && token.text === '$');
    return starts ? this.#primary() : null;
  }

  #match(): AwkExpression {
    return this.#leftAssociative(['~', '!~'], () => this.#comparison());
  }

  #comparison(): AwkExpression {
    const left = this.#concatenation();
    const operator = ['<=', '>=', '==', '!=', '<', '>'].find(
      (text) => this.#is(text) && !(text === '>' && this.#noGreater),
    );
    if (operator === undefined) return left;
    this.#at++;
    return { kind: 'binary', operator, left, right: this.#concatenation() };
  }

  #concatenation(): AwkExpression {
    let left = this.#sum();
    while (this.#startsOperand()) left = { kind: 'binary', operator: ' ', left, right: this.#sum() };
    return left;
  }

  #startsOperand(): boolean {
    const token = this.#peek();
    if (['number', 'string', 'name', 'call', 'regex'].includes(token.kind)) return true;
    return token.kind === 'operator' && ['$', '(', '++', '--'].includes(token.text);
  }

  #sum(): AwkExpression {
    return this.#leftAssociative(['+', '-'], () => this.#leftAssociative(['*', '/', '%'], () => this.#unary()));
  }

  #unary(): AwkExpression {
    for (const operator of ['!', '-', '+'])
      if (this.#take(operator)) return { kind: 'unary', operator, operand: this.#nestedUnary() };
    return this.#power();
  }

  #nestedUnary(): AwkExpression {
    return this.#nested(() => this.#unary());
  }

  #power(): AwkExpression {
    const left = this.#preIncrement() ?? this.#postIncrement();
    if (!this.#take('^') && !this.#take('**')) return left;
    return { kind: 'binary', operator: '^', left, right: this.#nestedUnary() };
  }

  /** Takes `++` or `--`. */
  #step(): 1 | -1 | null {
    return this.#take('++') ? 1 : this.#take('--') ? -1 : null;
  }

  #preIncrement(): AwkExpression | null {
    const by = this.#step();
    return by && { kind: 'increment', by, prefix: true, target: this.#primary() };
  }

  #postIncrement(): AwkExpression {
    const target = this.#primary();
    const by = isAssignable(target) ? this.#step() : null;
    return by ? { kind: 'increment', by, prefix: false, target } : target;
  }

  #primary(): AwkExpression {
    const token = this.#next();
    if (token.kind === 'keyword' && token.text === 'getline') {
      const target = this.#getlineTarget();
      if (!this.#take('<')) return { kind: 'getline', target, from: 'input', source: null };
      return { kind: 'getline', target, from: 'file', source: this.#primary() };
    }
    if (token.kind === 'number') return { kind: 'number', value: Number(token.text) };
    if (token.kind === 'string') return { kind: 'string', value: token.text };
    if (token.kind === 'regex') return { kind: 'regex', regex: compileRegex(token.text) };
    if (token.kind === 'call') return this.#call(token.text);
    if (token.kind === 'name')
      return this.#take('[')
        ? { kind: 'element', array: token.text, subscripts: this.#list(']') }
        : { kind: 'variable', name: token.text };
    if (token.kind === 'operator' && token.text === '$') return { kind: 'field', index: this.#fieldIndex() };
    if (token.kind === 'operator' && token.text === '(') return this.#group();
    this.#at--;
    return this.#fail();
  }

  #fieldIndex(): AwkExpression {
    if (this.#take('-')) return { kind: 'unary', operator: '-', operand: this.#primary() };
    if (this.#take('$')) return { kind: 'field', index: this.#nestedUnary() };
    return this.#preIncrement() ?? this.#primary();
  }

  #group(): AwkExpression {
    const outer = this.#noGreater;
    this.#noGreater = false;
    const list = this.#expressions();
    this.#noGreater = outer;
    this.#expect(')');
    if (list.length === 1) return list[0]!;
    // `(i, j) in array`
    return list.reduce((left, right) => ({ kind: 'binary', operator: 'SUBSEP', left, right }));
  }

  #call(name: string): AwkExpression {
    if (!awkFunctions.has(name) && !this.functions.has(name)) this.#called.add(name);
    if (!this.#take('(')) {
      if (name === 'length') return { kind: 'call', name, args: [] };
      return this.#fail();
    }
    return { kind: 'call', name, args: this.#list(')') };
  }
}

function isAssignable(expression: AwkExpression): boolean {
  return expression.kind === 'variable' || expression.kind === 'field' || expression.kind === 'element';
}

function compileRegex(source: string): Pattern {
  const result = posixPattern(source.replaceAll('\\/', '/'), { extended: true, escapes: true });
  if (!result.ok) throw new AwkError(result.error.message);
  return result.pattern;
}
