/** How a build read its instructions under the earlier rule `standInCode`. */

import type { Instruction } from './dockerfile.ts';
import type { Variables } from './words.ts';

/** Joins the line at `at` with those that continue it, with one space each. Returns it and the index of the last. */
export function earlierLine(lines: readonly string[], at: number): [line: string, last: number] {
  let line = lines[at]!.trim();
  let last = at;
  while (line.endsWith('\\') && last + 1 < lines.length) {
    const more = lines[++last]!.trim();
    if (more !== '' && !more.startsWith('#')) line = `${line.slice(0, -1).trimEnd()} ${more}`.trim();
  }
  return [line, last];
}

/** See `argumentsOf`. Only `ENV` saw the variables of the base image, which are `inherited`. */
export function earlierArguments({ name, rest, list }: Instruction, own: Variables, inherited: Variables): string[] {
  const words = (rest.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'])+/g) ?? []).map((word) =>
    word.replace(/"((?:\\.|[^"\\])*)"|'([^']*)'/g, (_, a?: string, b?: string) => a ?? b ?? ''),
  );
  const expand = (text: string): string => earlierText(text, name === 'ENV' ? { ...inherited, ...own } : own);
  if (name === 'ARG' || name === 'VOLUME') return [...(list ?? words)];
  if (name === 'WORKDIR' || name === 'STOPSIGNAL') return [expand(rest)];
  if (name !== 'ENV' && name !== 'LABEL') return (list ?? words.filter((word) => !word.startsWith('--'))).map(expand);
  const [key = '', ...value] = rest.split(/\s+/);
  const pairs =
    words[0]?.includes('=') === false
      ? [[key, value.join(' ')] as const]
      : words.map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)] as const);
  return pairs.map(([key, value]) => `${key}=${rest.includes(`'${value}'`) ? value : expand(value)}`);
}

/** Replaces `$NAME`, `${NAME}` and `${NAME:-fallback}`. `\$` is a plain dollar sign. */
export function earlierText(text: string, variables: Variables): string {
  return text.replace(
    /\\\$|\$(?:\{(\w+)(?::-([^}]*))?\}|(\w+))/g,
    (whole, braced?: string, fallback?: string, plain?: string) => {
      if (whole === '\\$') return '$';
      const name = braced ?? plain ?? '';
      return (Object.hasOwn(variables, name) ? variables[name]! : '') || (fallback ?? '');
    },
  );
}
