/**
 * The presenter's store, which the clicker and the notes window share. A talk is a list of stops, each a slide or a
 * scene (a scripted demo of a cluster). A position is a point at which the talk waits for the next click. Each step of
 * a scene can have two: `before` it is played, showing its question, and `after`, showing the answer.
 */

import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import {
  LAYERS,
  type Layer,
  PART_OF_LAYER,
  type PagePart,
  SWITCHED_LAYERS,
} from '../../../course/format/page-parts.ts';
import { SCENE_IDS, type Scene, sceneMoves, sceneView } from '../../../course/talks/scene.ts';
import { hiddenInScene, sceneDrawings } from '../../../course/talks/scene-parts.ts';
import {
  positionsOf,
  questionAt,
  sceneStepAt,
  sceneStop,
  TALK_IDS,
  type Talk,
  type TalkPosition,
  talkOfScene,
} from '../../../course/talks/talk.ts';
import { termsInTalk } from '../../../course/talks/talk-terms.ts';
import { type Fault, isRaftMove } from '../../../protocol/faults.ts';
import type { Inquiry } from '../../../protocol/what-if.ts';
import { type ClickerDirection, onClicker } from '../../actions/clicker.ts';
import { leaveStory } from '../../actions/follow-request.ts';
import { holdMessages } from '../../actions/raft-moves.ts';
import { playNextCaption, showPreviousCaption } from '../../actions/step-by-step.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { isIn, TEXT_FIELDS } from '../../actions/typing.ts';
import {
  isPresenting,
  markActivityReady,
  prepareActivity,
  setTalkPosition,
  useActivity,
} from '../../state/activity/activity.ts';
import type { ActivityOf, TalkSource } from '../../state/activity/record.ts';
import { atActivityEnd, enterActivity } from '../../state/activity/switching.ts';
import { type ClusterState, isPast, useCluster } from '../../state/cluster-store.ts';
import { closeDialog, useDialog } from '../../state/dialog.ts';
import { choosePanel, closeTab } from '../../state/dock.ts';
import { showDrawings } from '../../state/drawings.ts';
import { ensureCluster, isFirstClusterDeferred } from '../../state/first-cluster.ts';
import { isFollowing } from '../../state/followed.ts';
import { clearStage, drawRequestsFrom, showOnStage, useGuide } from '../../state/guide.ts';
import { hidePageParts, useHiddenParts } from '../../state/hidden-parts.ts';
import { USUAL_LAYERS } from '../../state/layer-modes.ts';
import { requestLayers, scriptLayers, useLayers } from '../../state/layers.ts';
import { pinControls } from '../../state/on-demand-controls.ts';
import { onCommandNeedsTime } from '../../state/paused-commands.ts';
import { limitTerms } from '../../state/pending-terms.ts';
import { projectStep, stopTyping, useProjectedTerminal } from '../../state/projected-terminal.ts';
import { chooseRaftPanel } from '../../state/raft-panel.ts';
import { useSettings } from '../../state/settings.ts';
import { spotlightObjects } from '../../state/spotlight.ts';
import { noteUserWork } from '../../state/stored-work.ts';
import { useStories } from '../../state/stories.ts';
import { openWhatIf } from '../../state/what-if.ts';
import { call } from '../../state/worker-client.ts';
import { builtInTalks, sceneWithId } from './catalogue.ts';
import { onOtherAction, type Playback, playStep, reachStep } from './scene-player.ts';
import { adjacentStoryStep, openStory, showStoryStep } from './scene-story.ts';
import { forgetPlace, placeIn, rememberPlace } from './talk-place.ts';

export interface PresenterState {
  on: boolean;
  talk: Talk | null;
  positions: readonly TalkPosition[];
  /** The index of the position that is shown, or that the cluster is on its way to. */
  at: number;
  /** `improvising` means that the speaker has changed the cluster, so the scene's answers may no longer hold. */
  status: 'waiting' | 'loading' | 'playing' | 'improvising';
  /** The host of each command that the latest step has printed. */
  commandHosts: readonly string[];
  /** Why a link or a scene could not be followed. */
  failure: string | null;
  /** The experiment that answers this position's question has been opened, so the next click goes on. */
  hasPassedExperiment: boolean;
  blank: boolean;
  spotlight: boolean;
  /** The speaker has asked for all layers and controls. */
  controls: boolean;
}

