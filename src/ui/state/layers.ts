/**
 * Stores the layers' switches, and the layers that are shown as a result. Views read only that result, so they need not
 * know whether the user, a lesson, a scene or the caption has decided.
 */
import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import type { Layer, RequestedLayers } from '../../course/format/page-parts.ts';
import { useActivity } from './activity/activity.ts';
import { usesBrowserHistory } from './activity/first-record.ts';
import { useCluster } from './cluster-store.ts';
import { useComparison } from './comparison.ts';
import { useDrawings } from './drawings.ts';
import { isFollowing } from './followed.ts';
import { useHiddenParts } from './hidden-parts.ts';
import type { LayerFocus } from './layer-focus.ts';
import {
  DEFAULT_MODES,
  focusWithin,
  LAYER_MODES,
  type LayerInputs,
  type LayerModes,
  parseLayerModes,
  shownLayers,
  USUAL_LAYERS,
  urlWithLayers,
} from './layer-modes.ts';
import { useProjectedTerminal } from './projected-terminal.ts';
import { parameterIn } from './requested-session.ts';

type Screen = keyof typeof DEFAULT_MODES;

interface LayerState extends Pick<LayerInputs, 'modes' | 'topical' | 'topicalFocus' | 'scripted'> {
  /** The picture is laid out for a projector: in Presentation mode, and in an embedded scene. */
  isProjected: boolean;
  /** The switches that the user or a link has set. */
  choices: Record<Screen, Partial<LayerModes>>;
  /** The switches that the step of a lesson or a scene has set. The user's come before them. */
  requested: RequestedLayers;
  /** False where the switches do not apply. A lesson decides itself, and compared sides must look alike. */
  canSwitch: boolean;
  shown: readonly Layer[];
  /** The part of them that is shown. */
  focus: LayerFocus;
}

export const useLayers = create<LayerState>()(() => ({
  isProjected: false,
  choices: { page: {}, projector: {} },
  requested: {},
  canSwitch: true,
  modes: DEFAULT_MODES.page,
  topical: [],
  topicalFocus: {},
  scripted: null,
  shown: USUAL_LAYERS,
  focus: {},
}));

export const useLayer = (layer: Layer): boolean => useLayers(({ shown }) => shown.includes(layer));
export const useIsProjected = (): boolean => useLayers(({ isProjected }) => isProjected);

const screenOf = ({ isProjected }: Pick<LayerState, 'isProjected'>): Screen => (isProjected ? 'projector' : 'page');
const keptIfEqual = <Value>(before: Value, value: Value): Value => (shallow(before, value) ? before : value);

function update(change: Partial<LayerState> = {}): void {
  const before = useLayers.getState();
  const { choices, requested, topical, topicalFocus, scripted } = { ...before, ...change };
  const isComparing = useComparison.getState().active !== null;
  const isProjected = useProjectedTerminal.getState().isShown && !isComparing;
  const canSwitch = !isComparing && !['lesson', 'homework'].includes(useActivity.getState().activity.kind);
  const screen = screenOf({ isProjected });
  const modes = keptIfEqual(before.modes, {
    ...DEFAULT_MODES[screen],
    ...requested,
    ...(canSwitch && choices[screen]),
  });
  const inputs: LayerInputs = {
    modes,
    topical,
    topicalFocus,
    scripted,
    hidden: useHiddenParts.getState().hidden,
    drawings: useDrawings.getState(),
    isFollowing: isFollowing(useCluster.getState()),
  };
  const shown = keptIfEqual(before.shown, shownLayers(inputs));
  const focus = keptIfEqual(before.focus, focusWithin(inputs));
  const state = { isProjected, choices, requested, canSwitch, modes, topical, topicalFocus, scripted, shown, focus };
  if (!shallow(before, state)) useLayers.setState(state);
}

/** Applies the URL's switches, and starts to follow what else decides on the layers. Called once. */
export function startLayers(search: string): void {
  const linked = parseLayerModes(parameterIn(search, 'layers') ?? '');
  update({ choices: { page: linked, projector: linked } });
  for (const store of [useHiddenParts, useDrawings, useProjectedTerminal, useComparison, useActivity])
    store.subscribe(() => update());
  useCluster.subscribe((state, before) => isFollowing(state) !== isFollowing(before) && update());
}

/** Returns the address with the switches that the user has set on this screen. */
export function withLayerChoices(address: string): string {
  const state = useLayers.getState();
  return urlWithLayers(address, state.canSwitch ? state.choices[screenOf(state)] : {});
}

/** Moves a switch on: from automatic to on, to off, and back to automatic. */
export function switchLayer(layer: Layer): void {
  const state = useLayers.getState();
  if (!state.canSwitch) return;
  const mode = LAYER_MODES[(LAYER_MODES.indexOf(state.modes[layer]) + 1) % LAYER_MODES.length];
  const screen = screenOf(state);
  update({ choices: { ...state.choices, [screen]: { ...state.choices[screen], [layer]: mode } } });
  if (usesBrowserHistory()) history.replaceState(history.state, '', withLayerChoices(location.href));
}

export const noteTopicalLayers = (topical: readonly Layer[], topicalFocus: LayerFocus): void =>
  update({ topical, topicalFocus });

export const requestLayers = (requested: RequestedLayers = {}): void =>
  update({ requested: keptIfEqual(useLayers.getState().requested, requested) });

export const scriptLayers = (scripted: readonly Layer[] | null): void =>
  update({ scripted: keptIfEqual(useLayers.getState().scripted, scripted) });
