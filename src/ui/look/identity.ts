/**
 * The colours that identify services and Raft terms. A fill and its ink (text colour) are the same in both themes, with
 * a contrast of at least 7:1. The edge is the hue as text on the theme's background (at least 5.5:1). Colour is never
 * the only sign: a name, a monogram or a number accompanies it.
 */
import type { Theme } from './palette.ts';

export interface Identity {
  fill: string;
  /** The outline, and the hue as a text colour. */
  edge: string;
  /** Text on the fill. */
  ink: string;
  /** True once all twelve hues are taken: the fill repeats with a diagonal stripe. */
  striped: boolean;
  /** The fill is dark, and has white ink. */
  isDeep: boolean;
}

/** Text on a bright fill. */
export const inkOnFill = '#101214';

type Hue = Pick<Identity, 'fill' | 'ink'> & Record<Theme, string>;

const bright = (fill: string, light: string): Hue => ({ fill, ink: inkOnFill, light, dark: fill });
/** Colour-blind readers cannot tell many more bright fills apart, so the later hues differ in lightness too. */
const deep = (fill: string, dark: string): Hue => ({ fill, ink: '#FFFFFF', light: fill, dark });

const amber = bright('#FBCB6B', '#7A5300');
const sky = bright('#93E3FC', '#00627F');
const green = bright('#00B778', '#006442');
const pink = bright('#D6A1CC', '#8A3F7D');
const orange = bright('#FF7A1F', '#A23F00');
const violet = bright('#AA8BFE', '#5A35C4');
const navy = deep('#24508F', '#7FA9EE');
const lime = bright('#C4F522', '#4F6600');
const brown = deep('#7D4A12', '#D9A066');
const purple = deep('#6A1FC2', '#CFA6FF');
const pine = deep('#3D5A38', '#9CC793');
const plum = deep('#7A1560', '#EE8FCB');
const grey = bright('#C4CAD0', '#4A5158');

/** `lib/hue-picker.ts` chooses among these by a service's name. */
const serviceHues = [amber, sky, pink, green, violet, orange, lime, navy, brown, purple, pine, plum];
const termHues = [amber, sky, green, pink, orange, violet];

function identity(hue: Hue, striped: boolean, theme: Theme): Identity {
  return { fill: hue.fill, edge: hue[theme], ink: hue.ink, striped, isDeep: hue.ink !== inkOnFill };
}

/** The hue index of a container that belongs to no service. */
export const NO_SERVICE = -1;

/** Hue of a service by `ServiceView.hueIndex`; grey for `NO_SERVICE`. */
export function serviceIdentity(hueIndex: number, theme: Theme): Identity {
  const hue = hueIndex === NO_SERVICE ? grey : serviceHues[hueIndex % serviceHues.length]!;
  return identity(hue, hueIndex >= serviceHues.length, theme);
}

/** CSS images in the current text colour, for a narrow strip: hatching, a line, rungs and a dot. */
const patterns = [
  'repeating-linear-gradient(135deg, currentColor 0 1.5px, transparent 1.5px 4px)',
  'linear-gradient(90deg, transparent 3px, currentColor 3px 5.5px, transparent 5.5px)',
  'repeating-linear-gradient(transparent 0 3px, currentColor 3px 6px)',
  'radial-gradient(circle at 3.5px 50%, currentColor 2.5px, transparent 3px)',
] as const;

/** Returns the pattern that tells a service from the earlier ones of its hue. The first twelve have none. */
export function huePattern(hueIndex: number): string | undefined {
  const cycle = Math.floor(hueIndex / serviceHues.length);
  return cycle < 1 ? undefined : patterns[(cycle - 1) % patterns.length];
}

/** Hue of a Raft term. Neighbours always differ, so it needs no stripes. Term 0 has the hue of term 6. */
export function termIdentity(term: number, theme: Theme): Identity {
  return identity(termHues.at((term - 1) % termHues.length)!, false, theme);
}
