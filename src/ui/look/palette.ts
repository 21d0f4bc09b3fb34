/** The colour tokens of `tokens.css`, for code that draws on a canvas. They are named by role, not by shade. */

export type Theme = 'dark' | 'light';

export interface Palette {
  /** The background of the page. */
  stage: string;
  /** The surface of nodes, panels and dialogs. */
  card: string;
  /** An area that is set into a card. */
  well: string;
  /** The surface of a button or a selected row. */
  raise: string;
  /** Separators. */
  line: string;
  /** Edges of controls, at least 3:1. */
  line2: string;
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
  /** Says that something works. */
  good: string;
  /** The terminal is dark in both themes. */
  terminal: string;
}

export const palettes: Readonly<Record<Theme, Palette>> = {
  dark: {
    stage: '#0d1118',
    card: '#1a212d',
    well: '#141a24',
    raise: '#28323f',
    line: '#2b3543',
    line2: '#707c92',
    nodeEdge: '#66728a',
    t1: '#eef1f6',
    t2: '#bcc5d3',
    t3: '#98a3b5',
    inverse: '#eef1f6',
    onInverse: '#0d1118',
    accent: '#86adff',
    accentSoft: '#1a2846',
    danger: '#ff8f85',
    dangerSoft: '#331c1f',
    good: '#5fd39a',
    terminal: '#131a26',
  },
  light: {
    stage: '#f3f5f9',
    card: '#ffffff',
    well: '#f8f9fc',
    raise: '#e5eaf2',
    line: '#dde2eb',
    line2: '#7d889b',
    nodeEdge: '#818c9f',
    t1: '#131a26',
    t2: '#414c5e',
    t3: '#586375',
    inverse: '#131a26',
    onInverse: '#ffffff',
    accent: '#1f56e0',
    accentSoft: '#e4ecff',
    danger: '#bd291b',
    dangerSoft: '#fdeeec',
    good: '#127043',
    terminal: '#131a26',
  },
};

/** The palettes of presentation mode (`[data-projector]` in `tokens.css`). */
export const presentationPalettes: Readonly<Record<Theme, Palette>> = {
  dark: {
    ...palettes.dark,
    line: '#3d485a',
    line2: '#98a3b5',
    nodeEdge: '#bcc5d3',
    t2: '#d6dce6',
    t3: '#bcc5d3',
    accent: '#93b6ff',
    danger: '#ff9a91',
  },
  light: {
    ...palettes.light,
    line: '#c3cad7',
    line2: '#586375',
    nodeEdge: '#414c5e',
    accent: '#1541b3',
    danger: '#951c13',
    good: '#0b5733',
    t2: '#2b3444',
    t3: '#414c5e',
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
