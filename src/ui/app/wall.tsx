/** The wall display (`?embed=stage` on a real swarm): the caption and the view, scaled up to be read from afar. */
import { t } from '@lingui/core/macro';
import { type CSSProperties, type JSX, type ReactNode, useEffect } from 'react';
import { Clock } from '../features/timeline/transport.tsx';
import { useCluster } from '../state/cluster-store.ts';
import { useFilter, useFiltered } from '../state/filter.ts';
import { useZoom } from '../state/hooks.ts';
import { ViewArea } from './view-area.tsx';

/**
 * Layout sizes in pixels, each with the largest swarm that fits. Nobody scrolls a wall, so a larger swarm is laid out
 * on a larger area and zoomed less.
 */
const LAYOUTS = [
  { width: 1280, height: 630, nodes: 6, services: 6, tasks: 36 },
  { width: 1600, height: 790, nodes: 10, services: 9, tasks: 80 },
] as const;
const LARGEST_LAYOUT = { width: 1920, height: 950 } as const;
/** The caption keeps its size, however large the swarm is. */
const CAPTION_LAYOUT = { width: 1120, height: 550 } as const;

/** `children` are shown at the end of the footer. */
export function Wall({ children }: { children: ReactNode }): JSX.Element {
  const layout = useFiltered((snapshot) => {
    const { machines = [], services = [] } = snapshot ?? {};
    const tasks = services.reduce((sum, { desired }) => sum + desired, 0);
    const fitting = LAYOUTS.find(
      (limits) => machines.length <= limits.nodes && services.length <= limits.services && tasks <= limits.tasks,
    );
    return fitting ?? LARGEST_LAYOUT;
  });
  const zoom = useZoom(layout);
  const captionZoom = useZoom(CAPTION_LAYOUT) / zoom;
  const title = useCluster((state) => state.start?.title);
  const isStale = useCluster((state) => Boolean(state.snapshot?.stale));
  const filter = useFilter((state) => state.text.trim());
  useEffect(() => {
    // The colours of presentation mode have the contrast that distance needs.
    document.documentElement.toggleAttribute('data-projector', true);
  }, []);
  const style = { zoom, width: `${100 / zoom}vw`, height: `${100 / zoom}dvh`, '--caption-zoom': captionZoom };
  return (
    <div
      className="flex flex-col overflow-hidden bg-stage [&_[data-caption]]:[zoom:var(--caption-zoom)]"
      style={style as CSSProperties}
    >
      <h1 className="sr-only">Swarmscope</h1>
      <main className="flex min-h-0 min-w-0 flex-1">
        <ViewArea isWall />
      </main>
      <footer className="flex flex-none items-center gap-3 pr-2 pl-5 text-t2">
        {isStale ? <b className="text-danger">{t`Stale`}</b> : <b className="text-t1">{t`Live`}</b>}
        {!isStale && <Clock />}
        <span className="truncate">{title}</span>
        <span className="grow truncate">{filter && t`Filter: ${filter}`}</span>
        {children}
      </footer>
    </div>
  );
}