const initialState: PresenterState = {
  on: false,
  talk: null,
  positions: [],
  at: 0,
  status: 'waiting',
  commandHosts: [],
  failure: null,
  hasPassedExperiment: false,
  blank: false,
  spotlight: false,
  controls: false,
};

export const usePresenter = create<PresenterState>()(() => initialState);

const get = usePresenter.getState;
const set = usePresenter.setState;

export const toggleAllControls = (): void => set({ controls: !get().controls });

export const passExperiment = (): void => set({ hasPassedExperiment: true });

export const isBusy = ({ status }: PresenterState): boolean => status === 'loading' || status === 'playing';

export const showsAllControls = ({ controls, status }: PresenterState): boolean => controls || status === 'improvising';

/** `abandon` cancels the current run of the scene player, and `skip` fast-forwards it. */
let abandon = new AbortController();
let skip = new AbortController();
/** Serialises the player's runs, so that an aborted one cannot touch the next one's cluster. */
let runQueue: Promise<void> = Promise.resolve();
/** The virtual time at which the latest step began. */
let stepStartTime = 0;
/** The virtual time at which the scene waits. */
let pauseTime = Number.POSITIVE_INFINITY;

export function startPresenting(): void {
  const { ended } = enterActivity({ kind: 'talk', source: null }, t`Presenter`, isPresenting());
  // The activity before may still be recording its cluster.
  runQueue = Promise.all([runQueue, ended]).then(() => {});
  subscribeAll();
  set({ ...initialState, on: true });
}

function subscribeAll(): void {
  closeDialog();
  const { signal } = useActivity.getState();
  document.addEventListener('keydown', onPresenterKey, { capture: true, signal });
  const subscriptions = [
    onClicker('scene', onClick),
    onOtherAction((fault) => {
      if (fault || isTimeRunning(useCluster.getState())) onSpeakerActs(fault);
      else startImprovising();
      if (get().status === 'improvising') noteUserWork();
    }),
    onCommandNeedsTime(() => get().status === 'improvising' && onSpeakerActs()),
    usePresenter.subscribe(hideParts),
    useDialog.subscribe(({ dialog }) => dialog === 'what-if' && passExperiment()),
    useSettings.subscribe(hideParts),
    useLayers.subscribe(hideParts),
    useProjectedTerminal.subscribe(({ isTyping }) => isTyping && leaveSlide()),
    usePresenter.subscribe(saveTalk),
    usePresenter.subscribe(showCommands),
    usePresenter.subscribe(limitLabelTerms),
    useCluster.subscribe((state, before) => {
      if (state.view !== before.view || hasClients(state) !== hasClients(before)) hideParts();
      if (state.entry !== before.entry) saveTalk(get());
      const isReplaced = state.sessionNumber !== before.sessionNumber;
      const isWaiting = get().status === 'waiting';
      const hasJumped = state.actions.jumps > before.actions.jumps;
      // The speaker starts improvising by loading a cluster, by Undo or Redo (`jumps`), or by moving time in a pause.
      if (isReplaced || hasJumped || (isWaiting && isRewound(state) && !isRewound(before))) startImprovising();
      else if (isWaiting && isTimeRunning(state) && !isTimeRunning(before)) onSpeakerActs();
      else if (isWaiting && (state.snapshot?.now ?? 0) > pauseTime) startImprovising();
    }),
  ];
  for (const stop of subscriptions) signal.addEventListener('abort', () => stop());
  atActivityEnd(endTalk);
}

/** Following a request also shows the past, but it changes nothing, so it does not count as improvising. */
const isRewound = (state: ClusterState): boolean => isPast(state) && !isFollowing(state);
const hasClients = ({ snapshot }: ClusterState): boolean => Boolean(snapshot?.network?.loads.length);
const isTimeRunning = (state: ClusterState): boolean => state.time.playing && !isFollowing(state);

