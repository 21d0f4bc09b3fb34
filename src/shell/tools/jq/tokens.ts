/** The tokens of a jq program. The parser reads strings itself, because they can contain filters. */

export interface Token {
  kind: 'sign' | 'word' | 'field' | 'variable' | 'format' | 'number' | 'quote' | 'end' | 'wrong';
  text: string;
  /** Where it begins and ends in the source. */
  from: number;
  to: number;
}

const TOKEN =
  /(?:\s|#[^\n]*)*(?:(?<quote>")|(?<number>(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)|\.(?<field>[A-Za-z_]\w*)|\$(?<variable>[A-Za-z_]\w*(?:::\w+)*)|@(?<format>\w+)|(?<word>[A-Za-z_]\w*(?:::\w+)*)|(?<sign>\?\/\/|\/\/=|\.\.|\/\/|[|+\-*/%=!<>]=|[-+*/%|,:;.=<>()[\]{}?$])|(?<wrong>\S))/y;

/** Reads the token at or after `at`. */
export function readToken(source: string, at: number): Token {
  TOKEN.lastIndex = at;
  const groups = TOKEN.exec(source)?.groups;
  const found = Object.entries(groups ?? {}).find(([, text]) => text !== undefined);
  if (!found) return { kind: 'end', text: '', from: source.length, to: source.length };
  const [kind, text] = found as [Token['kind'], string];
  const to = TOKEN.lastIndex;
  const sigil = kind === 'field' || kind === 'variable' || kind === 'format' ? 1 : 0;
  return { kind, text, from: to - text.length - sigil, to };
}

export const keywords: ReadonlySet<string> = new Set(
  'def if then else elif end as reduce foreach try catch label import include and or __loc__'.split(' '),
);

/** Returns the token's name in jq's error messages. */
export function nameOf({ kind, text }: Token): string {
  switch (kind) {
    case 'end':
      return '$end';
    case 'wrong':
      return 'INVALID_CHARACTER';
    case 'number':
      return 'LITERAL';
    case 'quote':
      return 'QQSTRING_START';
    case 'field':
    case 'format':
      return kind.toUpperCase();
    case 'variable':
      return "'$'";
    case 'word':
      return keywords.has(text) ? text : 'IDENT';
    case 'sign':
      // jq does not treat an unmatched closing bracket as a token.
      return text.length > 1 ? text : `'${text}'`;
  }
}
