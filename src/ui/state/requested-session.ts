/** Reads and writes the shared session in the URL's fragment, after `#s=`, and writes links to lessons. */

/** Returns the encoded session, or null if the URL has none. */
export function sessionInUrl(hash: string): string | null {
  return hash.startsWith('#s=') ? hash.slice(3) : null;
}

/** Returns the page's URL with the session in it. */
export function urlWithSession(link: string, page: string): string {
  return `${page.replace(/[?#].*$/s, '')}#s=${link}`;
}

/** Returns the page's URL that opens a lesson or an incident from its start. */
export function urlWithLesson(id: string, page: string): string {
  return `${page.replace(/[?#].*$/s, '')}?lesson=${id}`;
}
