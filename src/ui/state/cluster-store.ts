/**
 * The page's main store: the latest snapshot of the cluster, its events, the state of virtual time, and the view,
 * selection and theme. Facts about the cluster come only from the worker (`worker-client.ts`).
 * A session is one loaded cluster with its history, which forks into branches when the user acts in the past. A served
 * cluster runs on a server, and a watched one is a real swarm. An incident is a troubleshooting exercise.
 */

import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import { applyDelta } from '../../protocol/apply-delta.ts';
import { type Beat, NO_BEATS } from '../../protocol/beat.ts';
import type { EventId, Micros, ObjectRef, TraceEvent } from '../../protocol/events.ts';
import { NO_OUTAGES, type OutageSpan } from '../../protocol/outage-span.ts';
import type { Snapshot, SnapshotDelta } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { TerminalWaits } from '../../protocol/terminal-time.ts';
import { NOTHING_TO_UNDO, type PastAction, type UndoState } from '../../protocol/undo.ts';
import type { BranchView, TimeState } from '../../protocol/worker-messages.ts';
import type { Theme } from '../look/palette.ts';
import { appendEvents, createEventLog, type EventLog, eventsUpTo, prependEvents, replaceEvents } from './event-log.ts';
import { noteTime, resetVirtualNow, timeAtStart } from './virtual-now.ts';

export type ViewId = 'cluster' | 'application' | 'raft' | 'network' | 'orchestration';

/** An internal error that stopped the simulation, with the session that reproduces it. */
export interface Crash {
  message: string;
  session: string;
  seed: number;
  at: Micros;
}

/** A requested change to the playback. */
export type TimeRequest = Partial<Pick<TimeState, 'playing' | 'speed' | 'autoSlow' | 'pace'>>;

/** An open context menu: its object and its position on the page. */
export interface OpenMenu {
  ref: ObjectRef;
  x: number;
  y: number;
  /** The menu has only the actions for the host's network cable. */
  isOfCable?: true;
}

export type SnapshotMask = (truth: Snapshot) => Snapshot;

interface ClusterData {
  /** Always complete; null until the first snapshot arrives. Rows are immutable. */
  snapshot: Snapshot | null;
  /** The scenario from which the cluster was created. */
  start: Start | null;
  /** The id of the cluster's autosave entry. Null for a recorded, served or watched one. */
  entry: string | null;
  /** True if the cluster was restored from an autosave, a link or a file. */
  isOpened: boolean;
  /** The state of Undo and Redo. */
  actions: UndoState;
  /** The snapshot was recorded at build time; the engine is still loading. */
  isRecorded: boolean;
  time: TimeState;
  /** True while a video export advances the paused time frame by frame. */
  isStepped: boolean;
  /** Playback changes that the worker has not confirmed. Controls show them at once, so a new press builds on them. */
  requestedTime: TimeRequest;
  /** Counts the playback requests, which gives each its number. */
  timeRequests: number;
  /** Edited in place; `eventsVersion` changes with it. */
  events: EventLog;
  eventsVersion: number;
  /** Set while an incident hides its cause. `snapshot` is then `mask(truth)`, and `events` stays empty. */
  withheld: { truth: Snapshot; mask: SnapshotMask } | null;
  /** The session's branches. An action at an earlier moment adds one. */
  branches: readonly BranchView[];
  branch: number;
  /** The branches that show no way back to their parent. */
  quietBranches: readonly number[];
  terminalWaits: TerminalWaits;
  /** The outages of the whole branch. They reveal an incident's fault, so read them through `outagesShown`. */
  outages: readonly OutageSpan[];
  /** The branch's beats (intervals with one caption each). Read them through `beatsShown`. */
  beats: readonly Beat[];
  /** The user's actions on the whole branch. Read them through `useActionEntries`. */
  pastActions: readonly PastAction[];
  /** The breakpoints, and the one that has paused time. */
  stops: readonly string[];
  stopped: { condition: string; event: TraceEvent } | null;
  /** Counts the loaded sessions, so that per-host state can be reset when it changes. */
  sessionNumber: number;
  crash: Crash | null;

