/** Distinguishes a lab sheet (any Markdown tutorial) from a lesson, talk or assignment, even one with a mistake. */

const NATIVE_MARKER = /^(swarmscope\w*|moment|vary) *:/m;
const NATIVE_BLOCK = /^(```|~~~)[`~]{0,9}(setup|step|do|predict|goals|hints|solution|wrong|figure|stop|scene) *$/m;
const NATIVE_FIELDS =
  'about minutes view start cluster images pass ask hide assignment lessons predictions address'.split(' ');

/** `name` is the file's name or address, if it has one. */
export function isSheet(text: string, name = ''): boolean {
  if (/\.((lesson|assignment)\.\w+|json)$/.test(name)) return false;
  const { front, body } = splitFrontMatter(text);
  const isJson = /^(\{(?![%{:])|\[\s*[{"])/.test(text.trimStart());
  if (isJson || NATIVE_BLOCK.test(body)) return false;
  if (NATIVE_MARKER.test(front) || /^swarmscope[A-Z]\w* *:/m.test(body)) return false;
  const fields = (front.match(/^[\w-]+(?= *:)/gm) ?? []).filter((field) => field !== 'title' && field !== 'id');
  // A lesson needs no more than a title and steps. Without commands, it would gain nothing as a sheet.
  if (front && fields.length === 0 && /^## /m.test(body) && !/\bdocker[ -]\w/.test(body)) return false;
  // It is a sheet if its front matter has none of our own fields, or more foreign ones than ours.
  const nativeCount = fields.filter((field) => NATIVE_FIELDS.includes(field)).length;
  return nativeCount === 0 || nativeCount < fields.length - nativeCount;
}

/**
 * Splits off the front matter. Also normalises line ends, and drops control characters, which a terminal would obey.
 */
export function splitFrontMatter(text: string): { front: string; body: string } {
  const source = text
    .replace(/\x1b\[[\d;]*m/g, '')
    .replace(/\r\n?|[\u2028\u2029]/g, '\n')
    .replace(/(?![\n\t])[\p{Cc}\p{Co}\p{Cs}\p{Bidi_Control}\uFEFF\u200B]/gu, '')
    .replace(/[\u00A0\u202F]/g, ' ');
  const [head = '', , front = ''] = /^\s*(---|\+\+\+)[ \t]*\n([\s\S]*?\n)\1[ \t]*(?:\n|$)/.exec(source) ?? [];
  const hasFields = /^[\w-]+ *[:=]/m.test(front) && !front.includes('```');
  return hasFields ? { front, body: source.slice(head.length) } : { front: '', body: source };
}
