/** The shapes that the figures are drawn with. Coordinates are pixels at the smallest size that a figure is shown in. */
import type { ReactNode } from 'react';
import { inkOnFill, serviceIdentity } from '../../../look/identity.ts';

/** `description` replaces the drawing for screen readers. */
export function Drawing({ description, children }: { description: string; children: ReactNode }) {
  return (
    <svg role="img" aria-label={description} viewBox="0 0 300 178" className="block w-full overflow-visible text-small">
      {children}
    </svg>
  );
}

const labelStyles = {
  plain: 'fill-t2',
  strong: 'fill-t1 font-[650]',
  accent: 'fill-accent font-[650]',
  code: 'fill-t1 font-mono',
} as const;

interface LabelProps {
  x: number;
  /** The middle of the line. */
  y: number;
  anchor?: 'start' | 'middle' | 'end';
  look?: keyof typeof labelStyles;
  children: ReactNode;
}

export function Label({ x, y, anchor = 'middle', look = 'plain', children }: LabelProps) {
  return (
    <text x={x} y={y} dy="0.35em" textAnchor={anchor} className={labelStyles[look]}>
      {children}
    </text>
  );
}

const boxStyles = {
  node: 'fill-card stroke-node-edge',
  accent: 'fill-accent-soft stroke-accent',
  leader: 'fill-card stroke-accent stroke-2',
  missing: 'fill-none stroke-node-edge [stroke-dasharray:3_3]',
  area: 'fill-raise',
  accentArea: 'fill-accent/10',
} as const;

interface BoxProps {
  at: readonly [x: number, y: number, width: number, height: number];
  children?: ReactNode;
}

export function Box({ at, look = 'node', children }: BoxProps & { look?: keyof typeof boxStyles }) {
  const [x, y, width, height] = at;
  return (
    <>
      <rect x={x} y={y} width={width} height={height} rx={7} className={boxStyles[look]} />
      {children && (
        <Label x={x + width / 2} y={y + height / 2} look={look === 'leader' ? 'accent' : 'strong'}>
          {children}
        </Label>
      )}
    </>
  );
}

/** A coloured tile, like a task in the Overview. Tiles with the same `hue` belong together. */
export function Tile({ at, hue = 0, children }: BoxProps & { hue?: number }) {
  const [x, y, width, height] = at;
  const { fill, edge } = serviceIdentity(hue, 'light');
  return (
    <>
      <rect x={x} y={y} width={width} height={height} rx={5} fill={fill} stroke={edge} strokeOpacity={0.6} />
      {children && (
        <text x={x + width / 2} y={y + height / 2} dy="0.35em" textAnchor="middle" fill={inkOnFill} fontWeight={650}>
          {children}
        </text>
      )}
    </>
  );
}

interface ArrowProps {
  /** The corners of the line, as x, y, x, y and so on. */
  through: readonly number[];
  twoWay?: boolean;
  dashed?: boolean;
  accent?: boolean;
}

export function Arrow({ through, twoWay = false, dashed = false, accent = false }: ArrowProps) {
  return (
    <g fill="none" strokeWidth={1.5} strokeLinejoin="round" className={accent ? 'stroke-accent' : 'stroke-t2'}>
      <polyline points={through.join(' ')} strokeDasharray={dashed ? '3 3' : undefined} />
      <ArrowHead from={through.slice(-4, -2)} to={through.slice(-2)} />
      {twoWay && <ArrowHead from={through.slice(2, 4)} to={through.slice(0, 2)} />}
    </g>
  );
}

function ArrowHead({ from: [fromX = 0, fromY = 0], to: [x = 0, y = 0] }: Record<'from' | 'to', readonly number[]>) {
  const degrees = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI;
  return <path d="M-5 -3.5 0 0 -5 3.5" strokeLinecap="round" transform={`translate(${x} ${y}) rotate(${degrees})`} />;
}
