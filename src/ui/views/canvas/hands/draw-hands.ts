/**
 * What hands do, as it is drawn over the stage: the cable that stretches and gives, the stroke with the lines that it cuts, the lasso; and what is
 * unusual of links between machines. Ink only: hue is identity.
 */
import type { Point } from '../../../state/geometry.ts';
import type { Gesture, ToolState } from '../../../state/tools.ts';
import { drawScissors } from '../draw-glyphs.ts';
import type { Frame } from '../frame.ts';
import { measured, pointAt } from '../routes.ts';
import type { Box } from '../scene.ts';
import { type Brush, drawText } from '../stage-look.ts';
import type { Cuts, OddLink } from './cuts.ts';
import { drawPlug } from './plug.ts';
import type { Link, Stand } from './stand.ts';
import { sideOf, wholeStroke } from './stroke.ts';

/** At most so many odd links are drawn; the strip above the stage counts the rest. */
const MOST_ODD = 16;

/** Everything of hands and cuts, over what moves. `wayOf`: the way of a message between two machines. */
export function paintHands(
  brush: Brush,
  { gesture, nearLink }: Pick<ToolState, 'gesture' | 'nearLink'>,
  cuts: Cuts,
  stand: Stand,
  frame: Frame,
  wayOf: (from: string, to: string) => readonly Point[] | null,
): void {
  const tags: Box[] = [];
  for (const link of cuts.odd.slice(0, MOST_ODD)) {
    const way = wayOf(link.from, link.to);
    if (way) tags.push(drawOddLink(brush, way, link, [...stand.words, ...tags], frame));
  }
  if (cuts.letters.size > 0) {
    for (const { ref, box } of stand.things()) {
      const letter = ref.startsWith('machine:') ? cuts.letters.get(ref.slice('machine:'.length)) : undefined;
      if (letter) drawLetter(brush, letter, box, frame);
    }
  }
  const near = nearLink && !gesture ? stand.links.find(({ ends }) => ends.join() === nearLink.join()) : undefined;
  if (near) drawNearLink(brush, near, frame);
  if (gesture) drawGesture(brush, gesture, stand, frame);
}

/** Which island a machine is on: a tag on its upper left corner. */
function drawLetter(brush: Brush, letter: string, { x, y, w }: Box, frame: Frame): void {
  const { palette } = frame.look;
  const side = w < 60 ? 12 : 20;
  const left = w < 60 ? x + 1 : x + 10;
  brush.fillStyle = palette.inverse;
  brush.beginPath();
  brush.roundRect(left, y - side / 2, side, side, 3);
  brush.fill();
  drawText(brush, letter, left + side / 2, y + side * 0.25, {
    size: side < 20 ? 10 : 13,
    weight: 750,
    color: palette.onInverse,
    align: 'center',
  });
}

/** Draws the gesture. */
function drawGesture(brush: Brush, gesture: Gesture, stand: Stand, frame: Frame): void {
  if (gesture.kind === 'cable') drawPulledCable(brush, gesture, frame);
  else if (gesture.kind === 'link') drawPulledLink(brush, gesture, stand, frame);
  else if (gesture.kind === 'scissors') drawStroke(brush, gesture.path, stand, frame);
  else drawLasso(brush, gesture.path, frame);
}

function line(brush: Brush, width: number, color: string, dash: number[] = []): void {
  brush.setLineDash(dash);
  brush.lineWidth = width;
  brush.strokeStyle = color;
  brush.lineCap = 'round';
  brush.stroke();
  brush.lineCap = 'butt';
  brush.setLineDash([]);
}

function drawPulledCable(brush: Brush, { socket, at, out }: Extract<Gesture, { kind: 'cable' }>, frame: Frame): void {
  const { palette } = frame.look;
  const sag = { x: (socket.x + at.x) / 2, y: (socket.y + at.y) / 2 + (out ? 0 : 10) };
  brush.beginPath();
  brush.moveTo(socket.x, socket.y);
  brush.quadraticCurveTo(sag.x, sag.y, at.x, at.y);
  // Given way, only a trace says where it belongs.
  line(brush, out ? 1.5 : 2.5, out ? palette.t2 : palette.t1, out ? [2, 5] : []);
  if (out) {
    brush.beginPath();
    brush.arc(socket.x, socket.y, 9, 0, 2 * Math.PI);
    line(brush, 1.5, palette.t2, [3, 3]);
    drawScissors(brush, socket.x, socket.y, 13, palette.t1);
  }
  brush.beginPath();
  brush.arc(at.x, at.y, 13, 0, 2 * Math.PI);
  brush.fillStyle = palette.stage;
  brush.fill();
  line(brush, out ? 2 : 1.5, palette.t1, out ? [4, 3] : []);
  drawPlug(brush, { x: at.x, y: at.y + 2 }, -1, false, palette.t1, palette.stage);
}