function endTalk(): Promise<void> {
  abandon.abort();
  clearStage();
  spotlightObjects([]);
  hidePageParts([]);
  scriptLayers(null);
  pinControls([]);
  forgetPlace();
  showDrawings();
  requestLayers();
  set(initialState);
  projectStep(null, null);
  limitTerms(null);
  return runQueue;
}

function sourceOf(talk: Talk): TalkSource {
  if (TALK_IDS.some((id) => id === talk.id)) return { talk: talk.id };
  return SCENE_IDS.some((id) => id === talk.id) ? { scene: talk.id } : { own: talk };
}

function talkFrom(source: TalkSource): Talk | undefined {
  if ('own' in source) return source.own;
  if ('talk' in source) return builtInTalks().find(({ id }) => id === source.talk);
  const scene = 'scene' in source ? sceneWithId(source.scene) : undefined;
  return scene && talkOfScene(scene);
}

/** Saves the position. A scene rebuilds its cluster, so a cluster is saved only if it is the speaker's own. */
function saveTalk({ talk, positions, at, status }: PresenterState): void {
  const { entry } = useCluster.getState();
  const isImprovised = status === 'improvising';
  // `entry` is the cluster's autosave id, and `home` that of the cluster from before the talk.
  const cluster = isImprovised || (status !== 'loading' && entry === useActivity.getState().home) ? entry : null;
  const position = talk && { source: sourceOf(talk), stop: positions[at]!.stop, at, isImprovised };
  const change = { activity: { kind: 'talk', source: null, ...position }, cluster } as const;
  setTalkPosition({ title: talk?.title ?? t`Presenter`, isScripted: talk !== null && !isImprovised, ...change });
  if (position && 'talk' in position.source) rememberPlace(position.source.talk, at);
  if (status === 'loading') prepareActivity();
  else markActivityReady(change);
}

/**
 * Starts or resumes a talk from its activity record. `isRestored` is true if the cluster on screen was saved with it,
 * in which case an improvisation continues. Otherwise the scene is rebuilt.
 */
export function runTalk({ source, stop, at, isImprovised }: ActivityOf<'talk'>, isRestored: boolean): void {
  const talk = source && talkFrom(source);
  if (!talk) {
    const id = Object.values(source ?? {}).join();
    return runWithoutTalk(source && ('talk' in source ? t`There is no talk “${id}”.` : t`There is no scene “${id}”.`));
  }
  subscribeAll();
  const positions = positionsOf(talk);
  const position = at !== undefined && positions[at] ? at : resumedPosition(talk, positions, stop);
  if (!isImprovised || !isRestored) return goTo(position, { on: true, talk, positions });
  showOnStage('scene');
  set({ on: true, talk, positions, at: position, status: 'improvising' });
}

/** Shows the presenter's bar over the URL's cluster, with the reason why no talk has opened. */
export function runWithoutTalk(failure: string | null): void {
  subscribeAll();
  void ensureCluster();
  set({ on: true, failure });
}

/** A link continues where its tab was closed, unless it names another stop or the talk was over. */
function resumedPosition({ id }: Talk, positions: readonly TalkPosition[], stop: number | undefined): number {
  const at = placeIn(id) ?? -1;
  const left = at < positions.length - 1 ? positions[at] : undefined;
  return left && (stop ?? left.stop) === left.stop ? at : firstPosition(positions, stop ?? 0);
}

function firstPosition(positions: readonly TalkPosition[], stop: number): number {
  const index = positions.findIndex((position) => position.stop === stop);
  return Math.max(0, index);
}

/** Begins at the stop with this index. Without one, it continues a talk whose tab was closed, or else starts it. */
export function beginTalk(talk: Talk, stop?: number): void {
  const positions = positionsOf(talk);
  const at =
    stop === undefined && !get().on ? resumedPosition(talk, positions, stop) : firstPosition(positions, stop ?? 0);
  if (!get().on) startPresenting();
  closeDialog();
  goTo(at, { talk, positions });
}

export function restartTalk(): void {
  if (get().talk) goTo(0);
}

/** Starts a scene. In a longer talk, it is inserted as the next stop, and the talk goes on after it. */
export function beginScene(id: string): void {
  const { talk, positions, at } = get();
  const scene = sceneWithId(id)!;
  if (!talk || talk.stops.length === 1) beginTalk(talkOfScene(scene));
  else {
    const next = positions[at]!.stop + 1;
    // Without its id, the changed talk is saved as a whole.
    beginTalk({ ...talk, id: '', stops: talk.stops.toSpliced(next, 0, sceneStop(scene)) }, next);
  }
}

