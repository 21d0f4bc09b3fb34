/** Reads and writes the shared session in the URL's fragment, after `#s=`, and the links to lessons and assignments. */

/** Sentences, quotes and Markdown put these after a link. Ids and packed text never end in one. */
const PUNCTUATION = /[^\p{L}\p{N}_/=+-]/u;

/** Drops what was pasted after a link. A closing bracket stays if the link opens it. */
function withoutPunctuation(value: string): string {
  let end = value.length;
  while (end > 0 && PUNCTUATION.test(value[end - 1]!)) end--;
  let unclosed = value.slice(0, end).split('(').length - value.slice(0, end).split(')').length;
  while (value[end] === ')' && unclosed-- > 0) end++;
  return value.slice(0, end);
}

/** Returns a parameter of the URL without the punctuation that was pasted after it, or null if there is none. */
export function parameterIn(search: string, name: string): string | null {
  const value = new URLSearchParams(search).get(name);
  return value && withoutPunctuation(value);
}

/** Returns the encoded session, or null if the URL has none. */
export function sessionInUrl(hash: string): string | null {
  // The browser escapes some punctuation, as `URLSearchParams` expects.
  return hash.startsWith('#s=') ? parameterIn(hash.slice(1), 's') : null;
}

/** Returns the packed lab sheet that follows the session, or null. */
export function sheetInUrl(hash: string): string | null {
  return sessionInUrl(hash) === null ? null : parameterIn(hash.slice(1), 'sheet');
}

/** Returns the page's URL with the session in it. */
export function urlWithSession(link: string, page: string): string {
  return `${page.replace(/[?#].*$/s, '')}#s=${link}`;
}

/** Returns the page's URL that opens a lesson or an incident from its start. */
export function urlWithLesson(id: string, page: string): string {
  return `${page.replace(/[?#].*$/s, '')}?lesson=${id}`;
}

/** Returns the page's URL with a packed assignment in it. */
export function urlWithAssignment(packed: string, page: string): string {
  return `${page.replace(/[?#].*$/s, '')}#a=${packed}`;
}

/** Returns the page's URL with a packed lesson in it, and with `query`. */
export function urlWithPackedLesson(packed: string, page: string, query = ''): string {
  return `${page.replace(/[?#].*$/s, '')}${query}#l=${packed}`;
}

/** Returns the packed lesson, or null if the URL has none. It is empty for the lesson of a saved web page. */
export function packedLessonInUrl(hash: string): string | null {
  return hash.startsWith('#l=') ? parameterIn(hash.slice(1), 'l') : null;
}

/** An address has a dot, a colon or a slash, which the id of a lesson never has. */
const isAddress = (lesson: string): boolean => /[.:/]./.test(lesson);

/** Returns the id in `?lesson=ID`, or null if the URL has none. */
export function lessonInUrl(search: string): string | null {
  const lesson = parameterIn(search, 'lesson');
  return lesson !== null && isAddress(lesson) ? null : lesson;
}

export type LinkedAssignment = { packed: string } | { lesson: string } | { address: string };

/** Reads `#a=`, `#l=` and `?lesson=URL`. */
export function assignmentInUrl({ search, hash }: { search: string; hash: string }): LinkedAssignment | null {
  const packed = /^#a=([\w-]*)/.exec(hash)?.[1];
  if (packed !== undefined) return { packed };
  const packedLesson = packedLessonInUrl(hash);
  if (packedLesson !== null) return { lesson: packedLesson };
  const lesson = parameterIn(search, 'lesson') ?? '';
  return isAddress(lesson) ? { address: lesson } : null;
}

/** Returns the page's URL without what `assignmentInUrl` reads. */
export function urlWithoutAssignment(page: string): string {
  const url = new URL(page);
  if (url.hash.startsWith('#l=')) for (const name of ['chapters', 'loop']) url.searchParams.delete(name);
  if (/^#[al]=/.test(url.hash)) url.hash = '';
  if (url.searchParams.has('lesson') && lessonInUrl(url.search) === null) url.searchParams.delete('lesson');
  return url.href;
}
