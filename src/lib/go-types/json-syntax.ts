/** What Go's `encoding/json` says of a text that is no JSON: the first character that cannot be there, and what was looked for. */
import { quote } from '../go-template/go-strconv.ts';

/** The text ends in the midst of a value. */
const CUT_OFF = 'unexpected EOF';
const SPACE = /[ \t\r\n]*/y;
const DIGITS = /\d+/y;
const PLAIN_TEXT = /[^"\\\x00-\x1f]*/y;

/** What is wrong with the first value of a text, or null if that is whole: what follows it is not looked at, as by a `json.Decoder`. */
export function syntaxError(text: string): string | null {
  return new Scanner(text).firstValue();
}

/** Each method reads on, and gives the error or null. Nesting is kept in a list: a body may be deeper than any stack of calls. */
class Scanner {
  private readonly text: string;
  private at = 0;
  /** What closes the arrays and objects that are open, the innermost last. */
  private readonly open: (']' | '}')[] = [];

  constructor(text: string) {
    this.text = text;
  }

  firstValue(): string | null {
    do {
      const error = this.descend() ?? this.ascend();
      if (error !== null) return error;
    } while (this.open.length > 0);
    return null;
  }

  /** To the end of the next value that has no parts. */
  private descend(): string | null {
    for (;;) {
      const closer = this.mark('[') ? ']' : this.mark('{') ? '}' : null;
      if (closer === null) return this.scalar();
      if (this.mark(closer)) return null;
      this.open.push(closer);
      const error = closer === '}' ? this.key() : null;
      if (error !== null) return error;
    }
  }

  /** Out of all that ends here, to where the next value begins. */
  private ascend(): string | null {
    for (let closer = this.open.at(-1); closer; closer = this.open.at(-1)) {
      if (this.mark(',')) return closer === '}' ? this.key() : null;
      if (!this.mark(closer)) return this.wrong(closer === '}' ? 'after object key:value pair' : 'after array element');
      this.open.pop();
    }
    return null;
  }

  private key(): string | null {
    if (!this.mark('"')) return this.wrong('looking for beginning of object key string');
    return this.restOfString() ?? (this.mark(':') ? null : this.wrong('after object key'));
  }

  private scalar(): string | null {
    if (this.mark('"')) return this.restOfString();
    const word = ['true', 'false', 'null'].find((one) => one[0] === this.text[this.at]);
    if (word === undefined) return this.number();
    for (const letter of word) {
      if (this.text[this.at] !== letter) return this.wrong(`in literal ${word} (expecting '${letter}')`);
      this.at++;
    }
    return null;
  }

  private number(): string | null {
    const isNegative = this.take(/-/y);
    if (!this.take(/0|\d+/y)) return this.wrong(isNegative ? 'in numeric literal' : 'looking for beginning of value');
    if (this.take(/\./y) && !this.take(DIGITS)) return this.wrong('after decimal point in numeric literal');
    if (this.take(/e[+-]?/iy) && !this.take(DIGITS)) return this.wrong('in exponent of numeric literal');
    return null;
  }

  private restOfString(): string | null {
    for (;;) {
      this.take(PLAIN_TEXT);
      if (this.take(/"/y)) return null;
      if (!this.take(/\\/y)) return this.wrong('in string literal');
      if (this.take(/["\\/bfnrt]|u[0-9a-fA-F]{4}/y)) continue;
      return this.wrong(this.take(/u[0-9a-fA-F]*/y) ? 'in \\u hexadecimal character escape' : 'in string escape code');
    }
  }

  /** Passes blanks, and the character if it comes next. */
  private mark(character: string): boolean {
    this.take(SPACE);
    if (this.text[this.at] !== character) return false;
    this.at++;
    return true;
  }

  private take(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    if (!pattern.test(this.text)) return false;
    this.at = pattern.lastIndex;
    return true;
  }

  private wrong(where: string): string {
    const code = this.text.codePointAt(this.at);
    return code === undefined ? CUT_OFF : `invalid character '${quoted(code)}' ${where}`;
  }
}

/** Go goes by bytes: of a character beyond ASCII it names the first in UTF-8, as if that were one. */
function quoted(code: number): string {
  if (code >= 0x80)
    return String.fromCharCode(
      code < 0x800 ? 0xc0 | (code >> 6) : code < 0x10000 ? 0xe0 | (code >> 12) : 0xf0 | (code >> 18),
    );
  const character = String.fromCharCode(code);
  if (character === "'") return "\\'";
  return character === '"' ? character : quote(character).slice(1, -1);
}
