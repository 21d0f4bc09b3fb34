/** The colour tokens of `tokens.css`, for code that draws on a canvas. They are named by role, not by shade. */

export type Theme = 'dark' | 'light';

export interface Palette {
  /** The background of the map and the terminal. */
  stage: string;
  /** The background of bars and the inspector. */
  chrome: string;
  /** Selected row. */
  raise: string;
  /** Separators. */
  line: string;
  /** Edges of controls, at least 3:1. */
  line2: string;
  /** Fill and edge of a node. */
  node: string;
  nodeEdge: string;
  /** Text, secondary text, captions. */
  t1: string;
  t2: string;
  t3: string;
  inverse: string;
  onInverse: string;
  /** Raft and the primary action, and a tinted background for them. */
  accent: string;
  accentSoft: string;
  /** Anything dead or failing, and a tinted background for it. */
  danger: string;
  dangerSoft: string;
}

export const palettes: Readonly<Record<Theme, Palette>> = {
  dark: {
    stage: '#101214',
    chrome: '#171a1c',
    raise: '#22262a',
    line: '#2b3034',
    line2: '#656c74',
    node: '#171a1c',
    nodeEdge: '#6a727a',
    t1: '#eceef0',
    t2: '#b6bcc2',
    t3: '#8f969d',
    inverse: '#eceef0',
    onInverse: '#101214',
    accent: '#8ab4ff',
    accentSoft: '#18222f',
    danger: '#ff8a80',
    dangerSoft: '#2b1a1a',
  },
  light: {
    stage: '#ffffff',
    chrome: '#f3f4f5',
    raise: '#e6e8ea',
    line: '#d9dcdf',
    line2: '#868d94',
    node: '#fafafb',
    nodeEdge: '#7b838b',
    t1: '#16191b',
    t2: '#454b51',
    t3: '#5f666d',
    inverse: '#16191b',
    onInverse: '#ffffff',
    accent: '#1a56db',
    accentSoft: '#edf2fd',
    danger: '#b42318',
    dangerSoft: '#fdf0ee',
  },
};

/** The palettes of presentation mode (`[data-projector]` in `tokens.css`). */
export const presentationPalettes: Readonly<Record<Theme, Palette>> = {
  dark: {
    ...palettes.dark,
    line: '#3a4046',
    line2: '#8f969d',
    nodeEdge: '#b6bcc2',
    t2: '#d3d8dc',
    t3: '#b6bcc2',
  },
  light: {
    ...palettes.light,
    line: '#c4c9cd',
    line2: '#5f666d',
    nodeEdge: '#454b51',
    accent: '#1443ad',
    danger: '#951c13',
    t2: '#2f3438',
    t3: '#454b51',
  },
};

/** Returns the palette that is in use. */
export function currentPalette(theme: Theme): Palette {
  const isProjector = globalThis.document?.documentElement.hasAttribute('data-projector') ?? false;
  return (isProjector ? presentationPalettes : palettes)[theme];
}

/** Font families, as in `tokens.css`. */
export const fontUi =
  '"Atkinson Hyperlegible Next Variable", "Symbols", "Fallback Arial", "Fallback DejaVu", system-ui, sans-serif';
export const fontMono =
  '"JetBrains Mono Variable", "Symbols Mono", "Symbols", "Fallback Mono", ui-monospace, "DejaVu Sans Mono", monospace';
