/** Handles pointer, wheel and touch input on the map: pan and zoom (with d3), hover, selection and the context menu. */

import { select } from 'd3-selection';
import { type D3ZoomEvent, type ZoomBehavior, zoom, zoomIdentity } from 'd3-zoom';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { showTerminal } from '../../../state/dock.ts';
import { unzoomedPoint, unzoomedSize } from '../../../state/element-scale.ts';
import type { View } from '../../../state/geometry.ts';
import { splitRef } from '../../../state/rows.ts';
import type { MapPainter } from './map-painter.ts';

const LONG_PRESS_MS = 500;
/** Fingers are wider than a pointer. */
const TOUCH_SLACK = 8;

export interface PointerBinding {
  reset(): void;
  zoomBy(factor: number): void;
  /** Centres the view on this point of the map. */
  moveTo(x: number, y: number): void;
  unbind(): void;
}

/** Pan and zoom by d3, selection, hover, menu and terminal by pointer. */
export function bindPointer(element: HTMLElement, painter: MapPainter, onView: (view: View) => void): PointerBinding {
  const behavior = zoomOver(element, painter, onView);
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

  let press: ReturnType<typeof setTimeout> | null = null;
  let pressedLong = false;
  const endPress = () => {
    if (press !== null) clearTimeout(press);
    press = null;
  };
  on('pointermove', (event) => {
    if (event.pointerType === 'touch' || event.buttons !== 0) return;
    const ref = onCanvas(event) ? refAt(event) : null;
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
    if (ref === null) return;
    const machine = machineOf(ref);
    if (machine !== null) showTerminal(machine);
  });
  on('touchstart', (event) => {
    const touch = event.touches[0];
    pressedLong = false;
    endPress();
    if (event.touches.length !== 1 || !touch || !onCanvas(event)) return;
    const { x, y } = unzoomedPoint(element, touch);
    const ref = painter.at(x, y, TOUCH_SLACK);
    if (ref === null) return;
    press = setTimeout(() => {
      pressedLong = true;
      world().openMenu(ref, touch.clientX, touch.clientY);
    }, LONG_PRESS_MS);
  });
  on('touchmove', endPress);
  on('touchend', endPress);
  on('touchcancel', endPress);
  return {
    reset: () => behavior.transform(host, zoomIdentity),
    zoomBy: (factor) => behavior.scaleBy(host, factor),
    moveTo: (x, y) => {
      const { scale } = unzoomedSize(element);
      behavior.translateTo(host, x * scale, y * scale);
    },
    unbind() {
      cancel.abort();
      endPress();
      host.on('.zoom', null);
    },
  };
}

/** The host whose terminal a double click opens. */
function machineOf(ref: ObjectRef): string | null {
  const { kind, id } = splitRef(ref);
  return kind === 'machine' ? id : null;
}

function zoomOver(
  element: HTMLElement,
  painter: MapPainter,
  onView: (view: View) => void,
): ZoomBehavior<HTMLElement, unknown> {
  // d3 works in page pixels.
  const scale = () => unzoomedSize(element).scale;
  return zoom<HTMLElement, unknown>()
    .scaleExtent([1, 12])
    .extent(() => [
      [0, 0],
      [painter.width * scale(), painter.height * scale()],
    ])
    .translateExtent([
      [0, 0],
      [1, 1],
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
      onView(view);
    });
}
