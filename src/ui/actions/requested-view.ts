/**
 * How the page's address wants the world to be looked at: `?lens=raft`, `?paused`, and for a page within another one (a slide, an article)
 * `?embed` with the panels that it is to have beside the stage: `?embed=time,terminal`.
 */

import { type Lens, useWorld } from '../state/world.ts';
import { setPlaying } from './time-control.ts';

/** What an embedded page may have beside its stage. */
export const embeddedParts = ['lenses', 'time', 'terminal', 'inspector'] as const;
export type EmbeddedPart = (typeof embeddedParts)[number];

const lenses: readonly Lens[] = ['cluster', 'raft', 'network', 'orchestration'];

/** Null: the page stands alone. An `embed` that names nothing known means time. */
export function embeddedIn(search: string): readonly EmbeddedPart[] | null {
  const wanted = new URLSearchParams(search).get('embed');
  if (wanted === null) return null;
  const parts = embeddedParts.filter((part) => wanted.split(',').includes(part));
  return parts.length > 0 || wanted === 'stage' ? parts : ['time'];
}

/** Called once. A session that is in the address brings its own lens. */
export function applyRequestedView(search: string): void {
  const wanted = new URLSearchParams(search);
  const lens = lenses.find((name) => name === wanted.get('lens'));
  if (lens) useWorld.getState().setLens(lens);
  if (!wanted.has('paused')) return;
  const forget = useWorld.subscribe(({ snapshot }) => {
    if (!snapshot) return;
    forget();
    setPlaying(false);
  });
}
