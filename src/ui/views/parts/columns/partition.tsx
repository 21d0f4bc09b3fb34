/**
 * Renders a network partition in a view that draws no arcs between nodes. Each side's title goes above its cards if
 * that strip is free, and else below them.
 */
import type { JSX } from 'react';
import type { Box } from '../../../state/geometry.ts';
import type { Measure } from '../../shared/geometry.ts';
import { placeLabels } from '../../shared/labels/place-labels.ts';
import { LINE_HEIGHT, SMALL_FONT_SIZE } from '../sizes.ts';
import { type ColumnLayout, partitionSidesOf, restoreButtonCandidates, zoneFramesOf } from './areas.ts';
import { Islands } from './islands.tsx';

/** Horizontal alignments to try: centre, right, left. */
const ALIGNMENTS = [0.5, 1, 0];

interface Props {
  layout: ColumnLayout;
  /** The boxes in the diagram's first line that the titles must avoid. */
  taken: readonly Box[];
  measure: Measure;
}

export function Partition({ layout, taken, measure }: Props): JSX.Element {
  const { isSideways, model, footnote, width, height } = layout;
  const titles = partitionSidesOf(layout).map(({ island, box, title }) => {
    const y = model.zones.length > 0 && footnote ? footnote.y + 3 : box.y + box.h + 1;
    const line = isSideways || layout.laneTop ? { ...title, y: title.y + 3 } : { ...box, y };
    const places = model.islands[island]!.titles.map((text) => ({ text, w: measure(text, SMALL_FONT_SIZE, 600) }))
      .filter(({ w }) => w <= line.w)
      .flatMap((sized) =>
        ALIGNMENTS.map((alignment) => ({
          ...sized,
          x: line.x + alignment * (line.w - sized.w),
          y: line.y,
          h: LINE_HEIGHT,
        })),
      );
    return { of: String(island), priority: 1, places };
  });
  const [restore, ...placed] = placeLabels(
    [{ priority: 2, places: restoreButtonCandidates(layout, measure) }, ...titles],
    [...taken, ...zoneFramesOf(layout).map(({ bar }) => bar)],
    { x: 0, y: 0, w: width, h: height },
  );
  const shown = placed.flatMap((place, index) => (place ? { ...place, of: titles[index]!.of } : []));
  return <Islands layout={layout} titles={shown} restore={restore} />;
}
