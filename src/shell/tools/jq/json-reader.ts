/** An incremental parser for a sequence of JSON texts, with jq's error messages. */

import { type ParseResult, parsed, unparsable } from '../../../lib/go-template/parse-result.ts';
import { JsonObject } from './json-object.ts';
import type { Json } from './values.ts';

/** The text is not valid JSON. */
export class JsonTextError extends Error {
  override name = 'JsonTextError';
}

/** Reads one value that is the whole text. */
export function parseJson(text: string): ParseResult<Json> {
  const fail = (message: string): ParseResult<Json> => unparsable(`${message} (while parsing '${text}')`);
  try {
    const [value, ...more] = readAllJson(text);
    if (value === undefined) return fail('Expected JSON value');
    return more.length > 0 ? fail('Unexpected extra JSON values') : parsed(value);
  } catch (error) {
    if (!(error instanceof JsonTextError)) throw error;
    return fail(error.message);
  }
}

/** All values of a text; throws `JsonTextError`. */
export function readAllJson(text: string): Json[] {
  const reader = new JsonReader();
  return [...reader.feed(text), ...reader.end()];
}

type Open = Json[] | Map<string, Json> | string;

const MAX_DEPTH = 256;

/** A number or a word, up to the characters that end it. */
const LITERAL = /[^\s"[\]{},:]+/y;
/** A literal or a run of whitespace, which makes up most of pretty-printed JSON. */
const LITERAL_OR_BLANKS = /[^\s"[\]{},:]+|[ \n]+/y;
/** A string up to its end or the end of the available input. */
const STRING_PART = /(?:[^"\\]|\\.)*/sy;

/** A line of pretty-printed JSON: a key, a string or integer value, and a comma. */
const MEMBER_LINE = /^ *"([^"\\\0-\x1f]*)": (?:("(?:[^"\\\0-\x1f]|\\["\\/bfnrt])*")|(-?\d{1,15})),\n$/;

/** Takes a text line by line and gives values as soon as they are complete. */
export class JsonReader {
  /** The stack of unclosed arrays and objects. A string on top of an object is the key whose value comes next. */
  readonly #open: Open[] = [];
  /** The last complete value, until a `,`, `:` or closing bracket consumes it, or it is yielded at the top level. */
  #pending: Json | undefined;
  /** The number or word, and the string, that is partly read. `#string` is null outside quotes. */
  #literal = '';
  #string: string | null = null;
  #line = 1;
  #column = 0;

  /** Parses the next piece of text. Throws `JsonTextError`, after which the reader is of no more use. */
  *feed(text: string): Generator<Json> {
    if (this.#readMemberLine(text)) return;
    for (let at = 0; at < text.length; ) {
      if (this.#string !== null) {
        at = this.#readString(text, at);
      } else {
        const end = this.#readRun(text, at);
        if (end > at) {
          at = end;
          continue;
        }
        const char = text[at++]!;
        this.#advancePosition(char);
        this.#endLiteral();
        if (char === '"' || char === '[' || char === '{') yield* this.#takeComplete();
        if (char === '"') this.#string = '';
        else if (/\S/.test(char)) this.#readPunctuation(char);
      }
      if (this.#isComplete) yield* this.#takeComplete();
    }
  }

  /** A fast path for most lines of `inspect` output. Returns false if the line does not qualify. */
  #readMemberLine(text: string): boolean {
    const top = this.#open.at(-1);
    if (!(top instanceof Map) || this.#pending !== undefined || this.#literal !== '' || this.#string !== null)
      return false;
    const [, name, string, number] = MEMBER_LINE.exec(text) ?? [];
    if (name === undefined) return false;
    top.set(name, string === undefined ? Number(number) : (JSON.parse(string) as string));
    this.#line++;
    this.#column = 0;
    return true;
  }

  /** Reads part of a literal, or whitespace that does not end one. Returns the end offset. */
  #readRun(text: string, from: number): number {
    const form = this.#literal === '' ? LITERAL_OR_BLANKS : LITERAL;
    form.lastIndex = from;
    const run = form.exec(text)?.[0] ?? '';
    this.#advancePosition(run);
    if (run !== '' && run[0] !== ' ' && run[0] !== '\n') this.#literal += run;
    return from + run.length;
  }

  /** Signals the end of input. */
  *end(): Generator<Json> {
    if (this.#string !== null) this.#fail('Unfinished string at EOF');
    this.#endLiteral(' at EOF');
    yield* this.#takeComplete();
    if (this.#open.length > 0) this.#fail('Unfinished JSON term at EOF');
  }

  #fail(what: string): never {
    throw new JsonTextError(`${what} at line ${this.#line}, column ${this.#column}`);
  }

  #advancePosition(text: string): void {
    const newline = text.lastIndexOf('\n');
    if (newline < 0) this.#column += text.length;
    else {
      this.#line += text.split('\n').length - 1;
      this.#column = text.length - newline - 1;
    }
  }

  get #isComplete(): boolean {
    return this.#pending !== undefined && this.#open.length === 0;
  }

  #takeComplete(): Json[] {
    if (!this.#isComplete) return [];
    const value = this.#pending!;
    this.#pending = undefined;
    return [value];
  }

  #setPending(value: Json): void {
    if (this.#pending !== undefined) this.#fail('Expected separator between values');
    this.#pending = value;
  }

  #endLiteral(where = ''): void {
    const text = this.#literal;
    if (text === '') return;
    this.#literal = '';
    const word = { t: 'true', f: 'false', n: 'null' }[text[0]!];
    if (word === undefined) {
      const number = numberIn(text);
      return number === null ? this.#fail(`Invalid numeric literal${where}`) : this.#setPending(number);
    }
    if (text !== word) this.#fail(`Invalid literal${where}`);
    this.#setPending(word === 'null' ? null : word === 'true');
  }

  #readString(text: string, from: number): number {
    STRING_PART.lastIndex = from;
    const part = STRING_PART.exec(text)![0];
    this.#string += part;
    this.#advancePosition(part);
    const at = from + part.length;
    if (at >= text.length) return at;
    this.#advancePosition(text[at]!);
    // A trailing backslash can occur only at the very end of the input.
    if (text[at] === '\\') return at + 1;
    const string = this.#string!;
    this.#string = null;
    this.#setPending(this.#unescaped(string));
    return at + 1;
  }

  #unescaped(text: string): string {
    if (/[\0-\x1f]/.test(text))
      this.#fail('Invalid string: control characters from U+0000 through U+001F must be escaped');
    if (!text.includes('\\')) return text;
    const wrong = /\\(?:u(?![0-9A-Fa-f]{4})|[^"\\/bfnrtu])/.exec(text.replaceAll('\\\\', '__'));
    if (wrong) this.#fail(wrong[0] === '\\u' ? 'Invalid \\uXXXX escape' : 'Invalid escape');
    const value = JSON.parse(`"${text}"`) as string;
    if (/\p{Surrogate}/u.test(value)) this.#fail('Invalid \\uXXXX\\uXXXX surrogate pair escape');
    return value;
  }

  #readPunctuation(char: string): void {
    const top = this.#open.at(-1);
    switch (char) {
      case '[':
      case '{':
        if (this.#open.length >= MAX_DEPTH) this.#fail('Exceeds depth limit for parsing');
        if (this.#pending !== undefined) this.#fail('Expected separator between values');
        this.#open.push(char === '[' ? [] : new Map());
        return;
      case ':':
        if (this.#pending === undefined) this.#fail("Expected string key before ':'");
        if (!(top instanceof Map)) this.#fail("':' not as part of an object");
        if (typeof this.#pending !== 'string') this.#fail('Object keys must be strings');
        this.#open.push(this.#pending);
        this.#pending = undefined;
        return;
      case ',':
        if (this.#pending === undefined || top === undefined) this.#fail("Expected value before ','");
        return this.#add(top);
      case ']':
        if (!Array.isArray(top)) this.#fail("Unmatched ']'");
        if (this.#pending !== undefined) this.#add(top);
        else if (top.length > 0) this.#fail('Expected another array element');
        break;
      default:
        if (top === undefined || Array.isArray(top)) this.#fail("Unmatched '}'");
        if (this.#pending !== undefined) this.#add(top);
        else if (!(top instanceof Map)) this.#fail("Unmatched '}'");
        else if (top.size > 0) this.#fail('Expected another key-value pair');
    }
    const closed = this.#open.pop();
    this.#pending = closed instanceof Map ? JsonObject.over(closed) : closed;
  }

  /** Moves the pending value into the open array, or into the open object under its key. */
  #add(top: Open): void {
    const value = this.#pending!;
    this.#pending = undefined;
    if (Array.isArray(top)) top.push(value);
    else if (top instanceof Map) this.#fail('Objects must consist of key:value pairs');
    else {
      this.#open.pop();
      (this.#open.at(-1) as Map<string, Json>).set(top, value);
    }
  }
}

/** Parses a number as C's `strtod` does. Returns null if it is invalid. */
function numberIn(text: string): number | null {
  if (/^[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?$/.test(text)) return Number(text);
  if (/^[-+]?inf(?:inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  return /^[-+]?nan$/i.test(text) ? Number.NaN : null;
}