/** Returns true if a press in this direction would do anything. */
export function hasStep(direction: ClickerDirection): boolean {
  const { talk, positions, at, status } = get();
  if (!talk) return false;
  if (status === 'improvising' || storyStep(direction) !== null) return true;
  return direction === 'next' ? status === 'playing' || at < positions.length - 1 || !!dueExperiment(get()) : at > 0;
}

/** Returns the experiment that the next click opens. In an embed, the clicks belong to a slide deck or to a loop. */
export function dueExperiment({
  talk,
  positions,
  at,
  status,
  failure,
  hasPassedExperiment,
}: PresenterState): Inquiry | undefined {
  const isAnswered = talk !== null && status === 'waiting' && !failure && positions[at]!.phase === 'after';
  if (!isAnswered || hasPassedExperiment || new URLSearchParams(location.search).has('embed')) return undefined;
  return questionAt(talk, positions[at]!)?.experiment;
}

/** Returns the hop of a followed request to which a press leads, or null if the press is for the talk itself. */
function storyStep(direction: ClickerDirection): number | null {
  return isBusy(get()) || useGuide.getState().stage !== 'scene' ? null : adjacentStoryStep(direction);
}

/**
 * Handles a press of the clicker, and returns false to leave it to others. In order of priority, it steps through a
 * followed request, returns from improvising, steps through or skips the playing step, opens the answer's
 * experiment, or moves to the next position.
 */
function onClick(direction: ClickerDirection): boolean {
  const { talk, at, status } = get();
  if (!talk) return false;
  const { time, snapshot } = useCluster.getState();
  const waitsAtCaption = useStories.getState().stepByStep && !time.playing && Boolean(snapshot?.story);
  const storyStepIndex = storyStep(direction);
  const experiment = direction === 'next' && dueExperiment(get());
  if (useDialog.getState().dialog === 'what-if') closeDialog();
  if (storyStepIndex !== null) void showStoryStep(storyStepIndex);
  else if (status === 'improvising') {
    if (waitsAtCaption && snapshot?.story?.phase.is !== 'recap') return false;
    goTo(at);
  } else if (status === 'playing' && direction === 'next') {
    if (waitsAtCaption) playNextCaption();
    else skip.abort();
  } else if (status === 'playing' && waitsAtCaption && showPreviousCaption(stepStartTime)) return true;
  else if (experiment) openWhatIf(experiment);
  else if (hasStep(direction)) goTo(direction === 'next' ? at + 1 : at - 1, {}, { isWatched: direction === 'next' });
  return true;
}

/** Moves to a position. With `isWatched`, the step that ends there is played instead of fast-forwarded. */
function goTo(at: number, change: Partial<PresenterState> = {}, { isWatched = false } = {}): void {
  const { talk, positions } = { ...get(), ...change };
  const { stop: index, step, phase } = positions[at]!;
  const stop = talk!.stops[index]!;
  const plays =
    stop.kind === 'scene' && isWatched && phase === 'after' && sceneMoves(stop.scene.steps[step]!).length > 0;
  // Cancels the previous run, shows the new position at once, and then queues the work on the cluster.
  abandon.abort();
  pauseTime = Number.POSITIVE_INFINITY;
  abandon = new AbortController();
  skip = new AbortController();
  stopTyping();
  closeTab();
  const unplayedStatus = stop.kind === 'scene' ? 'loading' : 'waiting';
  set({
    ...change,
    ...(plays && { commandHosts: [] }),
    at,
    status: plays ? 'playing' : unplayedStatus,
    failure: null,
    hasPassedExperiment: false,
  });
  showOnStage(stop.kind === 'scene' ? 'scene' : 'slide');
  setPlaying(false);
  runQueue = runQueue.then(stopFollowingRequest);
  const playback: Playback = { abandon: abandon.signal, skip: skip.signal, onStep, onCommand };
  if (stop.kind !== 'scene') {
    if (isFirstClusterDeferred()) runQueue = runQueue.then(() => prepareScene(talk!.stops.slice(index), playback));
    return;
  }
  showView(stop.scene, positions[at]!);
  const skippedSteps = phase === 'after' && !plays ? step + 1 : step;
  runQueue = runQueue.then(() => runScene(stop.scene, skippedSteps, plays, isWatched, playback));
}

