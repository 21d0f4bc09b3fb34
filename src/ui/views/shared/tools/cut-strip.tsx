/** A bar over the view that lists the partitions, or else the degraded links, and can restore them. */

import { t } from '@lingui/core/macro';
import { type JSX, useLayoutEffect } from 'react';
import { create } from 'zustand';
import { runEffects } from '../../../actions/effects.ts';
import { restoreEffects } from '../../../actions/link-effects.ts';
import { Button } from '../../../components/button.tsx';
import { useIsPhone } from '../../../state/breakpoints.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useElementSize } from '../element-size.ts';
import { cutsOf } from './cuts.ts';
import { TaggedLine } from './node-tags.tsx';
import { floatingPanel } from './panel-classes.ts';
import { namesText } from './partitions.ts';

/** Further entries are only counted. */
export const MAX_ENTRIES = 4;

export function restoreLinks(): void {
  const { snapshot } = useCluster.getState();
  if (snapshot) runEffects(restoreEffects(snapshot));
}

/** Returns true while the view draws a partition's borders itself, which then needs no strip. */
export const useDrawsPartition = create<boolean>(() => false);

export const setDrawsPartition = (drawsPartition: boolean): void => useDrawsPartition.setState(drawsPartition, true);

export function useHasUndrawnCuts(): boolean {
  const drawsPartition = useDrawsPartition();
  return useCluster(({ snapshot }) => (snapshot?.links?.length ?? 0) > 0) && !drawsPartition;
}

/** Returns the height that the strip covers at the bottom of the view, or 0 while it is not shown. */
export const useCutStripHeight = create<number>(() => 0);

/** The strip's distance from the lower edge. */
const BOTTOM_GAP = 4;

export default function CutStrip(): JSX.Element {
  const isPhone = useIsPhone();
  const [strip, { height }] = useElementSize<HTMLElement>('border');
  useLayoutEffect(() => {
    useCutStripHeight.setState(height + BOTTOM_GAP, true);
    return () => useCutStripHeight.setState(0, true);
  }, [height]);
  const { partitions, faultyLinks } = useCluster(({ snapshot }) => cutsOf(snapshot));
  const entries =
    partitions.length > 1
      ? partitions.map(({ letter, machines, verdict, briefly, hasQuorum }) => ({
          tag: letter,
          names: namesText(machines, isPhone ? 2 : 3),
          text: (isPhone && briefly[0]) || verdict,
          isGrave: !hasQuorum,
        }))
      : faultyLinks.map(({ number, from, to, isSymmetric, text }) => ({
          tag: String(number),
          names: `${from} ${isSymmetric ? '↔' : '→'} ${to}`,
          text,
        }));
  const more = entries.length - MAX_ENTRIES;
  return (
    <section
      ref={strip}
      aria-label={t`Network faults`}
      className={`${floatingPanel} right-3 bottom-1 flex max-w-[calc(100%-24px)] flex-wrap items-center gap-x-5 gap-y-1 py-1 pr-1 pl-2`}
    >
      {entries.slice(0, MAX_ENTRIES).map((entry) => (
        <TaggedLine key={entry.tag} {...entry} />
      ))}
      {more > 0 && <span>{t`and ${more} more`}</span>}
      <Button size="small" onClick={restoreLinks} className="ml-auto">{t`Restore all links`}</Button>
    </section>
  );
}
