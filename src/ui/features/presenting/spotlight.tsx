/** The presenter's spotlight, which the S key toggles. */
import { type JSX, useLayoutEffect, useRef } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { unzoomedSize } from '../../state/element-scale.ts';
import type { Box } from '../../state/geometry.ts';
import { inflated } from '../../views/shared/geometry.ts';
import { type ObjectBoxes, watchObjectBoxes } from '../../views/shared/objects/object-boxes.ts';

const POINTER_RADIUS_PX = 150;
const OBJECT_MARGIN_PX = 14;

/** Dims everything but the selected object, else the hovered one, else a circle around the pointer. */
export function Spotlight(): JSX.Element {
  const spot = useRef<HTMLDivElement>(null);
  // A layout effect stops the loop before a frame can run without the element.
  useLayoutEffect(() => {
    let pointer = { x: innerWidth / 2, y: innerHeight / 3 };
    let frame = 0;
    let boxes: ObjectBoxes = new Map();
    const stopWatching = watchObjectBoxes((next) => {
      boxes = next;
    });
    const updateSpot = () => {
      const { selection, hover } = useCluster.getState();
      const ref = selection ?? hover;
      const pointerSpot = { ...inflated({ ...pointer, w: 0, h: 0 }, POINTER_RADIUS_PX), round: POINTER_RADIUS_PX };
      const area = (ref && spotAround(boxes.get(ref))) || pointerSpot;
      Object.assign(spot.current!.style, {
        transform: `translate(${area.x}px, ${area.y}px)`,
        width: `${area.w}px`,
        height: `${area.h}px`,
        borderRadius: `${area.round}px`,
      });
      frame = requestAnimationFrame(updateSpot);
    };
    const move = (event: PointerEvent) => {
      pointer = { x: event.clientX, y: event.clientY };
    };
    document.addEventListener('pointermove', move);
    updateSpot();
    return () => {
      stopWatching();
      cancelAnimationFrame(frame);
      document.removeEventListener('pointermove', move);
    };
  }, []);
  return (
    <div aria-hidden="true" className="pointer-events-none fixed inset-0 z-30 overflow-hidden">
      <div ref={spot} data-spot className="absolute top-0 left-0 shadow-[0_0_0_200vmax_#000c]" />
    </div>
  );
}

/** Converts an object's box in the view to the spotlight's place on the page. */
function spotAround(box: Box | undefined): (Box & { round: number }) | null {
  const stage = document.getElementById('stage');
  if (!box || !stage) return null;
  const { left, top } = stage.getBoundingClientRect();
  const { scale } = unzoomedSize(stage);
  const onPage = { x: left + box.x * scale, y: top + box.y * scale, w: box.w * scale, h: box.h * scale };
  return { ...inflated(onPage, OBJECT_MARGIN_PX), round: OBJECT_MARGIN_PX };
}
