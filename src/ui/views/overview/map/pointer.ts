/** Handles pointer, wheel and touch input on the map: pan and zoom (with d3), hover, selection and the context menu. */

import { select } from 'd3-selection';
import { type D3ZoomEvent, type ZoomBehavior, zoom, zoomIdentity } from 'd3-zoom';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { LongPress } from '../../../components/long-press.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { showTerminal } from '../../../state/dock.ts';
import { unzoomedPoint, unzoomedSize } from '../../../state/element-scale.ts';
import { splitRef } from '../../../state/rows.ts';
import { type ToolState, useTools } from '../../../state/tools.ts';
import type { MapPainter } from './map-painter.ts';

/** Fingers are wider than a pointer. */
const TOUCH_SLACK = 8;

/** Pan and zoom by d3, selection, hover, menu and terminal by pointer. Returns a function that unbinds them. */
export function bindPointer(element: HTMLElement, painter: MapPainter): () => void {
  const behavior = zoomOver(element, painter);
  const host = select(element);
  host.call(behavior).on('dblclick.zoom', null);
  const world = () => useCluster.getState();
  const refAt = (event: MouseEvent, slack = 0) => {
    const { x, y } = unzoomedPoint(element, event);
    return painter.at(x, y, slack);
  };
  const onCanvas = (event: Event) => event.target instanceof HTMLCanvasElement;
  const cancel = new AbortController();
  const on = <Kind extends keyof HTMLElementEventMap>(kind: Kind, handle: (event: HTMLElementEventMap[Kind]) => void) =>
    // Touch events are captured, because d3-zoom stops them.
    element.addEventListener(kind, handle, { signal: cancel.signal, capture: kind.startsWith('touch') });

  const press = new LongPress();
  let pressedLong = false;
  on('pointermove', (event) => {
    if (event.pointerType === 'touch' || event.buttons !== 0) return;
    const button = (event.target as Element).closest<HTMLElement>('[data-kills]');
    const ref = onCanvas(event) ? refAt(event, 2) : ((button?.dataset.kills as ObjectRef | undefined) ?? null);
    element.style.cursor = ref === null ? '' : 'pointer';
    world().setHover(ref);
  });
  on('pointerleave', () => world().setHover(null));
  on('click', (event) => {
    if (!onCanvas(event) || event.defaultPrevented) return;
    if (pressedLong) {
      pressedLong = false;
      return;
    }
    const ref = refAt(event, event instanceof PointerEvent && event.pointerType === 'touch' ? TOUCH_SLACK : 2);
    if (event.shiftKey) {
      if (ref !== null) world().togglePick(ref);
    } else world().select(ref);
  });
  on('contextmenu', (event) => {
    if (!onCanvas(event)) return;
    const ref = refAt(event, 2);
    if (ref === null) return;
    event.preventDefault();
    world().openMenu(ref, event.clientX, event.clientY);
  });
  on('dblclick', (event) => {
    const ref = onCanvas(event) ? refAt(event) : null;
    if (ref?.startsWith('machine:')) showTerminal(splitRef(ref).id);
  });
  on('touchstart', (event) => {
    const touch = event.touches[0];
    pressedLong = false;
    press.end();
    if (event.touches.length !== 1 || !touch || !onCanvas(event)) return;
    const { x, y } = unzoomedPoint(element, touch);
    const ref = painter.at(x, y, TOUCH_SLACK);
    if (ref === null) return;
    press.begin(() => {
      pressedLong = true;
      world().openMenu(ref, touch.clientX, touch.clientY);
    });
  });
  on('touchmove', press.end);
  on('touchend', press.end);
  on('touchcancel', press.end);
  const move: ToolState['move'] = {
    showAll: () => behavior.transform(host, zoomIdentity),
    zoomBy: (factor) => behavior.scaleBy(host, factor),
    moveTo: (x, y) => {
      const { scale } = unzoomedSize(element);
      behavior.translateTo(host, x * scale, y * scale);
    },
  };
  useTools.setState({ move });
  return () => {
    cancel.abort();
    press.end();
    host.on('.zoom', null);
  };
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
      useTools.setState({ view });
    });
}
