/** Chooses the files that get a tab, and their labels. The other files are in the menu of all files. */
import { fileNameOf } from '../../state/bypassed-drafts.ts';

/** A tab shows a file's own name, and as many of its folders as tell it from the other files. */
export function tabLabel(name: string, names: readonly string[]): string {
  const namesakes = names.filter((other) => other !== name && fileNameOf(other) === fileNameOf(name));
  const parts = name.split('/');
  const endings = parts.map((_, at) => parts.slice(-1 - at).join('/'));
  return endings.find((ending) => !namesakes.some((other) => `/${other}`.endsWith(`/${ending}`))) ?? name;
}

/**
 * Returns the names that fit into `width`, in their own order. The `wanted` ones get their places first, and the first
 * of them always does. Moving a name that has a tab to the front of `wanted` changes nothing, so a click moves no tab.
 */
export function fittingTabs(
  names: readonly string[],
  wanted: readonly string[],
  width: number,
  widthOf: (name: string) => number,
): string[] {
  const kept = new Set<string>();
  let free = width;
  for (const name of new Set([...wanted.filter((one) => names.includes(one)), ...names])) {
    free -= widthOf(name);
    if (free < 0 && kept.size > 0) break;
    kept.add(name);
  }
  return names.filter((name) => kept.has(name));
}
