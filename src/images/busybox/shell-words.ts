/** Converts the parser's words into plain data for a container's shell. Source: POSIX, Shell Command Language, 2.2 to 2.7. */
import type * as syntax from 'unbash';
import { parse } from 'unbash';

/** Part of a word. Quoted parts are neither split into fields nor matched against file names. */
export type WordPart = { quoted: boolean } & (
  | { kind: 'text'; text: string }
  /** `${NAME OPERATOR OPERAND}`. The operator of `${#NAME}` is `length`. `second` is a replacement or a slice's length. */
  | { kind: 'parameter'; name: string; operator: string; operand: Word; second?: Word }
  /** `$(...)` or backquotes. The output is stored under `slot` before the word is expanded. */
  | { kind: 'command'; slot: number }
  | { kind: 'arithmetic'; expression: Word }
  /** Syntax of bash that expands to a note and nothing else. */
  | { kind: 'unsimulated'; what: string }
);

export type Word = WordPart[];

export function literal(text: string): Word {
  return [{ kind: 'text', text, quoted: true }];
}

export function unsimulated(what: string): Word {
  return [{ kind: 'unsimulated', what, quoted: false }];
}

export function parameter(name: string, quoted: boolean, operator = '', operand: Word = []): Word {
  return [{ kind: 'parameter', name, operator, operand, quoted }];
}

export class WordReader {
  /** Emits the code of a command substitution, given the text between its delimiters. Returns its slot. */
  private readonly substitute: (text: string) => number;

  constructor(substitute: (text: string) => number) {
    this.substitute = substitute;
  }

  word(word: syntax.Word | undefined, quoted = false): Word {
    if (!word) return [];
    return word.parts ? this.parts(word.parts, quoted) : textParts(word, quoted);
  }

  /** Returns what an assignment assigns. Simplified: a bash array is stored as one string. */
  value({ name, value, append, index }: syntax.Assignment): Word {
    const before = append ? parameter(name, true, '-') : [];
    const elements = value.type === 'Word' ? [value] : value.elements;
    const text = elements.flatMap((element, at) => [...(at > 0 ? literal(' ') : []), ...this.word(element)]);
    return [...before, ...text, ...(value.type === 'Word' && !index ? [] : unsimulated('the structure of an array'))];
  }

  hereDocument({ operator, delimiter, body }: syntax.HereDoc): Word {
    const text = delimiter?.quoted ? body.text : body.text.replace(/\\(?:([$`\\])|\n)/g, '$1');
    const word = body.parts && !delimiter?.quoted ? this.parts(body.parts, true) : literal(text);
    if (operator !== '<<-') return word;
    return word.map((part, at) =>
      part.kind === 'text' ? { ...part, text: part.text.replace(at === 0 ? /(^|\n)\t+/g : /(\n)\t+/g, '$1') } : part,
    );
  }

  /** The expression is expanded like text in double quotes, and only then evaluated. */
  arithmetic(text: string, quoted: boolean): Word {
    const command = parse(`: "${text}"`).commands[0]?.command;
    const words = command?.type === 'Command' ? command.args.filter((one) => one.type === 'Word') : [];
    return [{ kind: 'arithmetic', expression: words.flatMap((word) => this.word(word, true)), quoted }];
  }

  /** Neighbouring texts are joined, so that `~/`, braces and `/dev/tcp/` are each found in one part. */
  private parts(parts: readonly syntax.WordPart[], quoted: boolean): Word {
    return joined(parts.flatMap((part) => this.part(part, quoted)));
  }

  private part(part: syntax.WordPart, quoted: boolean): Word {
    switch (part.type) {
      case 'Literal':
        return textParts(part, quoted);
      case 'SingleQuoted':
      case 'AnsiCQuoted':
        return literal(part.value);
      case 'DoubleQuoted':
      case 'LocaleString':
        return part.parts.length > 0 ? this.parts(part.parts, true) : literal('');
      case 'Glob':
      case 'BraceExpansion': {
        if (!part.parts) return textParts({ text: part.text, value: part.text }, quoted);
        const bracket = (text = ''): WordPart => ({ kind: 'text', text, quoted });
        return [bracket(part.text[0]), ...this.parts(part.parts, quoted), bracket(part.text.at(-1))];
      }
      case 'ExtendedGlob':
        return [...literal(part.text), ...unsimulated(`the pattern ${part.text}`)];
      case 'SimpleExpansion':
        return parameter(part.text.slice(1), quoted);
      case 'ParameterExpansion':
        return this.parameter(part, quoted);
      case 'CommandExpansion':
        return [{ kind: 'command', slot: this.substitute(commandsIn(part.text)), quoted }];
      case 'ArithmeticExpansion':
        return this.arithmetic(part.text.startsWith('$[') ? part.text.slice(2, -1) : part.text.slice(3, -2), quoted);
      case 'ProcessSubstitution':
        return [...unsimulated('process substitution'), ...literal('/dev/null')];
    }
  }

  private parameter(part: syntax.ParameterExpansionPart, quoted: boolean): Word {
    const { parameter: name, prefix, index, operation, text } = part;
    const ignoring = (what: string): Word => [...parameter(name, quoted), ...unsimulated(`'${what}' in ${text}`)];
    const suffix = text.slice(2 + (prefix?.length ?? 0) + name.length, -1);
    if (prefix === '!') return ignoring(prefix);
    if (index) return ignoring(suffix);
    if (!operation) return parameter(name, quoted, prefix ? 'length' : '');
    const { operator } = operation;
    const withOperands = (first: syntax.Word, second?: syntax.Word): Word => [
      {
        kind: 'parameter',
        name,
        operator,
        operand: this.word(first),
        ...(second && { second: this.word(second) }),
        quoted,
      },
    ];
    if (operation.type === 'Default') return parameter(name, quoted, operator, this.word(operation.operand, quoted));
    if (operation.type === 'Remove') return withOperands(operation.operand);
    if (operation.type === 'Slice') return withOperands(operation.offset, operation.length);
    if (operation.type === 'Replace' && /^\/\/?$/.test(operator))
      return withOperands(operation.pattern, operation.replacement);
    return ignoring(suffix);
  }
}

/** Outside of quotes, a backslash quotes the next character. */
function textParts({ text, value }: { text: string; value: string }, quoted: boolean): Word {
  if (quoted) return literal(value);
  const pieces = text
    .split(/\\(.)/s)
    .map((piece, at): WordPart => ({ kind: 'text', text: piece, quoted: at % 2 === 1 }));
  return joined(pieces.filter((part) => part.kind === 'text' && part.text !== (part.quoted ? '\n' : '')));
}

function joined(parts: Word): Word {
  const word: Word = [];
  for (const part of parts) {
    const last = word.at(-1);
    if (part.kind === 'text' && last?.kind === 'text' && last.quoted === part.quoted) last.text += part.text;
    else word.push(part);
  }
  return word;
}

/** Returns the script of a command substitution. In bash, `$(< FILE)` is short for `$(cat FILE)`. */
function commandsIn(text: string): string {
  if (text.startsWith('`')) return text.slice(1, -1).replace(/\\([$`\\])/g, '$1');
  return text.slice(2, -1).replace(/^\s*<(?!<)/, 'cat <');
}