/** Stops following a request and stays paused, although leaving one that the speaker opened would resume time. */
async function stopFollowingRequest(): Promise<void> {
  if (!hasOpenedStory && !isFollowing(useCluster.getState())) return;
  hasOpenedStory = false;
  await leaveStory();
  setPlaying(false);
}

/** A run has begun to follow a request. The snapshot may not show that yet if the run was aborted. */
let hasOpenedStory = false;

/** True while the player loads or fast-forwards a cluster, so that changes are not blamed on the speaker. */
let isBuilding = false;

/** Preloads the next scene's cluster if the page was opened at a slide, so that the scene then opens at once. */
async function prepareScene(stops: Talk['stops'], playback: Playback): Promise<void> {
  const next = stops.find((stop) => stop.kind === 'scene');
  if (!next) return ensureCluster();
  isBuilding = true;
  // The scene reports the failure when its turn comes.
  await reachStep(next.scene, 0, playback).catch((error) => console.debug('The next scene was not prepared:', error));
  isBuilding = false;
}

/** Fast-forwards the scene's first `steps` steps, plays one more if `playsNext`, and then waits for a click. */
async function runScene(
  scene: Scene,
  steps: number,
  playsNext: boolean,
  isWatched: boolean,
  playback: Playback,
): Promise<void> {
  if (playback.abandon.aborted) return;
  try {
    isBuilding = true;
    await reachStep(scene, steps, playback).finally(() => {
      isBuilding = false;
    });
    if (playback.abandon.aborted) return;
    // Loading a cluster can change the view.
    showView(scene, get().positions[get().at]!);
    if (playsNext) await playStep(scene, steps, playback);
    const { now } = await call({ call: 'moment' });
    if (playback.abandon.aborted) return;
    const { step, phase } = get().positions[get().at]!;
    hasOpenedStory = phase === 'after' && scene.steps[step]!.follow === true;
    if (hasOpenedStory)
      await openStory(scene.steps[step]!, stepStartTime, isWatched ? 'first' : 'last', playback.abandon);
    if (playback.abandon.aborted) return;
    pauseTime = now;
    drawRequestsFrom(phase === 'before' ? now : stepStartTime);
    set({ status: 'waiting' });
  } catch (error) {
    if (playback.abandon.aborted) return;
    const reason = error instanceof Error ? error.message : String(error);
    set({ status: 'waiting', failure: t`The scene could not be played. ${reason}` });
  }
}

function onStep(at: number): void {
  stepStartTime = at;
  drawRequestsFrom(at);
  set({ commandHosts: [] });
}

function onCommand(host: string): void {
  set({ commandHosts: [...get().commandHosts, host] });
}

/** Projects a step's commands while it plays and beside its answer, but not beside the next question. */
function showCommands({ talk, positions, at, status, commandHosts }: PresenterState): void {
  const hasBegun = status !== 'loading' && positions[at]?.phase === 'after';
  const scriptedHosts = hasBegun ? commandHosts : [];
  const stepHosts = !talk || status === 'improvising' ? null : scriptedHosts;
  const highlightedOutput =
    talk && hasBegun && status === 'waiting' ? (sceneStepAt(talk, positions[at]!)?.mark ?? null) : null;
  projectStep(stepHosts, highlightedOutput);
  // A phone has no projected terminal, so its usual one opens for the commands.
  if (stepHosts) choosePanel(stepHosts.length > 0 ? 'terminal' : 'inspector');
}

/** Limits labels to the terms introduced so far, except in a teacher's own talk or while all controls show. */
function limitLabelTerms(state: PresenterState): void {
  const { talk, positions, at } = state;
  const isGuided = talk !== null && !('own' in sourceOf(talk)) && !showsAllControls(state);
  limitTerms(isGuided ? termsInTalk(talk, positions[at]!) : null);
}

