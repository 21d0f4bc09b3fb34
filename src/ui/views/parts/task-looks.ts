/** Maps a task's `look` (its visual state) to colours and borders, for the DOM, the exports and the canvas map. */
import { serviceIdentity } from '../../look/identity.ts';
import { type Palette, palettes, type Theme } from '../../look/palette.ts';
import type { TaskLook } from '../shared/task-condition.ts';

interface LookStyle {
  /** `hue` is the service's colour: a tint of it on a tile, and all of it on a square. */
  surface: 'hue' | keyof Palette;
  /** `faded` is a lighter red. */
  edge: 'hue' | 'faded' | keyof Palette;
  width: number;
  /** A dashed edge means absent, broken or not there yet. */
  isDashed?: true;
  /** The text colour. If it is set, the icon loses the service's colour. */
  ink?: keyof Palette;
  /** Its state is written in red. */
  isAlarming?: true;
}

export const TASK_LOOKS: Record<TaskLook, LookStyle> = {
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

/** The mixing ratios of a service's colour: in a tile's background, for bright and deep hues, and in its border. */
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
  /** The colour of the square behind the icon. `chipInk` is that of the icon. */
  chip: string;
  chipInk: string;
  /** A stripe in the service's colour, for a square tile that has lost that colour but has not ended. */
  stripe: string;
}

interface PaintedTask {
  look: TaskLook;
  hueIndex: number;
  /** A running task of the old version is paler. */
  outdated?: boolean;
}

/** Returns a tile's colours. `colourOf` resolves a token to a CSS variable (DOM) or to its value (canvas). */
export function taskPaint(
  { look, hueIndex, outdated }: PaintedTask,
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
  const tinted = isSolid ? hue.fill : mixColours(hue.fill, card, hue.isDeep ? tint.deep : tint.bright);
  const ink = isSolid ? hue.ink : colourOf(style.ink ?? 't1');
  return {
    surface: surface === 'hue' ? tinted : colourOf(surface),
    edge:
      style.edge === 'hue' || style.edge === 'faded'
        ? mixColours(style.edge === 'hue' ? hue.edge : danger, card, tint.edge)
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

function mixColours(colour: string, background: string, share: number): string {
  const channel = (hex: string, at: number): number => Number.parseInt(hex.slice(at, at + 2), 16);
  const channels = [1, 3, 5].map((at) =>
    Math.round(channel(colour, at) * share + channel(background, at) * (1 - share)),
  );
  return `#${channels.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
}
