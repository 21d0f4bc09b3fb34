/** Pans and zooms the map by pointer, wheel and touch, with d3. */

import { select } from 'd3-selection';
import { type D3ZoomEvent, type ZoomBehavior, zoom, zoomIdentity } from 'd3-zoom';
import { unzoomedSize } from '../../../state/element-scale.ts';
import { attachMap, noteMapView, type ToolState } from '../../../state/tools.ts';
import type { MapPainter } from './map-painter.ts';

/** Returns a function that unbinds it. */
export function bindZoom(element: HTMLElement, painter: MapPainter): () => void {
  const behavior = zoomOver(element, painter);
  const host = select(element);
  host.call(behavior).on('dblclick.zoom', null);

  const move: ToolState['move'] = {
    showAll: () => behavior.transform(host, zoomIdentity),
    zoomBy: (factor) => behavior.scaleBy(host, factor),
    moveTo: (x, y) => {
      const { scale } = unzoomedSize(element);
      behavior.translateTo(host, x * scale, y * scale);
    },
  };
  attachMap(move);
  return () => void host.on('.zoom', null);
}

function zoomOver(element: HTMLElement, painter: MapPainter): ZoomBehavior<HTMLElement, unknown> {
  // d3 works in page pixels.
  const scale = () => unzoomedSize(element).scale;
  return zoom<HTMLElement, unknown>()
    .scaleExtent([1, 12])
    .extent(() => [
      [0, 0],
      [painter.width * scale(), painter.height * scale()],
    ])
    .constrain((transform) => {
      // Panning stops at the edges of the map.
      const { k } = transform;
      const x = Math.min(0, Math.max(painter.width * scale() * (1 - k), transform.x));
      const y = Math.min(0, Math.max(painter.height * scale() * (1 - k), transform.y));
      return zoomIdentity.translate(x, y).scale(k);
    })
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
}
