/** Pans and zooms the map by pointer, wheel and touch, with d3. */

import { select } from 'd3-selection';
import { type D3ZoomEvent, zoom, zoomIdentity } from 'd3-zoom';
import { unzoomedSize } from '../../../state/element-scale.ts';
import { attachMap, noteMapView } from '../../../state/tools.ts';
import type { MapPainter } from './map-painter.ts';

/** d3's own rule for keeping a viewport within bounds. */
const keepWithin = zoom().constrain();

/** Returns a function that unbinds it. */
export function bindZoom(element: HTMLElement, painter: MapPainter): () => void {
  // d3 works in page pixels.
  const scale = () => unzoomedSize(element).scale;
  const behavior = zoom<HTMLElement, unknown>()
    .scaleExtent([1, 12])
    .extent(() => [
      [0, 0],
      [painter.width * scale(), painter.height * scale()],
    ])
    .constrain((transform, extent) => keepWithin(transform, extent, extent))
    .clickDistance(5)
    .filter((event: Event) => {
      if (!(event.target instanceof HTMLCanvasElement)) return false;
      if (event instanceof MouseEvent && event.button !== 0) return false;
      return !(event instanceof WheelEvent) || event.cancelable;
    })
    .on('zoom', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => {
      const view = { k: transform.k, x: transform.x / scale(), y: transform.y / scale() };
      painter.setView(view);
      noteMapView(view);
    });
  const host = select(element).call(behavior).on('dblclick.zoom', null);
  attachMap({
    showAll: () => behavior.transform(host, zoomIdentity),
    zoomBy: (factor) => behavior.scaleBy(host, factor),
    moveTo: (x, y) => behavior.translateTo(host, x * scale(), y * scale()),
  });
  return () => void host.on('.zoom', null);
}
