/** Draws an election timer's arc directly on a clip's frame, because it changes too often to render as markup. */

/** A circle in the middle of a square SVG, whose one dash begins at the top. */
export const TIMER_ARCS = 'circle[data-timer-arc]';

/** `box` is that of the SVG in the frame. */
export function drawTimerArc(ctx: CanvasRenderingContext2D, arc: SVGCircleElement, box: DOMRect): void {
  const { stroke, strokeWidth, strokeDasharray, visibility } = getComputedStyle(arc);
  if (visibility !== 'visible') return;
  const scale = box.width / arc.ownerSVGElement!.viewBox.baseVal.width;
  const angle = (2 * Math.PI * Number.parseFloat(strokeDasharray)) / arc.pathLength.baseVal;
  ctx.save();
  for (let element: Element | null = arc; element; element = element.parentElement)
    ctx.globalAlpha *= Number(getComputedStyle(element).opacity);
  ctx.strokeStyle = stroke;
  ctx.lineWidth = Number.parseFloat(strokeWidth) * scale;
  ctx.beginPath();
  ctx.arc(
    box.x + box.width / 2,
    box.y + box.height / 2,
    arc.r.baseVal.value * scale,
    -Math.PI / 2,
    angle - Math.PI / 2,
  );
  ctx.stroke();
  ctx.restore();
}
