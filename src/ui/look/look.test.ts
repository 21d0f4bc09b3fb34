import { describe, expect, it } from 'vitest';
import { huePattern, serviceIdentity, termIdentity } from './identity.ts';
import { networkColour } from './network-colour.ts';
import { palettes, presentationPalettes } from './palette.ts';
import css from './tokens.css?raw';

const HUES = [...Array(12).keys()];

/** Relative luminance and contrast as WCAG 2 defines them. */
function luminance(hex: string): number {
  const [r = 0, g = 0, b = 0] = [1, 3, 5].map((at) => {
    const value = Number.parseInt(hex.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}
function contrast(a: string, b: string): number {
  const [high = 0, low = 0] = [luminance(a), luminance(b)].sort((x, y) => y - x);
  return (high + 0.05) / (low + 0.05);
}

describe.each(['dark', 'light'] as const)('the %s theme', (theme) => {
  const block = css.slice(css.indexOf(`[data-theme="${theme}"]`));
  const palette = palettes[theme];

  it('has the same colours on the canvas as in the style sheet', () => {
    for (const [role, colour] of Object.entries(palette)) {
      const variable = role.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
      expect(block.slice(0, block.indexOf('}'))).toContain(`--${variable}: ${colour};`);
    }
  });

  it.each([
    ['t1', 'card', 7],
    ['t2', 'card', 7],
    ['t3', 'card', 4.5],
    ['t2', 'raise', 4.5],
    ['t3', 'stage', 4.5],
    ['line2', 'card', 3],
    ['onInverse', 'inverse', 7],
    ['onInverse', 'accent', 4.5],
    ['accent', 'accentSoft', 4.5],
    ['danger', 'dangerSoft', 4.5],
    ['danger', 'raise', 4.5],
    ['t3', 'raise', 4.5],
    ['good', 'card', 4.5],
    ['line2', 'stage', 3],
    ['nodeEdge', 'stage', 3],
    ['nodeEdge', 'card', 3],
  ] as const)('%s on %s has at least %d:1', (ink, ground, least) => {
    expect(contrast(palette[ink], palette[ground])).toBeGreaterThanOrEqual(least);
  });

  it.each(HUES)('service %d can be read on its fill and as text', (index) => {
    const { fill, edge, ink } = serviceIdentity(index, theme);
    expect(contrast(ink, fill)).toBeGreaterThanOrEqual(7);
    expect(contrast(edge, palette.stage)).toBeGreaterThanOrEqual(5.5);
  });
});

describe.each(['dark', 'light'] as const)('the %s theme in presentation mode', (theme) => {
  const block = css.slice(css.indexOf(`[data-projector][data-theme="${theme}"]`));
  const palette = presentationPalettes[theme];

  it('has the same colours on the canvas as in the style sheet', () => {
    for (const [role, colour] of Object.entries(palette)) {
      if (palettes[theme][role as keyof typeof palette] === colour) continue;
      const variable = role.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
      expect(block.slice(0, block.indexOf('}'))).toContain(`--${variable}: ${colour};`);
    }
  });

  it.each(['stage', 'card', 'well'] as const)('all text on %s has 7:1', (ground) => {
    for (const ink of ['t1', 't2', 't3', 'accent', 'danger'] as const)
      expect(contrast(palette[ink], palette[ground]), ink).toBeGreaterThanOrEqual(7);
  });

  it.each(['line2', 'nodeEdge'] as const)('the edge colour %s has a contrast of 4.5:1', (edge) => {
    expect(contrast(palette[edge], palette.stage)).toBeGreaterThanOrEqual(4.5);
  });
});

describe('identity', () => {
  it('gives services the bright hues first, and stripes from the thirteenth on', () => {
    const fills = [0, 1, 2, 3, 4, 5].map((index) => serviceIdentity(index, 'dark').fill);
    expect(fills).toEqual(['#FBCB6B', '#93E3FC', '#D6A1CC', '#00B778', '#AA8BFE', '#FF7A1F']);
    expect(HUES.filter((index) => serviceIdentity(index, 'dark').striped || huePattern(index))).toEqual([]);
    expect(serviceIdentity(12, 'dark')).toMatchObject({ fill: '#FBCB6B', striped: true });
  });

  it('gives neighbouring terms different hues, the seventh that of the first', () => {
    const fills = [1, 2, 3, 4, 5, 6, 7].map((term) => termIdentity(term, 'dark').fill);
    expect(new Set(fills.slice(0, 6)).size).toBe(6);
    expect(fills[6]).toBe(fills[0]);
    expect(termIdentity(0, 'light').fill).toBe(fills[5]);
  });
});

/** Simulations of colour blindness as matrices on linear RGB (Machado, Oliveira and Fernandes, 2009). */
const eyes = {
  protanopia: [0.152286, 1.052583, -0.204868, 0.114503, 0.786281, 0.099216, -0.003882, -0.048116, 1.051998],
  deuteranopia: [0.367322, 0.860646, -0.227968, 0.280085, 0.672501, 0.047413, -0.01182, 0.04294, 0.968881],
  tritanopia: [1.255528, -0.076749, -0.178779, -0.078411, 0.930809, 0.147602, 0.004733, 0.691367, 0.3039],
} as const;

/** Returns a colour in CIELAB as it appears with this kind of colour blindness. */
function seenBy(eye: readonly number[], hex: string): readonly number[] {
  const rgb = [1, 3, 5].map((at) => {
    const value = Number.parseInt(hex.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  const dot = (row: readonly number[], of: readonly number[]): number => row.reduce((sum, x, i) => sum + x * of[i]!, 0);
  const [r = 0, g = 0, b = 0] = [0, 3, 6].map((at) => Math.min(1, Math.max(0, dot(eye.slice(at, at + 3), rgb))));
  const curve = (t: number): number => (t > 0.008856 ? Math.cbrt(t) : 7.787 * t + 16 / 116);
  const x = curve((0.4124 * r + 0.3576 * g + 0.1805 * b) / 0.9505);
  const y = curve(0.2126 * r + 0.7152 * g + 0.0722 * b);
  const z = curve((0.0193 * r + 0.1192 * g + 0.9505 * b) / 1.089);
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

it.each(Object.entries(eyes))('services stay distinguishable with %s', (_, eye) => {
  const fills = HUES.map((index) => seenBy(eye, serviceIdentity(index, 'dark').fill));
  for (const [i, one] of fills.entries())
    for (const other of fills.slice(i + 1))
      expect(Math.hypot(...one.map((value, axis) => value - other[axis]!))).toBeGreaterThan(14);
});

describe.each(['light', 'dark'] as const)('the network colours of the %s theme', (theme) => {
  it.each(['ingress', 0, 1, 2, 3] as const)('can be read as text in presentation mode: %s', (position) => {
    expect(contrast(networkColour(position, theme), palettes[theme].stage)).toBeGreaterThanOrEqual(7);
  });
});