  view: ViewId;
  selection: ObjectRef | null;
  /** The inspector is open. Selecting opens it, except by a context menu, because the view would move under that. */
  isInspecting: boolean;
  /** The multiple selection, which includes `selection`. It is empty while at most one object is selected. */
  picked: readonly ObjectRef[];
  hover: ObjectRef | null;
  theme: Theme;
  menu: OpenMenu | null;
}

/** The state that a new session resets. */
const SESSION_DEFAULTS = {
  entry: null,
  isOpened: false,
  actions: NOTHING_TO_UNDO,
  isRecorded: false,
  requestedTime: {},
  withheld: null,
  branches: [],
  branch: 1,
  quietBranches: [],
  terminalWaits: {},
  outages: NO_OUTAGES,
  beats: NO_BEATS,
  pastActions: [],
  stopped: null,
  crash: null,
  selection: null,
  isInspecting: false,
  picked: [],
  hover: null,
  menu: null,
} satisfies Partial<ClusterState>;

const actions = {
  loadSession(
    snapshot: Snapshot,
    time: TimeState,
    start: Start,
    saved?: Pick<ClusterData, 'entry' | 'isOpened'>,
  ): void {
    resetVirtualNow(time);
    set((state) => ({
      ...SESSION_DEFAULTS,
      ...saved,
      snapshot,
      time,
      start,
      events: createEventLog(),
      eventsVersion: state.eventsVersion + 1,
      sessionNumber: state.sessionNumber + 1,
    }));
  },
  /** Shows a recorded snapshot, with time standing still. */
  showRecorded(snapshot: Snapshot, time: TimeState, start: Start, events: readonly TraceEvent[]): void {
    get().loadSession(snapshot, time, start);
    get().addOlderEvents(get().sessionNumber, events);
    set({ isRecorded: true });
    resetVirtualNow({ ...time, playing: false });
  },
  /** Starts the clock of a recorded snapshot. */
  beginTime(time: TimeState, entry: string | null = null): void {
    resetVirtualNow(time);
    set({ time, entry, isRecorded: false });
  },
  /** `timeRequest` is the number of the latest playback request that the worker has handled. */
  applyDelta(
    delta: SnapshotDelta,
    events: TraceEvent[],
    time: TimeState,
    timeRequest?: number,
    undo?: UndoState,
  ): void {
    const { snapshot, events: log, withheld } = get();
    if (!snapshot) return;
    noteTime(time);
    if (!withheld) appendEvents(log, events);
    // The reason for slow motion or a skip would name the fault.
    const shownTime = withheld ? { ...time, slowed: null, skipping: null } : time;
    const truth = applyDelta(withheld?.truth ?? snapshot, delta);
    set((state) => ({
      actions: undo ?? state.actions,
      snapshot: withheld ? withheld.mask(truth) : truth,
      withheld: withheld && { ...withheld, truth },
      time: sameTimeState(state.time, shownTime) ? state.time : shownTime,
      stopped: state.stopped?.event.at === delta.now && !time.playing ? state.stopped : null,
      requestedTime: unconfirmedChanges(state.requestedTime, time, timeRequest === state.timeRequests),
      eventsVersion: events.length > 0 ? state.eventsVersion + 1 : state.eventsVersion,
    }));
  },
  /** Switches to another branch, whose own events follow the id `keep`. */
  showBranch(branches: readonly BranchView[], branch: number, keep: EventId, events: readonly TraceEvent[]): void {
    if (!get().withheld) replaceEvents(get().events, keep, events);
    set((state) => ({ branches, branch, eventsVersion: state.eventsVersion + 1 }));
  },
  quietBranch: (): void => set(({ quietBranches, branch }) => ({ quietBranches: [...quietBranches, branch] })),
  setEntry: (entry: string | null): void => set({ entry }),
  setTerminalWaits: (terminalWaits: TerminalWaits): void => set({ terminalWaits }),
  setPastActions: (pastActions: readonly PastAction[]): void => set({ pastActions }),
  setOutages: (outages: readonly OutageSpan[]): void => set({ outages }),
  /** Replaces the beats that follow the first `keep`. */
  replaceBeats: (keep: number, later: readonly Beat[]): void =>
    set(({ beats }) => ({ beats: [...beats.slice(0, keep), ...later] })),
  /** Records that a command has run, before the next snapshot reports it. */
  noteRan: (serial: number, runningSince: UndoState['runningSince']): void =>
    set((state) => ({ actions: { ...state.actions, serial, runningSince } })),
  /** Shows what was last known of a watched swarm that sends no more snapshots. */
  showStale: (snapshot: Snapshot): void => set({ snapshot }),
  setStepped: (isStepped: boolean): void => set({ isStepped }),
  setStops: (stops: readonly string[]): void => set({ stops }),
  stoppedAt: (condition: string, event: TraceEvent): void =>
    set({ stopped: { condition, event }, selection: `event:${event.id}`, isInspecting: true }),
  requestTime: (request: TimeRequest): void =>
    set((state) => ({ requestedTime: { ...state.requestedTime, ...request }, timeRequests: state.timeRequests + 1 })),
  /** Prepends events from before the page connected. */
  addOlderEvents(sessionNumber: number, older: readonly TraceEvent[]): void {
    const { events, sessionNumber: current, withheld } = get();
    if (sessionNumber !== current || withheld) return;
    prependEvents(events, older);
    set((state) => ({ eventsVersion: state.eventsVersion + 1 }));
  },
  /** Hides all events, and shows the snapshots through the mask. */
  withhold(mask: SnapshotMask): void {
    const { snapshot, withheld, events, eventsVersion } = get();
    const truth = withheld?.truth ?? snapshot;
    if (!truth) return;
    replaceEvents(events, 0, []);
    set({ withheld: { truth, mask }, snapshot: mask(truth), eventsVersion: eventsVersion + 1 });
  },
  /** Shows the true snapshot again, with these events. */
  reveal(revealed: readonly TraceEvent[]): void {
    const { withheld, events, eventsVersion } = get();
    if (!withheld) return;
    appendEvents(events, revealed);
    set({ withheld: null, snapshot: withheld.truth, eventsVersion: eventsVersion + 1 });
  },
  crashed(message: string, session: string): void {
    const { snapshot } = get();
    set({ crash: { message, session, seed: snapshot?.seed ?? 0, at: snapshot?.now ?? 0 } });
  },
  setView: (view: ViewId): void => set({ view }),
  select: (selection: ObjectRef | null): void => set({ selection, picked: [], isInspecting: selection !== null }),
  /** Adds an object to the selection, or removes it. */
  togglePick: (ref: ObjectRef): void => {
    const { selection, picked } = get();
    const single = selection === null ? [] : [selection];
    const before = picked.length > 0 ? picked : single;
    get().pick(before.includes(ref) ? before.filter((one) => one !== ref) : [...before, ref]);
  },
  pick: (refs: readonly ObjectRef[]): void =>
    set({ selection: refs.at(-1) ?? null, picked: refs.length > 1 ? refs : [], isInspecting: refs.length > 0 }),
  setHover: (hover: ObjectRef | null): void => {
    if (get().hover !== hover) set({ hover });
  },
  setTheme: (theme: Theme): void => set({ theme }),
  openMenu: (ref: ObjectRef, x: number, y: number): void =>
    set(({ picked }) => ({ menu: { ref, x, y }, selection: ref, picked: picked.includes(ref) ? picked : [] })),
  openCableMenu: (host: string, x: number, y: number): void =>
    set({ menu: { ref: `machine:${host}`, x, y, isOfCable: true }, picked: [] }),
  closeMenu: (): void => set({ menu: null }),
};

