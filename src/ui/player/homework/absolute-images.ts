/** Makes the image URLs in a lesson's Markdown absolute, so that they work wherever it is stored or shared. */
import { isRelative, withoutImageData } from '../../../course/format/markdown/images.ts';
import { BadLesson } from '../../../course/format/markdown/mistake.ts';
import { type Located, lineCount, locateTokens } from '../../../course/format/markdown/read-blocks.ts';
import { FRONT_MATTER, MAX_BODY } from '../../../course/format/markdown/read-markdown.ts';

/**
 * `source` is one lesson, and `base` the address of the file that it came in. Images load only over HTTPS, so with any
 * other base the text stays as it is. So does a text with a mistake, which reading it reports.
 */
export function withAbsoluteImages(source: string, base: string): string {
  if (!base.startsWith('https://')) return source;
  const text = source.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const lines = text.split('\n');
  let isChanged = false;
  for (const { token, line } of tokensOf(text)) {
    if (token.type !== 'image' || !isRelative(token.href)) continue;
    const address = resolve(token.href, base);
    if (address === null) continue;
    const description = token.raw.slice(0, token.raw.lastIndexOf(']('));
    lines[line - 1] = `${description}](${address})`;
    isChanged = true;
  }
  return isChanged ? lines.join('\n') : source;
}

function tokensOf(source: string): Located[] {
  const head = FRONT_MATTER.exec(source)?.[0];
  if (head === undefined) return [];
  const firstLine = lineCount(head) + 1;
  const { text, imageData } = withoutImageData(source.slice(head.length), firstLine);
  try {
    return text.length > MAX_BODY ? [] : locateTokens(text, firstLine, imageData);
  } catch (error) {
    if (error instanceof BadLesson) return [];
    throw error;
  }
}

/** Escapes parentheses, which would end the URL in Markdown, and unescapes the `<<name>>` placeholders of `vary`. */
function resolve(relative: string, base: string): string | null {
  if (!URL.canParse(relative, base)) return null;
  return new URL(relative, base).href
    .replaceAll('(', '%28')
    .replaceAll(')', '%29')
    .replace(/%3C%3C([\w-]+)%3E%3E/g, '<<$1>>');
}
