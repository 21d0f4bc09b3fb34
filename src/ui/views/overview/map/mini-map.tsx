/** A thumbnail of the zoomed map, with a frame around the visible part that pointer and arrow keys move. */
import { t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, type PointerEvent, useEffect, useRef } from 'react';
import { currentPalette } from '../../../look/palette.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { unzoomedPoint } from '../../../state/element-scale.ts';
import { overlaps, type Point } from '../../../state/geometry.ts';
import { NO_ZOOM, useTools } from '../../../state/tools.ts';
import { boxStyle } from '../../shared/geometry.ts';
import { cardStyle } from './draw-node.ts';
import { onScreen, type Scene } from './scene.ts';

const WIDTH = 176;
/** An arrow key pans by this share of the visible part. */
const PAN_STEPS: Record<string, Point> = {
  ArrowLeft: { x: -0.25, y: 0 },
  ArrowRight: { x: 0.25, y: 0 },
  ArrowUp: { x: 0, y: -0.25 },
  ArrowDown: { x: 0, y: 0.25 },
};

export default function MiniMap({ scene }: { scene: Scene }): JSX.Element | null {
  const view = useTools((state) => state.view);
  return view.k > 1.001 ? <Thumbnail scene={scene} /> : null;
}

function Thumbnail({ scene }: { scene: Scene }): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = useCluster((state) => state.theme);
  const { k, x, y } = useTools((state) => state.view);
  const { width, height } = scene;
  const scale = WIDTH / width;
  const thumbnailHeight = Math.round(height * scale);
  const viewport = { x: -x / k, y: -y / k, w: width / k, h: height / k };
  useEffect(() => {
    const element = canvas.current!;
    const density = window.devicePixelRatio || 1;
    element.width = Math.round(WIDTH * density);
    element.height = Math.round(thumbnailHeight * density);
    const ctx = element.getContext('2d')!;
    ctx.scale(density, density);
    const palette = currentPalette(theme);
    for (const node of scene.nodes) {
      const box = scene.positions.places.get(node.name)!;
      const [w, h] = [Math.max(1.5, box.w * scale - 1), Math.max(1.5, box.h * scale - 1)];
      const { color, isDashed } = cardStyle(node, palette).edge;
      ctx.fillStyle = ctx.strokeStyle = color;
      ctx.lineWidth = 1;
      // A node that is down is drawn hollow.
      if (!isDashed) ctx.fillRect(box.x * scale, box.y * scale, w, h);
      else ctx.strokeRect(box.x * scale + 0.5, box.y * scale + 0.5, w - 1, h - 1);
    }
  }, [scene, theme, scale, thumbnailHeight]);
  const move = (toX: number, toY: number) => useTools.getState().move?.moveTo(toX, toY);
  const panToPointer = (event: PointerEvent<HTMLElement>) => {
    if (event.buttons === 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const at = unzoomedPoint(event.currentTarget, event);
    move(at.x / scale, at.y / scale);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = PAN_STEPS[event.key];
    if (!step) return;
    event.preventDefault();
    event.stopPropagation();
    move(viewport.x + viewport.w * (0.5 + step.x), viewport.y + viewport.h * (0.5 + step.y));
  };
  const visible = [...scene.positions.places.values()].filter((box) => overlaps(box, viewport)).length;
  const total = scene.nodes.length;
  return (
    <button
      type="button"
      data-own-arrows
      aria-label={t`Mini-map: ${visible} of ${total} nodes in view. Use the arrow keys to pan.`}
      onPointerDown={panToPointer}
      onPointerMove={panToPointer}
      onKeyDown={onKeyDown}
      data-view-controls
      className="absolute right-3 bottom-3 cursor-move touch-none overflow-hidden border border-line2 bg-stage"
      style={{ width: WIDTH + 2, height: thumbnailHeight + 2 }}
    >
      <canvas ref={canvas} className="block" style={{ width: WIDTH, height: thumbnailHeight }} />
      <span
        aria-hidden="true"
        className="absolute border-2 border-t1"
        style={boxStyle(onScreen(viewport, { ...NO_ZOOM, k: scale }))}
      />
    </button>
  );
}
