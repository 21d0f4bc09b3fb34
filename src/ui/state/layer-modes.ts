/** Decides which layers of the Overview are shown, and converts the switches to and from the URL's `layers=`. */
import {
  DRAWING_LAYERS,
  DRAWINGS,
  type Layer,
  PART_OF_LAYER,
  type PagePart,
  type RequestedDrawings,
  SWITCHED_LAYERS,
} from '../../course/format/page-parts.ts';
import type { LayerFocus } from './layer-focus.ts';

/** In the order in which a switch goes through them. */
export const LAYER_MODES = ['auto', 'on', 'off'] as const;
export type LayerMode = (typeof LAYER_MODES)[number];
export type LayerModes = Record<Layer, LayerMode>;

/** The layers with which the ordinary page starts, and from which a lesson or a scene takes its own. */
export const USUAL_LAYERS: readonly Layer[] = SWITCHED_LAYERS.filter((layer) => layer !== 'gossip');

const modesOf = (modeOf: (layer: Layer) => LayerMode): LayerModes =>
  Object.fromEntries(SWITCHED_LAYERS.map((layer) => [layer, modeOf(layer)])) as LayerModes;

export const DEFAULT_MODES = {
  page: modesOf((layer) => (USUAL_LAYERS.includes(layer) ? 'on' : 'off')),
  projector: modesOf(() => 'auto'),
} as const;

export interface LayerInputs {
  modes: LayerModes;
  /** The layers that the caption is about. */
  topical: readonly Layer[];
  topicalFocus: LayerFocus;
  /** The layers of a scene's step, which take the place of the caption's. */
  scripted: readonly Layer[] | null;
  /** What a lesson or a scene hides. */
  hidden: readonly PagePart[];
  drawings: RequestedDrawings;
  isFollowing: boolean;
}

const hasDrawingOn = (layer: Layer, drawings: RequestedDrawings): boolean =>
  DRAWINGS.some(
    (name) => drawings[name] !== undefined && DRAWING_LAYERS[name].some((part) => part === PART_OF_LAYER[layer]),
  );

/** Returns the caption's focus for the layers that are shown only because of the caption. */
export function focusWithin({ modes, topicalFocus, scripted, drawings, isFollowing }: LayerInputs): LayerFocus {
  const applies = (layer: Layer): boolean =>
    modes[layer] === 'auto' && !scripted && !isFollowing && !hasDrawingOn(layer, drawings);
  const { networks, port, managers } = topicalFocus;
  return {
    ...(networks && applies('networks') && { networks, ...(port && { port }) }),
    ...(managers && applies('managers') && { managers }),
  };
}

export function shownLayers({ modes, topical, scripted, hidden, drawings, isFollowing }: LayerInputs): Layer[] {
  // Whoever opens a drawing wants to see it, whatever its layer's switch says.
  const isDrawnOn = (layer: Layer): boolean =>
    !scripted && (layer === 'managers' || layer === 'networks') && hasDrawingOn(layer, drawings);
  const isWanted = (layer: Layer): boolean =>
    modes[layer] === 'auto' ? (scripted ?? topical).includes(layer) : modes[layer] === 'on';
  return SWITCHED_LAYERS.filter(
    (layer) =>
      (isFollowing && layer === 'networks') ||
      (!hidden.includes(PART_OF_LAYER[layer]) && (isWanted(layer) || isDrawnOn(layer))),
  );
}

/** Reads a list such as `off,volumes:on`, in which a mode alone is for all layers. Unknown entries are left out. */
export function parseLayerModes(text: string): Partial<LayerModes> {
  const entries = text.split(',').flatMap((entry) => {
    const [word, name] = entry.trim().toLowerCase().split(':').reverse();
    const mode = LAYER_MODES.find((one) => one === word);
    return SWITCHED_LAYERS.flatMap((layer) => (mode && (name ?? layer) === layer ? [[layer, mode]] : []));
  });
  return Object.fromEntries(entries);
}

/** Returns the address with these switches as its `layers` parameter. The other parameters keep their spelling. */
export function urlWithLayers(address: string, choices: Partial<LayerModes>): string {
  const url = new URL(address);
  const others = url.search.slice(1).split('&');
  const list = SWITCHED_LAYERS.flatMap((layer) => (choices[layer] ? `${layer}:${choices[layer]}` : [])).join();
  url.search = [...others.filter((part) => !part.startsWith('layers=')), list && `layers=${list}`]
    .filter(Boolean)
    .join('&');
  return url.href;
}