export type ClusterState = ClusterData & typeof actions;

export const useCluster = create<ClusterState>()(() => ({
  ...SESSION_DEFAULTS,
  snapshot: null,
  start: null,
  time: timeAtStart,
  isStepped: false,
  timeRequests: 0,
  events: createEventLog(),
  eventsVersion: 0,
  stops: [],
  sessionNumber: 0,
  view: 'cluster',
  theme: 'dark',
  ...actions,
}));
const { getState: get, setState: set } = useCluster;

/** Calls `listener` whenever another cluster replaces the current one. */
export function onNewSession(listener: (state: ClusterState) => void): void {
  useCluster.subscribe((state, before) => state.sessionNumber !== before.sessionNumber && listener(state));
}

/** Calls the listener when events arrive, or when another session or moment is shown. */
export function subscribeToEvents(listener: () => void): () => void {
  return useCluster.subscribe((state, before) => {
    const hasMovedInTime =
      isPast(state) !== isPast(before) || (isPast(state) && lastEvent(state) !== lastEvent(before));
    if (state.eventsVersion !== before.eventsVersion || state.sessionNumber !== before.sessionNumber || hasMovedInTime)
      listener();
  });
}

/** Returns true if an earlier moment is shown. */
export function isPast({ time }: Pick<ClusterState, 'time'>): boolean {
  return time.newest !== null;
}

