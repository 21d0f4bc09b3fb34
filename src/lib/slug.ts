/** Makes an id or a file's name from a title. */

const MAX_SLUG = 60;

/** Joins the title's words with hyphens. Saved results depend on this formula. */
export function slugOf(title: string): string {
  const words = title
    .normalize('NFKC')
    .toLowerCase()
    .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? ['lesson'];
  return [...words.join('-')].slice(0, MAX_SLUG).join('');
}
