/**
 * Parses jq programs and checks that every name is defined, with the error messages of jq's compiler.
 * Simplified: there are no modules (`import`, `include`), and a syntax error lists only some of the expected tokens.
 */
import { JsonObject } from './json-object.ts';
import { parseJson } from './json-reader.ts';
import { type Definition, type Filter, identity, type Pattern, variablesOf } from './syntax.ts';
import { keywords, nameOf, readToken, type Token } from './tokens.ts';
import type { Json } from './values.ts';

/** A compile error. The message is jq's complete output: each problem with its source line. */
export class JqSyntaxError extends Error {
  override name = 'JqSyntaxError';
}

/** A linked list of the names in scope, innermost first: `f/1` (a function and its arity), `$x`, `*label-out`. */
interface Names {
  name: string;
  outer: Names | null;
}

/** Precedence levels, lowest first. `leans` is the associativity: with `nowhere`, `a == b == c` is an error. */
const LEVELS: readonly { operators: readonly string[]; leans: 'left' | 'right' | 'nowhere' }[] = [
  { operators: ['//'], leans: 'right' },
  { operators: ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='], leans: 'nowhere' },
  { operators: ['or'], leans: 'left' },
  { operators: ['and'], leans: 'left' },
  { operators: ['==', '!=', '<', '<=', '>', '>='], leans: 'nowhere' },
  { operators: ['+', '-'], leans: 'left' },
  { operators: ['*', '/', '%'], leans: 'left' },
];
const MULTIPLICATION = LEVELS.length - 1;
const MAX_DEPTH = 250;

/** Reads a program. `isBuiltin` knows the names that need no definition; `globals` are variables that are set already. */
export function parseProgram(
  source: string,
  isBuiltin: (name: string) => boolean,
  globals: readonly string[] = [],
): Filter {
  const parser = new Parser(source, isBuiltin, globals);
  const filter = parser.program();
  parser.finish();
  return filter;
}

/** Reads a text of nothing but definitions. */
export function parseDefinitions(source: string, isBuiltin: (name: string) => boolean): Definition[] {
  const parser = new Parser(source, isBuiltin, []);
  const definitions: Definition[] = [];
  while (!parser.isAtEnd) definitions.push(parser.definition());
  parser.finish();
  return definitions;
}

class Parser {
  readonly #source: string;
  readonly #isBuiltin: (name: string) => boolean;
  readonly #problems: string[] = [];
  #names: Names | null = null;
  #depth = 0;
  #peek: Token;
  /** The start of the last token, where an unexpected end of input is reported. */
  #last = 0;

  constructor(source: string, isBuiltin: (name: string) => boolean, globals: readonly string[]) {
    this.#source = source;
    this.#isBuiltin = isBuiltin;
    for (const name of globals) this.#declare(`$${name}`);
    this.#peek = readToken(source, 0);
  }

  get isAtEnd(): boolean {
    return this.#peek.kind === 'end';
  }

  program(): Filter {
    if (this.isAtEnd) return identity;
    const filter = this.#pipe(true);
    if (!this.isAtEnd) this.#fail('$end');
    return filter;
  }

  /** Throws the collected errors about undefined names. */
  finish(): void {
    if (this.#problems.length > 0) throw new JqSyntaxError(this.#summary());
  }

  #summary(): string {
    const count = this.#problems.length;
    return `${this.#problems.join('')}jq: ${count} compile error${count === 1 ? '' : 's'}\n`;
  }

  // --- errors ---------------------------------------------------------------------------------------------------------

  #reportError(message: string, at: number): void {
    const start = this.#source.lastIndexOf('\n', at - 1) + 1;
    const end = this.#source.indexOf('\n', start);
    const line = this.#source.slice(start, end < 0 ? undefined : end);
    const number = this.#source.slice(0, start).split('\n').length;
    this.#problems.push(
      `jq: error: ${message} at <top-level>, line ${number}:\n${line}${' '.repeat(Math.max(0, at - start))}\n`,
    );
  }

  #fail(expecting = ''): never {
    const isClosing = this.#peek.kind === 'sign' && /^[)\]}]$/.test(this.#peek.text) && expecting === '$end';
    const unexpected = isClosing ? 'INVALID_CHARACTER' : nameOf(this.#peek);
    const at = this.isAtEnd ? this.#last : this.#peek.from;
    this.#syntaxError(`unexpected ${unexpected}${expecting === '' ? '' : `, expecting ${expecting}`}`, at);
  }

  #syntaxError(what: string, at: number): never {
    this.#reportError(`syntax error, ${what} (Unix shell quoting issues?)`, at);
    throw new JqSyntaxError(this.#summary());
  }

  // --- names ------------------------------------------------------------------------------------------------------------

  #declare(name: string): void {
    this.#names = { name, outer: this.#names };
  }

  #isKnown(name: string): boolean {
    for (let names = this.#names; names; names = names.outer) if (names.name === name) return true;
    return this.#isBuiltin(name);
  }

  #use(name: string, at: number): void {
    if (!this.#isKnown(name)) this.#reportError(`${name.replace(/^\*/, '$*')} is not defined`, at);
  }

  /** Parses with these names temporarily in scope. */
  #within<Result>(names: readonly string[], read: () => Result): Result {
    const outer = this.#names;
    for (const name of names) this.#declare(name);
    const result = read();
    this.#names = outer;
    return result;
  }

  // --- tokens -----------------------------------------------------------------------------------------------------------

  #next(): Token {
    const token = this.#peek;
    this.#last = token.from + (token.kind === 'variable' ? 1 : 0);
    this.#peek = readToken(this.#source, token.to);
    return token;
  }

  #isSign(text: string): boolean {
    return this.#peek.kind === 'sign' && this.#peek.text === text;
  }

  #take(sign: string): boolean {
    const matches = this.#isSign(sign);
    if (matches) this.#next();
    return matches;
  }

  #takeWord(word: string): boolean {
    const matches = this.#peek.kind === 'word' && this.#peek.text === word;
    if (matches) this.#next();
    return matches;
  }

  #expect(sign: string, isOnlyChoice = false): void {
    if (!this.#take(sign)) this.#fail(isOnlyChoice ? `'${sign}'` : '');
  }

  #expectWord(word: string): void {
    if (!this.#takeWord(word)) this.#fail();
  }

  #expectVariable(): string {
    if (this.#peek.kind !== 'variable') this.#fail("'$'");
    return this.#next().text;
  }

  // --- filters ----------------------------------------------------------------------------------------------------------

  #pipe(isProgram = false): Filter {
    if (++this.#depth > MAX_DEPTH) this.#syntaxError('memory exhausted', this.#peek.from);
    const filter = this.#takesDefinition(isProgram) ?? this.#endPipe(this.#comma());
    this.#depth--;
    return filter;
  }

  /** `def ...; filter`; a program may consist of definitions alone. */
  #takesDefinition(isProgram: boolean): Filter | null {
    if (this.#peek.kind !== 'word' || this.#peek.text !== 'def') return null;
    return this.#within([], (): Filter => {
      const definition = this.definition();
      const body = isProgram && this.isAtEnd ? identity : this.#pipe(isProgram);
      return { kind: 'define', definition, body };
    });
  }

  #endPipe(left: Filter): Filter {
    return this.#take('|') ? { kind: 'pipe', left, right: this.#pipe() } : left;
  }

  #comma(): Filter {
    let left = this.#operators(0);
    while (this.#take(',')) left = { kind: 'comma', left, right: this.#operators(0) };
    return left;
  }

  definition(): Definition {
    this.#expectWord('def');
    if (this.#peek.kind !== 'word') this.#fail('IDENT');
    const plainName = this.#next().text;
    const parameters: string[] = [];
    if (this.#take('(')) {
      do {
        if (this.#peek.kind !== 'word' && this.#peek.kind !== 'variable') this.#fail("IDENT or '$'");
        const { kind, text } = this.#next();
        parameters.push(kind === 'variable' ? `$${text}` : text);
      } while (this.#take(';'));
      this.#expect(')');
    }
    this.#expect(':');
    const name = `${plainName}/${parameters.length}`;
    this.#declare(name);
    // A parameter `$x` can also be called as the function `x`.
    const inner = parameters.flatMap((each) => (each.startsWith('$') ? [each, `${each.slice(1)}/0`] : [`${each}/0`]));
    const body = this.#within(inner, () => this.#pipe());
    this.#expect(';');
    return { name, parameters, body };
  }

  #operators(level: number): Filter {
    const { operators, leans } = LEVELS[level] ?? { operators: [], leans: 'left' };
    if (operators.length === 0) return this.#unary();
    const isAtOperator = (): boolean =>
      (this.#peek.kind === 'sign' || this.#peek.kind === 'word') && operators.includes(this.#peek.text);
    let left = this.#operators(level + 1);
    while (isAtOperator()) {
      const operator = this.#next().text;
      const right = this.#operators(leans === 'right' ? level : level + 1);
      left = binaryFilter(operator, left, right);
      if (leans === 'nowhere' && isAtOperator()) this.#fail();
    }
    return left;
  }

  #unary(): Filter {
    let filter = this.#construct();
    while (this.#take('?')) filter = { kind: 'try', body: filter, handler: null };
    return filter;
  }

  /** Parses a negation, a keyword form such as `if` or `reduce`, or a term with an optional `as $x | ...`. */
  #construct(): Filter {
    if (this.#take('-')) return { kind: 'negate', of: this.#operators(MULTIPLICATION) };
    if (this.#peek.kind === 'word') {
      const { text, from } = this.#peek;
      switch (text) {
        case 'if':
          this.#next();
          return this.#condition(from);
        case 'try': {
          this.#next();
          const body = this.#unary();
          return { kind: 'try', body, handler: this.#takeWord('catch') ? this.#unary() : null };
        }
        case 'reduce':
        case 'foreach':
          this.#next();
          return this.#loop(text);
        case 'label': {
          this.#next();
          const name = this.#expectVariable();
          this.#expect('|', true);
          return { kind: 'label', name, body: this.#within([`*label-${name}`], () => this.#pipe()) };
        }
        case 'def':
          return this.#pipe();
      }
    }
    const term = this.#term();
    if (!this.#takeWord('as')) return term;
    const patterns = this.#patterns();
    this.#expect('|', true);
    const names = patterns.flatMap(variablesOf).map((name) => `$${name}`);
    return { kind: 'bind', source: term, patterns, body: this.#within(names, () => this.#pipe()) };
  }

  #condition(start: number): Filter {
    const test = this.#pipe();
    this.#expectWord('then');
    const then = this.#pipe();
    if (this.#takeWord('elif')) return { kind: 'if', test, then, otherwise: this.#condition(start) };
    if (!this.#takeWord('else')) this.#failIn(start, "Possibly unterminated 'if' statement");
    const otherwise = this.#pipe();
    if (!this.#takeWord('end')) this.#failIn(start, "Possibly unterminated 'if' statement");
    return { kind: 'if', test, then, otherwise };
  }

  /** Throws a syntax error with a hint at its cause. */
  #failIn(start: number, guess: string): never {
    try {
      return this.#fail();
    } catch (error) {
      if (!(error instanceof JqSyntaxError)) throw error;
      this.#reportError(guess, start);
      throw new JqSyntaxError(this.#summary());
    }
  }

  #loop(kind: 'reduce' | 'foreach'): Filter {
    const source = this.#term();
    this.#expectWord('as');
    const patterns = this.#patterns();
    this.#expect('(', true);
    const names = patterns.flatMap(variablesOf).map((name) => `$${name}`);
    const start = this.#pipe();
    this.#expect(';');
    return this.#within(names, (): Filter => {
      const update = this.#pipe();
      const extract = kind === 'foreach' && this.#take(';') ? this.#pipe() : null;
      this.#expect(')');
      return kind === 'reduce'
        ? { kind, source, patterns, start, update }
        : { kind, source, patterns, start, update, extract };
    });
  }

  // --- patterns ---------------------------------------------------------------------------------------------------------

  #patterns(): Pattern[] {
    const patterns = [this.#pattern()];
    while (this.#take('?//')) patterns.push(this.#pattern());
    return patterns;
  }

  #pattern(): Pattern {
    if (this.#peek.kind === 'variable') return { kind: 'variable', name: this.#next().text };
    if (this.#take('[')) {
      const items = [this.#pattern()];
      while (this.#take(',')) items.push(this.#pattern());
      this.#expect(']');
      return { kind: 'array', items };
    }
    if (!this.#take('{')) this.#fail("'$' or '[' or '{'");
    const entries = [this.#patternEntry()];
    while (this.#take(',')) entries.push(this.#patternEntry());
    this.#expect('}');
    return { kind: 'object', entries };
  }

  #patternEntry(): Extract<Pattern, { kind: 'object' }>['entries'][number] {
    if (this.#peek.kind === 'variable') {
      const variable = this.#next().text;
      return { key: { kind: 'literal', value: variable }, variable, value: this.#take(':') ? this.#pattern() : null };
    }
    const key = this.#key();
    this.#expect(':');
    return { key, variable: null, value: this.#pattern() };
  }

  // --- terms ------------------------------------------------------------------------------------------------------------

  #term(): Filter {
    let left = this.#primary();
    for (;;) {
      if (this.#take('?')) left = { kind: 'try', body: left, handler: null };
      else if (this.#peek.kind === 'field')
        left = { kind: 'index', of: left, key: { kind: 'literal', value: this.#next().text } };
      else if (this.#take('[')) left = this.#bracket(left);
      else if (this.#take('.')) {
        if (this.#peek.kind !== 'quote' && this.#peek.kind !== 'format') this.#fail('FORMAT or QQSTRING_START');
        left = { kind: 'index', of: left, key: this.#string() };
      } else return left;
    }
  }

  #bracket(of: Filter): Filter {
    if (this.#take(']')) return { kind: 'each', of };
    const from = this.#isSign(':') ? null : this.#pipe();
    if (this.#take(':')) {
      const to = from !== null && this.#isSign(']') ? null : this.#pipe();
      this.#expect(']');
      return { kind: 'slice', of, from, to };
    }
    this.#expect(']');
    return { kind: 'index', of, key: from ?? identity };
  }

  #primary(): Filter {
    const { kind, text, from } = this.#peek;
    switch (kind) {
      case 'number':
        this.#next();
        return { kind: 'literal', value: Number(text) };
      case 'quote':
        return this.#string();
      case 'field':
        this.#next();
        return { kind: 'index', of: identity, key: { kind: 'literal', value: text } };
      case 'variable':
        this.#next();
        if (text === '__loc__') return { kind: 'literal', value: this.#place(from) };
        this.#use(`$${text}`, from);
        return { kind, name: text };
      case 'format':
        return readToken(this.#source, this.#peek.to).kind === 'quote'
          ? this.#string()
          : { kind, name: this.#next().text };
      case 'word':
        return this.#word();
      case 'sign':
        return this.#bracketed();
      default:
        return this.#fail(this.#depth === 1 && from === 0 ? '$end' : '');
    }
  }

  #place(at: number): Json {
    return JsonObject.of({ file: '<top-level>', line: this.#source.slice(0, at).split('\n').length });
  }

  #bracketed(): Filter {
    if (this.#take('..')) return { kind: 'call', name: 'recurse/0', args: [] };
    if (this.#take('.'))
      return this.#peek.kind === 'quote' || this.#peek.kind === 'format'
        ? { kind: 'index', of: identity, key: this.#string() }
        : identity;
    if (this.#take('(')) {
      const inner = this.#pipe();
      this.#expect(')');
      return inner;
    }
    if (this.#take('[')) {
      if (this.#take(']')) return { kind: 'array', of: null };
      const of = this.#pipe();
      this.#expect(']');
      return { kind: 'array', of };
    }
    if (this.#take('{')) return this.#object();
    return this.#fail(this.#peek.from === 0 ? '$end' : '');
  }

  #word(): Filter {
    const { text, from } = this.#next();
    if (text === 'break') {
      const name = this.#expectVariable();
      this.#use(`*label-${name}`, from);
      return { kind: 'break', name };
    }
    if (keywords.has(text)) {
      this.#peek = { kind: 'word', text, from, to: from + text.length };
      return this.#fail();
    }
    const args: Filter[] = [];
    if (this.#take('(')) {
      do args.push(this.#pipe());
      while (this.#take(';'));
      this.#expect(')');
    }
    if (args.length === 0 && (text === 'true' || text === 'false')) return { kind: 'literal', value: text === 'true' };
    if (args.length === 0 && text === 'null') return { kind: 'literal', value: null };
    const name = `${text}/${args.length}`;
    this.#use(name, from);
    return { kind: 'call', name, args };
  }

  // --- objects ----------------------------------------------------------------------------------------------------------

  #object(): Filter {
    const entries: { key: Filter; value: Filter }[] = [];
    if (this.#take('}')) return { kind: 'object', entries };
    do entries.push(this.#entry());
    while (this.#take(','));
    this.#expect('}', true);
    return { kind: 'object', entries };
  }

  #entry(): { key: Filter; value: Filter } {
    const { kind, text, from } = this.#peek;
    if (kind === 'variable') {
      this.#next();
      this.#use(`$${text}`, from);
      return { key: { kind: 'literal', value: text }, value: { kind: 'variable', name: text } };
    }
    const isShort = kind === 'quote' || kind === 'format' || (kind === 'word' && !keywords.has(text));
    const key = this.#key();
    if (!this.#isSign(':') && isShort) return { key, value: { kind: 'index', of: identity, key } };
    this.#expect(':');
    return { key, value: this.#entryValue() };
  }

  /** Terms joined by `|`: anything else needs parentheses. */
  #entryValue(): Filter {
    const left: Filter = this.#take('-') ? { kind: 'negate', of: this.#entryValue() } : this.#term();
    return this.#take('|') ? { kind: 'pipe', left, right: this.#entryValue() } : left;
  }

  #key(): Filter {
    const { kind, text, from } = this.#peek;
    if (kind === 'quote' || kind === 'format') return this.#string();
    if (kind === 'word') {
      this.#next();
      return { kind: 'literal', value: text };
    }
    if (this.#take('(')) {
      const key = this.#pipe();
      this.#expect(')');
      return key;
    }
    return kind === 'end' ? this.#fail() : this.#failIn(from, 'May need parentheses around object key expression');
  }

  // --- strings ----------------------------------------------------------------------------------------------------------

  #string(): Filter {
    const format = this.#peek.kind === 'format' ? this.#next().text : 'text';
    const { kind, from, to } = this.#peek;
    if (kind !== 'quote') this.#fail();
    const parts: (string | Filter)[] = [];
    let at = to;
    for (let start = at; ; ) {
      const char = this.#source[at];
      if (char === undefined)
        this.#syntaxError(
          'unexpected $end, expecting QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END',
          Math.min(from + 1, at - 1),
        );
      const isInterpolation = char === '\\' && this.#source[at + 1] === '(';
      if (char === '"' || isInterpolation) parts.push(this.#unescaped(start, at));
      if (char === '"') break;
      if (isInterpolation) {
        this.#peek = readToken(this.#source, at + 2);
        parts.push(this.#pipe());
        if (!this.#isSign(')')) this.#fail();
        at = this.#peek.to;
        start = at;
      } else at += char === '\\' ? 2 : 1;
    }
    this.#peek = readToken(this.#source, at + 1);
    const isPlain = parts.every((part) => typeof part === 'string');
    return isPlain ? { kind: 'literal', value: parts.join('') } : { kind: 'text', format, parts };
  }

  #unescaped(from: number, to: number): string {
    const text = this.#source.slice(from, to);
    if (!text.includes('\\')) return text;
    const quoted = `"${text.replaceAll('\n', '\\n').replaceAll('\t', '\\t')}"`;
    const parsed = parseJson(quoted);
    if (parsed.ok) return String(parsed.value);
    this.#reportError(parsed.message, from);
    return '';
  }
}

function binaryFilter(operator: string, left: Filter, right: Filter): Filter {
  if (operator === '//') return { kind: 'alternative', left, right };
  if (operator === 'or' || operator === 'and') return { kind: operator, left, right };
  const isAssignment = operator.endsWith('=') && !['==', '!=', '<=', '>='].includes(operator);
  return { kind: isAssignment ? 'assignment' : 'arithmetic', operator, left, right };
}
