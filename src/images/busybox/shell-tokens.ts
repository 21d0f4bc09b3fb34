/** Splits a container's shell script into words and operators. Source: POSIX, Shell Command Language, 2.2 to 2.7. */
import { unescapeText } from '../../lib/text-tools/printf.ts';

/** Part of a word. Quoted parts are neither split into fields nor matched against file names. */
export type WordPart = { quoted: boolean } & (
  | { kind: 'text'; text: string }
  /** `${NAME OPERATOR OPERAND}`. The operator of `${#NAME}` is `length`. */
  | { kind: 'parameter'; name: string; operator: string; operand: Word }
  /** `$(TEXT)` or backquotes. The output is stored under `slot` before the word is expanded. */
  | { kind: 'command'; text: string; slot: number }
  | { kind: 'arithmetic'; expression: Word }
  /** Syntax of bash that expands to a note and nothing else. */
  | { kind: 'unsimulated'; what: string }
);

export type Word = WordPart[];

/** `body` is the text of a here-document. */
export type Token = { kind: 'word'; word: Word } | { kind: 'operator'; text: string; body?: Word };

/** The script ends inside a quote or a compound command. At a prompt, the next line continues it. */
export class IncompleteScript extends Error {}

const OPERATOR = /\d?<<<|\d?<<-?|\d?[<>]&|\d?<>|&>>?|\d?>[>|]?|\d?<|&&|\|\||;;|[;|&\n()]/y;
const PARAMETER = /[A-Za-z_]\w*|[\d?$#@*!-]/y;
const BRACED = /(#(?=\w))?(\w+|[?$#@*!-])(:?[-=+?]|##?|%%?|\/\/?|:)?/y;

export function literal(text: string): Word {
  return [{ kind: 'text', text, quoted: true }];
}

function unsimulated(what: string): WordPart {
  return { kind: 'unsimulated', what, quoted: false };
}

/** Returns the word's text if it has neither quotes nor expansions, or else an empty string. */
export function plainText(word: Word | null): string {
  const [part] = word ?? [];
  return word?.length === 1 && part?.kind === 'text' && !part.quoted ? part.text : '';
}

export function tokenize(text: string): Token[] {
  return new Scanner(text, { next: 0 }).tokens();
}

class Scanner {
  private readonly text: string;
  private readonly slots: { next: number };
  private at = 0;

  constructor(text: string, slots: { next: number }) {
    this.text = text;
    this.slots = slots;
  }

  /** Reads to the end, or with `isNested` past the parenthesis that closes a command substitution. */
  tokens(isNested = false): Token[] {
    const tokens: Token[] = [];
    /** The indexes of here-document operators whose bodies start on the next line. */
    let documents: number[] = [];
    let depth = 0;
    let cases = 0;
    for (this.skipBlanks(); this.at < this.text.length; this.skipBlanks()) {
      if (this.take(/for\s*(?=\(\()/y)) {
        this.arithmetic(true);
        const words = ['for', '_', 'in'].map((text): Word => [{ kind: 'text', text, quoted: false }]);
        for (const word of [...words, [unsimulated('the loop for ((...))')]]) tokens.push({ kind: 'word', word });
        continue;
      }
      if (this.take(/[<>]\(/y)) {
        this.tokens(true);
        tokens.push({ kind: 'word', word: [unsimulated('process substitution'), ...literal('/dev/null')] });
        continue;
      }
      if (this.text.startsWith('((', this.at)) {
        tokens.push({ kind: 'word', word: literal('let') }, { kind: 'word', word: [this.arithmetic(true)] });
        continue;
      }
      const operator = this.take(OPERATOR)?.[0];
      if (operator === undefined) {
        const word = this.word(/[\s;|&<>()]/, false);
        if (plainText(word) === 'case' && tokens.at(-1)?.kind !== 'word') cases++;
        if (plainText(word) === 'esac') cases--;
        tokens.push({ kind: 'word', word });
        continue;
      }
      if (operator === '(') depth++;
      if (operator === ')' && depth > 0) depth--;
      else if (operator === ')' && isNested && cases <= 0) return tokens;
      if (/^\d?<<-?$/.test(operator)) documents.push(tokens.length);
      tokens.push({ kind: 'operator', text: operator });
      if (operator !== '\n') continue;
      for (const index of documents) this.hereDocument(tokens[index]!, tokens[index + 1]);
      documents = [];
    }
    if (isNested) throw new IncompleteScript('unexpected end of file (expecting ")")');
    if (documents.length > 0) throw new IncompleteScript('unexpected end of file in a here-document');
    return tokens;
  }

  private skipBlanks(): void {
    this.take(/(?:[^\S\n]|\\\n)*(?:#.*)?/y);
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    const match = pattern.exec(this.text);
    if (match) this.at += match[0].length;
    return match;
  }

  private hereDocument(operator: Token, delimiter: Token | undefined): void {
    if (operator.kind !== 'operator' || delimiter?.kind !== 'word') return;
    const end = delimiter.word.map((part) => (part.kind === 'text' ? part.text : '')).join('');
    let body = '';
    for (;;) {
      if (this.at >= this.text.length) throw new IncompleteScript(`unexpected end of file (expecting "${end}")`);
      const whole = this.take(/([^\n]*)\n?/y)![1]!;
      const line = operator.text.endsWith('-') ? whole.replace(/^\t+/, '') : whole;
      if (line === end) break;
      body += `${line}\n`;
    }
    const isLiteral = delimiter.word.some(({ quoted }) => quoted);
    operator.body = isLiteral ? literal(body) : new Scanner(body, this.slots).word(null, true, '$`\\');
  }

  /** Reads up to a character that matches `end`. In quoted text, a backslash escapes only `escapable`. */
  private word(end: RegExp | null, quoted: boolean, escapable = '$`\\"'): Word {
    const word: Word = [];
    const add = (text: string, isQuoted: boolean): void => {
      const last = word.at(-1);
      if (last?.kind === 'text' && last.quoted === isQuoted) last.text += text;
      else word.push({ kind: 'text', text, quoted: isQuoted });
    };
    while (this.at < this.text.length && !end?.test(this.text[this.at]!)) {
      const char = this.text[this.at++]!;
      const next = this.text[this.at] ?? '';
      if (char === '\\' && next !== '' && (!quoted || next === '\n' || escapable.includes(next))) {
        this.at++;
        if (next !== '\n') add(next, true);
      } else if (char === "'" && !quoted) add(this.upTo(/([^']*)'/y, 'unterminated quoted string'), true);
      else if (char === '"' && escapable.includes('"')) {
        const inner = this.word(/"/, true);
        this.upTo(/(")/y, 'unterminated quoted string');
        word.push(...(inner.length > 0 ? inner : literal('')));
      } else if (char === '`') {
        const text = this.upTo(/((?:[^`\\]|\\.)*)`/sy, 'EOF in backquote substitution');
        word.push({ kind: 'command', text: text.replace(/\\([$`\\])/g, '$1'), slot: this.slots.next++, quoted });
      } else if (char === '=' && next === '(' && !quoted) {
        // Simplified: a bash array is stored as one string.
        const start = ++this.at;
        this.tokens(true);
        add(`=${this.text.slice(start, this.at - 1)}`, false);
        word.push(unsimulated('the structure of an array'));
      } else {
        const part = char === '$' ? this.expansion(quoted) : null;
        if (part) word.push(part);
        else add(char, quoted);
      }
    }
    return word;
  }

  private upTo(pattern: RegExp, problem: string): string {
    const match = this.take(pattern);
    if (!match) throw new IncompleteScript(problem);
    return match[1]!;
  }

  /** Reads what follows a `$`. Returns null if the dollar sign is literal. */
  private expansion(quoted: boolean): WordPart | null {
    if (this.text.startsWith('((', this.at)) return this.arithmetic(quoted);
    const escaped = quoted ? undefined : this.take(/'((?:[^'\\]|\\.)*)'/sy)?.[1];
    if (escaped !== undefined) return { kind: 'text', text: unescapeText(escaped, 'format').text, quoted: true };
    if (this.take(/\(/y)) {
      const start = this.at;
      this.tokens(true);
      // In bash, `$(< FILE)` is short for `$(cat FILE)`.
      const text = this.text.slice(start, this.at - 1).replace(/^\s*<(?!<)/, 'cat <');
      return { kind: 'command', text, slot: this.slots.next++, quoted };
    }
    if (this.take(/\{/y)) {
      const [, length, name = '', operator = ''] = this.take(BRACED) ?? [];
      const operand = this.word(/\}/, quoted && !/^[#%/]/.test(operator));
      this.upTo(/(\})/y, "missing '}'");
      return { kind: 'parameter', name, operator: length ? 'length' : operator, operand, quoted };
    }
    const name = this.take(PARAMETER)?.[0];
    return name === undefined ? null : { kind: 'parameter', name, operator: '', operand: [], quoted };
  }

  /** Reads `((EXPRESSION))`. */
  private arithmetic(quoted: boolean): WordPart {
    const start = this.at;
    let depth = 0;
    do depth += this.upTo(/[^()]*([()])/y, "missing '))'") === '(' ? 1 : -1;
    while (depth > 0);
    const expression = new Scanner(this.text.slice(start + 2, this.at - 2), this.slots).word(null, true);
    return { kind: 'arithmetic', expression, quoted };
  }
}
