/** The control characters that a backslash and a letter stand for. Each tool knows some of the letters. */

const CONTROLS = { a: '\x07', b: '\b', e: '\x1b', E: '\x1b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

export function controlCharacters(letters: string): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(CONTROLS).filter(([letter]) => letters.includes(letter)));
}

/** The reverse: escapes by their characters. */
export function controlEscapes(letters: string): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(controlCharacters(letters)).map(([letter, char]) => [char, `\\${letter}`]));
}
