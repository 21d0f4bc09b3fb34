/** Reads a lesson's images. Each needs its own line, alt text and an `https:`, `data:image/` or relative address. */
import { t } from '@lingui/core/macro';
import { Lexer, type MarkedToken, type Tokens } from 'marked';
import { type Block, plainText } from '../blocks.ts';
import { MAX_LINE, MAX_PROSE } from './check-support.ts';
import { LessonMistake } from './mistake.ts';
import type { Located } from './read-blocks.ts';
import { readInline } from './read-inline.ts';

/** The base64 data of large images, by the line that it was taken from. */
export type ImageData = ReadonlyMap<number, string>;

/** Matches an embedded image up to its data: `![alt](data:image/png;base64,`. */
const DATA_START = /^ {0,3}!\[.{0,1000}?\]\(data:image\/[\w.+-]{1,20};base64,/;

/** Removes the data of large images from a text that begins on `firstLine`, because the lexer needs short lines. */
export function withoutImageData(source: string, firstLine: number): { text: string; imageData: ImageData } {
  const imageData = new Map<number, string>();
  const lines = source.split('\n').map((line, index) => {
    const start = line.length > MAX_LINE ? DATA_START.exec(line)?.[0] : undefined;
    if (start === undefined) return line;
    const rest = line.slice(start.length);
    const end = rest.search(/[^A-Za-z0-9+/=]|$/);
    imageData.set(firstLine + index, rest.slice(0, end));
    return start + rest.slice(end);
  });
  return { text: lines.join('\n'), imageData };
}

/** Makes a token of each image that has a line of a paragraph to itself, and gives it its data back. */
export function separateImages(tokens: readonly Located[], imageData: ImageData): Located[] {
  const separated = tokens.flatMap(splitAtImages).map(({ token, line }) => ({
    token: token.type === 'image' ? { ...token, href: token.href + (imageData.get(line) ?? '') } : token,
    line,
  }));
  for (const taken of imageData.keys())
    if (!separated.some(({ token, line }) => line === taken && token.type === 'image'))
      throw new LessonMistake(taken, t`This line is too long.`);
  return separated;
}

function splitAtImages(located: Located): Located[] {
  const { token } = located;
  if (token.type !== 'paragraph' || !token.text.includes('![') || token.text.length > MAX_PROSE) return [located];
  const images = (Lexer.lexInline(token.text) as MarkedToken[]).filter(({ type }) => type === 'image');
  const parts: Located[] = [];
  for (const [index, text] of token.text.split('\n').entries()) {
    const image = images.find(({ raw }) => raw === text.trim());
    const last = parts.at(-1);
    if (!image && last?.token.type === 'paragraph') last.token = paragraphOf(`${last.token.text}\n${text}`);
    else parts.push({ token: image ?? paragraphOf(text), line: located.line + index });
  }
  return parts;
}

const paragraphOf = (text: string): Tokens.Paragraph => ({ type: 'paragraph', raw: text, text, tokens: [] });

export const isRelative = (address: string): boolean => address !== '' && !/^[a-z][a-z\d+.-]*:/i.test(address);

/** Returns the block of an image. Throws `LessonMistake`. */
export function readImage({ token, line }: Located<Tokens.Image>): Block {
  const alt = plainText(readInline(token.text)).trim();
  if (alt === '')
    throw new LessonMistake(line, t`Describe this image between the square brackets, for those who cannot see it.`);
  if (isRelative(token.href)) return { kind: 'image', alt, url: null };
  if (!/^(https:\/\/|data:image\/)/i.test(token.href))
    throw new LessonMistake(line, t`An image's address must be relative, or begin with https:// or data:image/.`);
  return { kind: 'image', alt, url: token.href };
}