function drawPulledLink(brush: Brush, gesture: Extract<Gesture, { kind: 'link' }>, stand: Stand, frame: Frame): void {
  const { palette } = frame.look;
  const link = stand.links.find(({ ends }) => ends.join() === gesture.ends.join());
  if (!link) return;
  const { from, to } = link;
  const { at, out } = gesture;
  if (out) {
    // Both ends hang back from where it broke.
    for (const [end, other] of [
      [from, to],
      [to, from],
    ] as const) {
      brush.beginPath();
      brush.moveTo(end.x, end.y);
      brush.lineTo(end.x + (other.x - end.x) * 0.38, end.y + (other.y - end.y) * 0.38);
      line(brush, 2, palette.t1, [5, 4]);
    }
    drawScissors(brush, at.x, at.y, 18, palette.t1);
    return;
  }
  brush.beginPath();
  brush.moveTo(from.x, from.y);
  brush.quadraticCurveTo(2 * at.x - (from.x + to.x) / 2, 2 * at.y - (from.y + to.y) / 2, to.x, to.y);
  line(brush, 2.5, palette.t1);
}

/** The stroke, going on dashed beyond its ends, and the links that it would cut as far as there are few enough to be told apart. */
function drawStroke(brush: Brush, path: readonly Point[], { centres }: Stand, frame: Frame): void {
  const { palette } = frame.look;
  const whole = wholeStroke(path);
  if (centres.size <= 12) {
    const places = [...centres.values()];
    const sides = places.map((place) => sideOf(whole, place));
    brush.beginPath();
    places.forEach((a, index) => {
      places.slice(index + 1).forEach((b, step) => {
        if (sides[index] === sides[index + 1 + step]) return;
        brush.moveTo(a.x, a.y);
        brush.lineTo(b.x, b.y);
      });
    });
    brush.globalAlpha = 0.5;
    line(brush, 1, palette.t2, [2, 4]);
    brush.globalAlpha = 1;
  }
  traceLine(brush, whole);
  line(brush, 1.5, palette.t1, [8, 7]);
  traceLine(brush, path);
  line(brush, 3, palette.t1);
  const end = path.at(-1)!;
  brush.beginPath();
  brush.arc(end.x, end.y, 13, 0, 2 * Math.PI);
  brush.fillStyle = palette.stage;
  brush.fill();
  line(brush, 1.5, palette.t1);
  drawScissors(brush, end.x, end.y, 15, palette.t1);
}

function drawLasso(brush: Brush, path: readonly Point[], frame: Frame): void {
  const { palette } = frame.look;
  traceLine(brush, path);
  brush.closePath();
  brush.globalAlpha = 0.12;
  brush.fillStyle = palette.t1;
  brush.fill();
  brush.globalAlpha = 1;
  line(brush, 2, palette.t1, [6, 5]);
}

function traceLine(brush: Brush, path: readonly Point[]): void {
  brush.beginPath();
  path.forEach(({ x, y }, index) => {
    if (index === 0) brush.moveTo(x, y);
    else brush.lineTo(x, y);
  });
}

/** The link under the pointer, ready to be pulled. */
function drawNearLink(brush: Brush, { from, to }: Link, frame: Frame): void {
  brush.beginPath();
  brush.moveTo(from.x, from.y);
  brush.lineTo(to.x, to.y);
  line(brush, 2, frame.look.palette.t2);
}

/** A link that is not as usual: dashed, with the number by which the strip above the stage tells what it is. Returns where that stands. */
function drawOddLink(
  brush: Brush,
  path: readonly Point[],
  { cut, number }: OddLink,
  taken: readonly Box[],
  frame: Frame,
): Box {
  const { palette } = frame.look;
  traceLine(brush, path);
  line(brush, 1.5, palette.t2, cut ? [2, 4] : [7, 4]);
  const at = freePlace(path, taken);
  brush.beginPath();
  brush.arc(at.x, at.y, TAG, 0, 2 * Math.PI);
  brush.fillStyle = palette.stage;
  brush.fill();
  line(brush, 1.5, palette.t1, cut ? [2.5, 2.5] : []);
  drawText(brush, String(number), at.x, at.y + 4.3, { size: 12, weight: 700, color: palette.t1, align: 'center' });
  return { x: at.x - TAG, y: at.y - TAG, w: 2 * TAG, h: 2 * TAG };
}

/** Radius of a link's number. */
const TAG = 9;

/** A place on a way, near its middle, where no words and no other number stand; the middle itself if there is none. */
function freePlace(path: readonly Point[], taken: readonly Box[]): Point {
  const way = measured([...path]);
  const places = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82].map((share) => pointAt(way, share));
  const isFree = ({ x, y }: Point): boolean =>
    taken.every(
      (box) => x < box.x - TAG - 2 || x > box.x + box.w + TAG + 2 || y < box.y - TAG - 2 || y > box.y + box.h + TAG + 2,
    );
  return places.find(isFree) ?? places[0]!;
}
