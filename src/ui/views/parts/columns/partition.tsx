/** Draws the sides of a partition in a view without arcs. Their titles stand at the top of the lane if that is free, and else below the cards. */
import type { JSX } from 'react';
import type { Box } from '../../../state/geometry.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { placeLabels } from '../../canvas/labels/place-labels.ts';
import { LINE, SMALL_TYPE } from '../sizes.ts';
import { type Columns, restorePlaces, shoresOf, zoneFramesOf } from './areas.ts';
import { Islands } from './islands.tsx';

/** A title stands in the middle of its line, or else at its end or its start. */
const ALIGNMENTS = [0.5, 1, 0];

interface Props {
  layout: Columns;
  /** The boxes that the picture's first line already holds. */
  taken: readonly Box[];
  measure: Measure;
}

export function Partition({ layout, taken, measure }: Props): JSX.Element {
  const { isSideways, model, footnote, width, height } = layout;
  const titles = shoresOf(layout).map(({ island, box, title }) => {
    const y = model.zones.length > 0 && footnote ? footnote.y + 3 : box.y + box.h + 1;
    const line = isSideways || layout.laneTop ? { ...title, y: title.y + 3 } : { ...box, y };
    const places = model.islands[island]!.titles.map((text) => ({ text, w: measure(text, SMALL_TYPE, 600) }))
      .filter(({ w }) => w <= line.w)
      .flatMap((words) =>
        ALIGNMENTS.map((share) => ({ ...words, x: line.x + share * (line.w - words.w), y: line.y, h: LINE })),
      );
    return { of: String(island), priority: 1, places };
  });
  const [restore, ...placed] = placeLabels(
    [{ priority: 2, places: restorePlaces(layout, measure) }, ...titles],
    [...taken, ...zoneFramesOf(layout).map(({ bar }) => bar)],
    { x: 0, y: 0, w: width, h: height },
  );
  const shown = placed.flatMap((place, index) => (place ? { ...place, of: titles[index]!.of } : []));
  return <Islands layout={layout} titles={shown} restore={restore} />;
}