/** Returns a key that changes with the cluster, the branch, Undo and Redo. Event ids are unique only within one key. */
export const historyKey = ({ sessionNumber, branch, actions }: ClusterState): string =>
  `${sessionNumber} ${branch} ${actions.jumps}`;

/** Returns true if Undo has taken back the action with this serial number. */
export const isUndone = ({ actions }: Pick<ClusterState, 'actions'>, serial: number): boolean =>
  actions.voided.some(([from, to]) => from <= serial && serial <= to);

/** Returns true while time plays, on the page or in the clip that is being exported. */
export const isMoving = ({ time, isStepped }: ClusterState): boolean => time.playing || isStepped;

export const outagesShown = ({ outages, withheld }: ClusterState): readonly OutageSpan[] =>
  withheld ? NO_OUTAGES : outages;

export const beatsShown = ({ beats, withheld }: ClusterState): readonly Beat[] => (withheld ? NO_BEATS : beats);

const lastEvent = ({ snapshot }: Pick<ClusterState, 'snapshot'>): EventId => snapshot?.eventCount ?? 0;

/** Returns the events in the page's log up to the moment shown. */
export function eventsShown(state: Pick<ClusterState, 'time' | 'snapshot' | 'events'>): readonly TraceEvent[] {
  const { list } = state.events;
  return isPast(state) ? eventsUpTo(list, lastEvent(state)) : list;
}

/** Returns the playback state with the unconfirmed requests applied, as the controls show it. */
export function requestedPlayback(state: Pick<ClusterState, 'time' | 'requestedTime'>): Required<TimeRequest> {
  const { playing, speed, autoSlow, pace } = state.time;
  return { playing, speed, autoSlow, pace, ...state.requestedTime };
}

/** Returns the requested changes that `time` does not reflect yet. A handled request may have been undone since. */
function unconfirmedChanges(request: TimeRequest, time: TimeState, isHandled: boolean): TimeRequest {
  const names = Object.keys(request) as (keyof TimeRequest)[];
  if (names.length === 0) return request;
  if (isHandled) return {};
  return Object.fromEntries(
    names.filter((name) => !shallow(request[name], time[name])).map((name) => [name, request[name]]),
  );
}

/** Returns true if only `now` differs. The running clock is read from `virtualNow()` instead. */
function sameTimeState(a: TimeState, b: TimeState): boolean {
  return shallow(a.pace, b.pace) && shallow({ ...a, pace: b.pace, now: b.playing ? b.now : a.now }, b);
}
