/** The one table of how a task looks in each condition. The elements, and so the exports, and the map all read it. */
import { serviceIdentity } from '../../look/identity.ts';
import { type Palette, palettes, type Theme } from '../../look/palette.ts';
import type { TaskLook } from '../canvas/task-condition.ts';

interface Style {
  /** `hue` is the service's colour: a tint of it on a tile, and all of it on a square. */
  surface: 'hue' | keyof Palette;
  /** `faded` is a lighter red. */
  edge: 'hue' | 'faded' | keyof Palette;
  width: number;
  /** A dashed edge means absent, broken or not there yet. */
  isDashed?: true;
  /** With an ink of its own, a task loses its coloured icon. */
  ink?: keyof Palette;
  /** Its state is written in red. */
  isAlarming?: true;
}

export const TASK_LOOKS: Record<TaskLook, Style> = {
  pending: { surface: 'card', edge: 'hue', width: 1.5, isDashed: true },
  starting: { surface: 'card', edge: 'hue', width: 1.5, isDashed: true },
  running: { surface: 'hue', edge: 'hue', width: 1 },
  unhealthy: { surface: 'hue', edge: 'danger', width: 2, isAlarming: true },
  paused: { surface: 'raise', edge: 'line2', width: 1, ink: 't2' },
  stranded: { surface: 'hue', edge: 'danger', width: 2, isDashed: true, isAlarming: true },
  unconfirmed: { surface: 'card', edge: 'danger', width: 1.5, isDashed: true },
  stopping: { surface: 'card', edge: 'line2', width: 1, ink: 't2' },
  failed: { surface: 'dangerSoft', edge: 'faded', width: 1, ink: 'danger', isAlarming: true },
  ended: { surface: 'well', edge: 'line2', width: 1, isDashed: true, ink: 't3' },
  comes: { surface: 'card', edge: 'hue', width: 1.5, isDashed: true },
  goes: { surface: 'dangerSoft', edge: 'danger', width: 1.5, isDashed: true, ink: 'danger', isAlarming: true },
};

/** The share of a service's colour in a tile's surface, and of its text colour in the edge. */
const TINT: Record<Theme, { bright: number; deep: number; edge: number }> = {
  light: { bright: 0.36, deep: 0.16, edge: 0.72 },
  dark: { bright: 0.25, deep: 0.4, edge: 0.62 },
};

export interface TaskPaint {
  surface: string;
  edge: string;
  width: number;
  isDashed: boolean;
  ink: string;
  stateInk: string;
  /** The square behind its icon, and the icon. */
  chip: string;
  chipInk: string;
  /** A square with an ink of its own keeps its service's colour as a stripe, unless it is gone for good. */
  stripe: string;
}

interface Painted {
  look: TaskLook;
  hueIndex: number;
  /** A running task of the old version is paler. */
  outdated?: boolean;
}

/** `colourOf` gives a token's colour: its custom property for an element, and its value for a canvas. */
export function taskPaint(
  { look, hueIndex, outdated }: Painted,
  isSquare: boolean,
  theme: Theme,
  colourOf: (token: keyof Palette) => string,
): TaskPaint {
  const style = TASK_LOOKS[look];
  const hue = serviceIdentity(hueIndex, theme);
  const tint = TINT[theme];
  const { card, danger } = palettes[theme];
  const isOld = outdated && look === 'running';
  const surface = isOld && !isSquare ? 'card' : style.surface;
  const isSolid = isSquare && surface === 'hue' && !isOld && !style.isDashed;
  const tinted = isSolid ? hue.fill : mixed(hue.fill, card, hue.isDeep ? tint.deep : tint.bright);
  const ink = isSolid ? hue.ink : colourOf(style.ink ?? 't1');
  return {
    surface: surface === 'hue' ? tinted : colourOf(surface),
    edge:
      style.edge === 'hue' || style.edge === 'faded'
        ? mixed(style.edge === 'hue' ? hue.edge : danger, card, tint.edge)
        : colourOf(style.edge),
    width: style.width,
    isDashed: style.isDashed === true,
    ink,
    stateInk: colourOf(style.isAlarming ? 'danger' : (style.ink ?? 't2')),
    chip: style.ink || isSquare ? 'transparent' : hue.fill,
    chipInk: style.ink || isSquare ? ink : hue.ink,
    stripe: isSquare && style.ink && !style.isDashed ? hue.fill : 'transparent',
  };
}

function mixed(colour: string, ground: string, share: number): string {
  const channel = (hex: string, at: number): number => Number.parseInt(hex.slice(at, at + 2), 16);
  const channels = [1, 3, 5].map((at) => Math.round(channel(colour, at) * share + channel(ground, at) * (1 - share)));
  return `#${channels.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
}
