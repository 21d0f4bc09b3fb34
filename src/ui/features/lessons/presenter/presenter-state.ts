/** The presenter's state: the current scene and step, the blank screen and the spotlight. The clicker keys and the notes window share it. */
import { create } from 'zustand';
import { lectureScenes, type Scene, type SceneMove } from '../../../../content/scenarios/lecture-scenes.ts';
import { lookAt } from '../../../actions/time-control.ts';
import { useCluster, wantedTime } from '../../../state/cluster-store.ts';
import { usePanels } from '../../../state/panels.ts';
import { typeCommand } from '../../../state/terminal-sessions.ts';
import { call, causeFault } from '../../../state/worker-client.ts';

export interface PresenterState {
  on: boolean;
  scene: Scene | null;
  /** The index of the next step; the number of steps once the scene is over. */
  next: number;
  busy: boolean;
  blank: boolean;
  spotlight: boolean;
}

const begun: PresenterState = {
  on: false,
  scene: null,
  next: 0,
  busy: false,
  blank: false,
  spotlight: false,
};

export const usePresenter = create<PresenterState>()(() => begun);

const get = usePresenter.getState;
const set = usePresenter.setState;

/** The event and time at which each step began, for stepping back. */
let began: { event: number; clock: number }[] = [];
/** The scene's virtual time, which does not depend on how long the presenter talks. */
let clock = 0;
let stopListening: (() => void) | null = null;

export function startPresenting(): void {
  set({ ...begun, on: true });
  usePanels.getState().set({ presentationMode: true, presenting: true, dialog: null });
  document.addEventListener('keydown', onKey, true);
  stopListening = () => {
    document.removeEventListener('keydown', onKey, true);
  };
}

export function stopPresenting(): void {
  stopListening?.();
  stopListening = null;
  set(begun);
  usePanels.getState().set({ presentationMode: false, presenting: false });
}

/** Loads a scene, paused before its first step. */
export async function beginScene(show: Scene): Promise<void> {
  if (get().busy) return;
  set({ scene: show, next: 0, busy: true });
  began = [];
  const { snapshot } = await call<'load'>({ call: 'load', start: show.start, paused: true });
  clock = snapshot.now;
  useCluster.getState().setView(show.view);
  set({ busy: false });
}

/** Plays the next step. Its commands and faults happen at the same virtual times in every run. */
export async function nextStep(): Promise<void> {
  const { scene: show, next, busy } = get();
  const step = show?.steps[next];
  if (!step || busy) return;
  set({ busy: true, next: next + 1 });
  began[next] = { event: useCluster.getState().snapshot?.eventCount ?? 0, clock };
  for (const move of step.moves) {
    if (get().scene !== show) break;
    await perform(move);
  }
  set({ busy: false });
}

/** Rewinds to before the last step; continuing from there starts a branch. */
export async function stepBack(): Promise<void> {
  const { scene: show, next, busy } = get();
  if (busy) return;
  const before = show ? began[next - 1] : undefined;
  if (before === undefined) {
    await lookAt('command');
    return;
  }
  if ((useCluster.getState().snapshot?.eventCount ?? 0) > before.event) await lookAt({ before: before.event + 1 });
  clock = before.clock;
  set({ next: next - 1 });
}

async function perform(move: SceneMove): Promise<void> {
  if (move.kind === 'fault') await causeFault(move.fault);
  else if (move.kind === 'type') {
    usePanels.getState().set({ terminalHost: move.host });
    typeCommand(move.host, move.command);
  } else await waitFor(move.seconds);
}

/** Time advances in slices at this interval. */
const SLICE_MS = 30;

/**
 * Advances time by exactly `seconds`, at the page's speed. Time is paused between steps, so the next one starts at the same virtual time
 * whenever its key is pressed.
 */
async function waitFor(seconds: number): Promise<void> {
  const { scene: show } = get();
  const advance = (by: number) => call<'advance'>({ call: 'advance', seconds: by });
  const { snapshot } = await call<'snapshot'>({ call: 'snapshot' });
  clock = Math.max(clock, snapshot.now) + Math.round(seconds * 1e6);
  let left = (clock - snapshot.now) / 1e6;
  let last = performance.now();
  while (left > 0 && get().on && get().scene === show) {
    await new Promise((resolve) => setTimeout(resolve, SLICE_MS));
    const wall = performance.now();
    const slice = Math.min(left, ((wall - last) / 1000) * wantedTime(useCluster.getState()).speed);
    last = wall;
    const { result } = await advance(Math.round(slice * 1e6) / 1e6);
    left = Math.round((left - result.virtualSeconds) * 1e6) / 1e6;
  }
}

/** Handles a clicker's keys, and Shift with a digit for the scenes. */
function onKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
  const isTyping =
    event.target instanceof HTMLElement && event.target.closest('input, textarea, select, .xterm, [contenteditable]');
  const scene = /^Digit([1-9])$/.exec(event.code);
  if (event.key === 'PageDown') void nextStep();
  else if (event.key === 'PageUp') void stepBack();
  else if (isTyping) return;
  else if (event.key === 'b' || event.key === '.') set({ blank: !get().blank });
  else if (event.key === 's') set({ spotlight: !get().spotlight });
  else if (event.shiftKey && scene && lectureScenes[Number(scene[1]) - 1])
    void beginScene(lectureScenes[Number(scene[1]) - 1]!);
  else if (event.key === 'Escape' && (get().blank || get().spotlight)) set({ blank: false, spotlight: false });
  else return;
  event.preventDefault();
  event.stopPropagation();
}