function showView(scene: Scene, { step, phase }: TalkPosition): void {
  const { view, raftPanel } = sceneView(scene, step);
  useCluster.getState().setView(view);
  chooseRaftPanel(raftPanel);
  spotlightObjects(scene.steps[step]!.spotlight ?? []);
  showDrawings(sceneDrawings(scene, { step, phase }));
  requestLayers(scene.steps[step]!.layers);
}

/** On a projector, a scene takes these away. Its other controls appear on demand, as they do without a scene. */
const HIDDEN_ON_PROJECTOR: readonly PagePart[] = [...LAYERS, 'moves', 'send'];

/** Applies the step's `show` and `hide`. The speaker's own switches come before them. */
function hideParts(): void {
  const state = get();
  const { isProjected, modes } = useLayers.getState();
  const unneeded = partsToHide(state);
  const switchedOn: PagePart[] = SWITCHED_LAYERS.flatMap((layer) =>
    modes[layer] === 'on' ? PART_OF_LAYER[layer] : [],
  );
  const hidden = isProjected
    ? unneeded.filter((part) => HIDDEN_ON_PROJECTOR.includes(part) && !switchedOn.includes(part))
    : unneeded;
  if (!shallow(hidden, useHiddenParts.getState().hidden)) hidePageParts(hidden);
  const position = state.positions[state.at];
  const step = state.talk && position && state.status !== 'improvising' ? sceneStepAt(state.talk, position) : null;
  const isInStep = (layer: Layer): boolean =>
    !unneeded.includes(PART_OF_LAYER[layer]) && (layer !== 'clients' || hasClients(useCluster.getState()));
  scriptLayers(step ? USUAL_LAYERS.filter(isInStep) : null);
  pinControls(state.controls || (state.failure && !state.talk) ? ['all'] : (step?.show ?? []));
}

/** Returns the parts of the page that the scene does not need. Empty unless a scene runs in Presentation mode. */
function partsToHide(state: PresenterState): PagePart[] {
  const position = state.positions[state.at];
  const stop = position && state.talk?.stops[position.stop];
  if (!position || stop?.kind !== 'scene' || showsAllControls(state) || !useSettings.getState().presentationMode)
    return [];
  const { snapshot, view } = useCluster.getState();
  // A shortcut has opened a view that the scene has not prepared, and the tabs lead back.
  if (state.status === 'waiting' && view !== sceneView(stop.scene, position.step).view) return [];
  return hiddenInScene(
    stop.scene,
    position.step,
    snapshot?.networks?.map(({ name }) => name),
  );
}

/** Shows the cluster behind a slide, because the speaker has begun to type. */
function leaveSlide(): void {
  if (useGuide.getState().stage !== 'slide') return;
  showOnStage('scene');
  set({ status: 'improvising' });
}

/** Hands the cluster to the speaker. Returns false if no scene is shown, or if the player made the change. */
function startImprovising(): boolean {
  if (isBuilding || useGuide.getState().stage !== 'scene') return false;
  abandon.abort();
  drawRequestsFrom(0);
  set({ status: 'improvising' });
  return true;
}

/**
 * Lets the speaker's action take effect, since a scene waits with time paused and perhaps with Raft messages held. Only
 * a manual Raft move keeps them held.
 */
function onSpeakerActs(fault?: Fault): void {
  if (!startImprovising()) return;
  if (!useCluster.getState().snapshot?.raftHold) setPlaying(true);
  else if (!fault || !isRaftMove(fault)) holdMessages(false);
}

/** Handles the keys for the blank screen and the spotlight, and Shift with a digit for the scenes, in either window. */
export function onPresenterKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
  const digit = /^Digit([1-9])$/.exec(event.code)?.[1];
  if (isIn(event, TEXT_FIELDS)) return;
  if (event.key === 'b' || event.key === '.') set({ blank: !get().blank });
  else if (event.key === 's') set({ spotlight: !get().spotlight });
  else if (event.shiftKey && digit) beginScene(SCENE_IDS[Number(digit) - 1]!);
  else if (event.key === 'Escape' && (get().blank || get().spotlight)) set({ blank: false, spotlight: false });
  else return;
  event.preventDefault();
  event.stopPropagation();
}
