/** Makes the browser ask before the user leaves a page that has unsaved work. */

const checks = new Set<() => boolean>();

export const hasUnsavedWork = (): boolean => [...checks].some((isUnsaved) => isUnsaved());

export function protectWork(isUnsaved: () => boolean): void {
  checks.add(isUnsaved);
  globalThis.addEventListener?.('beforeunload', confirmLeaving);
}

function confirmLeaving(event: Event): void {
  if (hasUnsavedWork()) event.preventDefault();
}
