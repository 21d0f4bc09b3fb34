/**
 * Which world of the browser's store this tab goes on with. A tab that is opened again has its own; a new one goes on with the last of
 * all. An address that asks for something wins, but not when the same tab is merely loaded again.
 */

/** In `sessionStorage`: this tab's world; in `localStorage`: the last one of any tab. */
export const keptSetting = 'swarmscope.kept';

/** Worlds to ask for, the best first; none: the page begins as its address says. */
export function worldsToGoOnWith(): string[] {
  try {
    const { search, hash } = location;
    if (/[?&]embed\b/.test(search)) return [];
    const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    const isAgain = navigation !== undefined && navigation.type !== 'navigate';
    const asks = hash.startsWith('#s=') || /[?&](start|lesson)=/.test(search);
    // Loaded again before its new world is kept, the tab would come back to the one that it has left.
    if (asks && !isAgain) sessionStorage.removeItem(keptSetting);
    const ids = isAgain ? [sessionStorage[keptSetting]] : [];
    if (!asks) ids.push(localStorage[keptSetting]);
    return ids.filter((id, index): id is string => typeof id === 'string' && ids.indexOf(id) === index);
  } catch {
    // Storage may be forbidden: then nothing was kept.
    return [];
  }
}
