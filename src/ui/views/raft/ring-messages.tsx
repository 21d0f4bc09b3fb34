/** Animates the messages on the ring. It moves its own elements, so React does not render for each frame. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useRef } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { type Box, overlaps, type Point } from '../../state/geometry.ts';
import { useMedia } from '../../state/hooks.ts';
import { machineNamed } from '../../state/rows.ts';
import { virtualNow } from '../../state/virtual-now.ts';
import { messageLabel } from '../canvas/marks/raft-message-label.ts';
import { type Flight, type FlightPosition, Flights, isHeartbeat } from './flights.ts';
import { messageColors } from './labels.ts';
import { isOpenAt, openMessages } from './message-card.tsx';
import { distanceToBox, pointOnLink } from './ring-layout.ts';

interface Props {
  centers: ReadonlyMap<string, Point>;
  radius: number;
}

/** A message is a dot, which a label replaces wherever the label covers nothing. */
interface Sprite {
  root: HTMLElement;
  dot: HTMLElement;
  label: HTMLElement | null;
  labelWidth: number;
}

const LABEL_HEIGHT = 22;
/** The two directions of a link run this far from its middle. */
const LANE_OFFSET = 5;

export function RingMessages({ centers, radius }: Props): JSX.Element {
  const layer = useRef<HTMLDivElement>(null);
  const reducedMotion = useMedia('(prefers-reduced-motion: reduce)');
  useEffect(() => {
    if (!layer.current) return;
    return animate(layer.current, { centers, radius }, reducedMotion);
  }, [centers, radius, reducedMotion]);
  return (
    <div
      ref={layer}
      data-transient=""
      aria-hidden="true"
      className="pointer-events-none absolute inset-0 overflow-hidden"
    />
  );
}

/** A message moves about this far while the user clicks. */
const NEAR_MISS = 110;

/** Opens the message that a click has just missed. Heartbeats are always near, and do not count. */
export function openMessageNear({ x, y }: Point): boolean {
  const distanceOf = (sprite: Element): number => {
    const { left, top } = sprite.getBoundingClientRect();
    return Math.hypot(left - x, top - y);
  };
  const [nearest] = [...document.querySelectorAll<HTMLElement>('[data-message]:not([data-message^="heartbeat"])')]
    .filter((sprite) => distanceOf(sprite) < NEAR_MISS)
    .sort((a, b) => distanceOf(a) - distanceOf(b));
  nearest?.click();
  return nearest !== undefined;
}

function animate(layer: HTMLElement, ring: Props, reducedMotion: boolean): () => void {
  const flights = new Flights();
  const sprites = new Map<Flight, Sprite>();
  let clock = 0;
  let lastFrameAt: number | null = null;
  let frame = 0;

  const draw = (wall: number): void => {
    const { snapshot, time } = useCluster.getState();
    const { playing } = time;
    if (playing && lastFrameAt !== null) clock += wall - lastFrameAt;
    const positions = flights.positions(virtualNow(), clock, (host) => !machineNamed(snapshot, host)?.raft);
    for (const [flight, { root }] of sprites) {
      if (positions.has(flight) || isOpenAt(root)) continue;
      root.remove();
      sprites.delete(flight);
    }
    const labels: Box[] = [];
    for (const [flight, position] of positions) {
      const sprite = sprites.get(flight) ?? createSprite(flight, layer);
      sprites.set(flight, sprite);
      moveSprite(sprite, flight, reducedMotion ? { ...position, share: 0.5 } : position, ring, labels);
    }
    const continues = playing && flights.active.size > 0;
    lastFrameAt = continues ? wall : null;
    frame = continues ? requestAnimationFrame(draw) : 0;
  };
  const update = (): void => {
    const { snapshot, time } = useCluster.getState();
    flights.update(snapshot?.messages ?? [], clock, time.playing);
    frame ||= requestAnimationFrame(draw);
  };

  update();
  const unsubscribe = useCluster.subscribe((state, before) => {
    if (state.snapshot === before.snapshot && state.time === before.time) return;
    const jumped = !state.time.playing && !before.time.playing && state.snapshot?.now !== before.snapshot?.now;
    if (jumped || state.sessionNumber !== before.sessionNumber || state.time.newest !== before.time.newest)
      flights.clear();
    update();
  });
  return () => {
    unsubscribe();
    cancelAnimationFrame(frame);
    layer.replaceChildren();
  };
}

function createSprite(flight: Flight, layer: HTMLElement): Sprite {
  const { type, message } = flight;
  const shape = `absolute -translate-1/2 rounded-full border-2 group-data-lost:hidden ${messageColors(message)}`;
  const root = append(layer, 'group pointer-events-auto absolute cursor-pointer top-0 left-0 will-change-transform');
  root.dataset.message = type;
  // A moving dot needs a larger target, and has left it by the time of a click.
  append(root, 'absolute size-9 -translate-1/2 rounded-full');
  root.onpointerdown = ({ pointerId }) => root.setPointerCapture(pointerId);
  root.onclick = () => openMessages(root, [flight.message]);
  const dot = append(root, `${shape} ${isHeartbeat(type) ? 'size-2.5' : 'size-4'}`);
  append(root, 'absolute hidden -translate-1/2 text-[26px] font-bold text-danger group-data-lost:block', '✕');
  if (isHeartbeat(type)) return { root, dot, label: null, labelWidth: 0 };
  const { term = 0 } = message;
  const text = type === 'vote-request' ? t`RequestVote, term ${term}` : messageLabel(type, message.ok);
  const label = append(root, `${shape} px-2 text-small font-semibold whitespace-nowrap`, text);
  return { root, dot, label, labelWidth: label.offsetWidth };
}

function append(parent: HTMLElement, className: string, text = ''): HTMLElement {
  return parent.appendChild(Object.assign(document.createElement('div'), { className, textContent: text }));
}

/** `labels` holds the boxes of the labels drawn so far in this frame. */
function moveSprite(sprite: Sprite, flight: Flight, position: FlightPosition, ring: Props, labels: Box[]): void {
  const { root, dot, label, labelWidth } = sprite;
  const from = ring.centers.get(flight.message.from);
  const to = ring.centers.get(flight.message.to);
  root.hidden = !from || !to;
  if (!from || !to) return;
  const { x, y } = pointOnLink(from, to, ring.radius + 6, position.share, LANE_OFFSET);
  root.style.transform = `translate(${x}px, ${y}px)`;
  root.toggleAttribute('data-lost', position.isLost);
  if (!label || position.isLost) return;
  const box = { x: x - labelWidth / 2, y: y - LABEL_HEIGHT / 2, w: labelWidth, h: LABEL_HEIGHT };
  // A label may cover a manager's timer ring, but not the text inside it.
  const fits =
    !labels.some((other) => overlaps(box, other)) &&
    [...ring.centers.values()].every((center) => distanceToBox(center, box) >= ring.radius * 0.8);
  if (fits) labels.push(box);
  label.style.visibility = fits ? 'visible' : 'hidden';
  dot.style.visibility = fits ? 'hidden' : 'visible';
}
