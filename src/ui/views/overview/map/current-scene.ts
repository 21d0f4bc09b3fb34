/** Builds the map's `Scene` (the data to paint) from the snapshot, a command's preview, the filter and the zones. */
import { useCluster } from '../../../state/cluster-store.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { filterSnapshot, useFilter } from '../../../state/filter.ts';
import { usePreview } from '../../../state/preview-state.ts';
import type { Size } from '../../canvas/element-size.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { withPreview } from '../../canvas/with-preview.ts';
import { zonesOf } from '../../canvas/zones.ts';
import type { MapModelBuilder } from './map-model.ts';
import { layoutScene, type Scene } from './scene.ts';

export function currentScene(
  modeller: MapModelBuilder,
  size: Size,
  measure: Measure,
  previous: Scene | null,
): Scene | null {
  const { snapshot } = useCluster.getState();
  if (!snapshot || size.width === 0) return null;
  const unfiltered = withPreview(snapshot, usePreview.getState().preview);
  // A followed request can pass any node.
  const shown = snapshot.followed ? unfiltered : filterSnapshot(unfiltered, useFilter.getState().text);
  const { zone } = useDrawings.getState();
  const zones = zone === undefined ? [] : zonesOf(snapshot, zone);
  return layoutScene({ ...modeller.describe(unfiltered, shown), ...size, shown, zones, measure }, previous);
}
