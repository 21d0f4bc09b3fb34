/**
 * Reads the URL parameters that choose what the page shows: `?view=raft`, `?paused`, `?play`,
 * `?filter=`, and `?embed=time,terminal`, which lists the parts of a page embedded in a slide or article.
 */

import { useCluster, type ViewId } from '../state/cluster-store.ts';
import { useFilter } from '../state/filter.ts';
import { parameterIn } from '../state/requested-session.ts';
import { VIEW_PARAMETERS, VIEW_TABS_WORDS } from '../state/view-parameters.ts';
import { viewNamed } from '../state/views.ts';
import { setPlaying } from './time-control.ts';

/** The optional parts of an embedded page. `views` means the view tabs. */
const embeddedParts = ['views', 'time', 'terminal', 'inspector'] as const;
export type EmbeddedPart = (typeof embeddedParts)[number];

/** Returns null if the page is not embedded. `embed=stage` has no parts, and any other unknown value means `time`. */
export function embeddedPartsIn(search: string): readonly EmbeddedPart[] | null {
  const wanted = new URLSearchParams(search).get('embed');
  if (wanted === null) return null;
  const words = wanted.split(',').map((word) => (VIEW_TABS_WORDS.includes(word) ? 'views' : word));
  const parts = embeddedParts.filter((part) => words.includes(part));
  return parts.length > 0 || wanted === 'stage' ? parts : ['time'];
}

function viewIn(search: string): ViewId | undefined {
  return VIEW_PARAMETERS.map((name) => viewNamed(parameterIn(search, name))).find(Boolean);
}

/** Returns the view of a link that was just followed. It overrides the autosaved view, except after a reload. */
export function linkedView(): ViewId | undefined {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return navigation?.type === 'navigate' ? viewIn(location.search) : undefined;
}

/** Applies the parameters once, at startup. A session in the URL brings its own view. */
export function applyRequestedView(search: string): void {
  const wanted = new URLSearchParams(search);
  const view = viewIn(search);
  if (view) useCluster.getState().setView(view);
  const filter = wanted.get('filter');
  if (!wanted.has('paused') && !wanted.has('play') && filter === null) return;
  const unsubscribe = useCluster.subscribe(({ snapshot }) => {
    if (!snapshot) return;
    unsubscribe();
    if (filter !== null) useFilter.getState().setText(filter);
    if (wanted.has('paused') || wanted.has('play')) setPlaying(!wanted.has('paused'));
  });
}
