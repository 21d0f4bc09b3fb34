/** Work that exists only in this page. The browser asks before the user leaves it. */

const checks = new Set<() => boolean>();

export const hasUnsavedWork = (): boolean => [...checks].some((isUnsaved) => isUnsaved());

export function protectWork(isUnsaved: () => boolean): void {
  checks.add(isUnsaved);
  globalThis.addEventListener?.('beforeunload', askFirst);
}

function askFirst(event: Event): void {
  if (hasUnsavedWork()) event.preventDefault();
}
