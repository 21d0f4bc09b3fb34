/** Words and signs of a jq program. Strings are read by the parser, as filters stand in them. */

export interface Token {
  kind: 'sign' | 'word' | 'field' | 'variable' | 'format' | 'number' | 'quote' | 'end' | 'wrong';
  text: string;
  /** Where it begins and ends in the source. */
  from: number;
  to: number;
}

const TOKEN =
  /(?:\s|#[^\n]*)*(?:(?<quote>")|(?<number>(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)|\.(?<field>[A-Za-z_]\w*)|\$(?<variable>[A-Za-z_]\w*(?:::\w+)*)|@(?<format>\w+)|(?<word>[A-Za-z_]\w*(?:::\w+)*)|(?<sign>\?\/\/|\/\/=|\.\.|\/\/|[|+\-*/%=!<>]=|[-+*/%|,:;.=<>()[\]{}?$])|(?<wrong>\S))/y;

/** The token at or after a place. */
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

/** What jq's errors call a token. */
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
      // Closing brackets that close nothing are no tokens at all to jq.
      return text.length > 1 ? text : `'${text}'`;
  }
}
