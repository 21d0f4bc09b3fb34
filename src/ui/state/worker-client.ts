/**
 * The page's side of the worker protocol: it makes calls, sends one-way messages, and stores what the worker pushes. It
 * confirms each snapshot once it is drawn, and only then gets the next, so a slow page never has a backlog.
 * `onSession`, `onFaultCaused`, `onTerminalOutput` and `onCommandRun` return a function that unsubscribes.
 */

import type { ObjectRef, TraceEvent } from '../../protocol/events.ts';
import type { Fault, FaultResult } from '../../protocol/faults.ts';
import { type FirstWorld, unpackEvents } from '../../protocol/first-world.ts';
import type { Start } from '../../protocol/start.ts';
import type {
  ComparisonMessage,
  OpeningClients,
  PageCall,
  PageCallResult,
  PageMessage,
  WorkerMessage,
} from '../../protocol/worker-messages.ts';
import { type TimeRequest, useCluster } from './cluster-store.ts';
import { takeCommandEnds } from './command-ends.ts';
import { EVENT_CAP } from './event-log.ts';
import { noteTestProgress } from './failure-test.ts';
import { provideClusterFor } from './first-cluster.ts';
import { setOpeningProgress, setWaitingForCode } from './opening.ts';
import { clearRequests, replaceRequests } from './request-history.ts';
import { isHeldForSetup } from './setup-hold.ts';
import { snapshotPace } from './snapshot-pace.ts';
import { expectGap } from './virtual-now.ts';

/** The part of a worker that the client uses. The server connection and test fakes implement it too. */
export interface WorkerConnection {
  postMessage(message: PageMessage): void;
  onmessage: ((event: { data: WorkerMessage }) => void) | null;
}

interface Pending {
  kind: PageCall['call'];
  /** The cluster that was shown when the call was made. */
  sessionNumber: number;
  resolve(result: PageCallResult): void;
  reject(error: Error): void;
}

let connection: WorkerConnection | null = null;
/** The messages that were sent before the page connected. */
let unsent: PageMessage[] = [];
let lastCall = 0;
const pending = new Map<number, Pending>();
const terminalListeners = new Set<(host: string, data: string) => void>();
const handlers = new Map<WorkerMessage['type'], (message: WorkerMessage) => void>();

/** Sets the one handler for a type of message that `receive` does not handle itself. */
export function onMessage<Type extends WorkerMessage['type']>(
  type: Type,
  handler: (message: Extract<WorkerMessage, { type: Type }>) => void,
): void {
  handlers.set(type, handler as (message: WorkerMessage) => void);
}

/** Returns false for a served or watched cluster, which cannot be compared and gets no default clients. */
export function hasOwnWorker(): boolean {
  return connection instanceof Worker;
}

/** The worker that runs the cluster; null for a served or watched one. */
export function ownWorker(): Worker | null {
  return connection instanceof Worker ? connection : null;
}

/** Hands the worker a port on which to serve the right side of a comparison, or a `watched` run of What if. */
export function openComparisonPort(port: MessagePort, watched?: number): void {
  if (!(connection instanceof Worker)) throw new Error('a served cluster stands alone');
  const message: ComparisonMessage = { type: 'beside', watched };
  connection.postMessage(message, [port]);
}

const sessionListeners = new Set<(result: PageCallResult<'open'>) => void>();

export function onSession(listener: (result: PageCallResult<'open'>) => void): () => void {
  sessionListeners.add(listener);
  return () => sessionListeners.delete(listener);
}

/** The recorded cluster that is on screen while the worker is still creating it. */
let prerecorded: FirstWorld['world'] | null = null;

/** Shows the snapshot that was recorded at build time. Its clock starts once the worker has the same cluster. */
export function showFirstSnapshot({ world, events }: FirstWorld): void {
  prerecorded = world;
  useCluster.getState().showRecorded(world.snapshot, world.time, world.start, unpackEvents(events));
}

/** Returns true if the worker's snapshot equals the recorded one, so that only the clock has to start. */
function matchesPrerecorded({ snapshot }: FirstWorld['world']): boolean {
  const isSame = prerecorded !== null && JSON.stringify(prerecorded.snapshot) === JSON.stringify(snapshot);
  prerecorded = null;
  return isSame;
}

/** Connects the page and processes the messages that arrived early. Called once, before the first render. */
export function connectWorker(to: WorkerConnection, early: readonly WorkerMessage[] = []): void {
  connection = to;
  connection.onmessage = (event) => receive(event.data);
  for (const message of early) receive(message);
  for (const message of unsent) connection.postMessage(message);
  unsent = [];
}

/** Sends a message that has no reply. */
export function send(message: PageMessage): void {
  if (connection) connection.postMessage(message);
  else unsent.push(message);
}

/** Makes a call and resolves to its result. Rejects if the worker reports a failure. */
export function call<Kind extends PageCall['call']>(request: PageCall<Kind>): Promise<PageCallResult<Kind>> {
  return new Promise((resolve, reject) => {
    const sent = provideClusterFor(request as PageCall);
    lastCall += 1;
    const { sessionNumber } = useCluster.getState();
    pending.set(lastCall, {
      kind: request.call,
      sessionNumber,
      resolve: (result) => resolve(result as PageCallResult<Kind>),
      reject,
    });
    send({ type: 'call', id: lastCall, call: sent });
  });
}

/** Returns true from the request for another cluster until it has arrived or failed. */
export const isLoadingCluster = (): boolean =>
  [...pending.values()].some(({ kind }) => kind === 'load' || kind === 'open');

/** Returns true while a command runs outside the terminals, for a script or a lesson's setup. */
export const isRunningScript = (): boolean => [...pending.values()].some(({ kind }) => kind === 'run');

/** Returns true while saved work is about to replace the cluster that is shown. */
export const isReplacingCluster = (): boolean =>
  [...pending.values()].some(
    ({ kind, sessionNumber }) => kind === 'open' && sessionNumber === useCluster.getState().sessionNumber,
  );

/** Loads a cluster, and resolves once its first snapshot is stored. `clients` sends traffic to its published ports. */
export async function loadScenario(
  start: Start | string,
  { clients = false, paused = false }: { clients?: OpeningClients; paused?: boolean } = {},
): Promise<void> {
  await call({ call: 'load', start, paused, clients: hasOwnWorker() && clients });
}

/** Injects a fault, or ends one. With `continues`, one Undo takes it back together with the action before it. */
export async function causeFault(fault: Fault, { continues = false } = {}): Promise<FaultResult> {
  const { result } = await call({ call: 'fault', fault, continues });
  if (result.ok) for (const listener of faultListeners) listener(fault);
  return result;
}

const faultListeners = new Set<(fault: Fault) => void>();

export function onFaultCaused(listener: (fault: Fault) => void): () => void {
  faultListeners.add(listener);
  return () => faultListeners.delete(listener);
}

/** Asks the worker to pause, play or change the pace. Play is ignored during a lesson's setup. */
export function requestPlayback(wanted: TimeRequest): void {
  const request = wanted.playing && isHeldForSetup() ? { ...wanted, playing: false } : wanted;
  useCluster.getState().requestTime(request);
  send({ type: 'time', ...request, timeRequest: useCluster.getState().timeRequests });
}

/** Fetches events from the worker's longer log, optionally only those about one object. */
export async function fetchEvents(query: {
  from?: number;
  limit?: number;
  object?: ObjectRef;
}): Promise<readonly TraceEvent[]> {
  const { events } = await call({ call: 'events', ...query });
  return useCluster.getState().withheld ? [] : events;
}

/** Shows the true snapshot again, and the most recent of the events that were withheld. */
export async function revealWithheld(): Promise<void> {
  const { withheld, sessionNumber } = useCluster.getState();
  if (!withheld) return;
  // The worker may be ahead of the snapshot, so half of the limit is left for newer events.
  const from = Math.max(0, withheld.truth.eventCount - EVENT_CAP / 2);
  const { events } = await call({ call: 'events', from, limit: EVENT_CAP });
  if (useCluster.getState().sessionNumber === sessionNumber) useCluster.getState().reveal(events);
}

export function onTerminalOutput(listener: (host: string, data: string) => void): () => void {
  terminalListeners.add(listener);
  return () => terminalListeners.delete(listener);
}

/** `endpoint` is the shell's `DOCKER_HOST`, and `serial` the number of the command's action. */
type CommandListener = (host: string, command: string, endpoint?: string, serial?: number) => void;

const commandListeners = new Set<CommandListener>();

export function onCommandRun(listener: CommandListener): () => void {
  commandListeners.add(listener);
  return () => commandListeners.delete(listener);
}

function receive(message: WorkerMessage): void {
  const store = useCluster.getState();
  switch (message.type) {
    case 'result':
      if (message.result.call === 'open') for (const listener of [...sessionListeners]) listener(message.result);
      takePending(message.id)?.resolve(message.result);
      return;
    case 'failed':
      // The first cluster is requested by `boot.ts`, so no pending call waits for it.
      if (message.id === 0) store.crashed(message.message, '');
      takePending(message.id)?.reject(new Error(message.message));
      return;
    case 'world':
      clearRequests();
      if (matchesPrerecorded(message)) return store.beginTime(message.time, message.entry);
      store.loadSession(message.snapshot, message.time, message.start, {
        entry: message.entry ?? null,
        isOpened: message.isOpened ?? false,
      });
      void fetchEventsSince(message.snapshot.eventCount - INITIAL_EVENT_LIMIT);
      return;
    case 'delta':
      store.applyDelta(message.delta, message.events, message.time, message.timeRequest, message.undo);
      confirmDrawn(message.sequence);
      return;
    case 'branches':
      store.showBranch(message.branches, message.current, message.keep, message.events);
      if (message.isQuiet) store.quietBranch();
      return;
    case 'terminal-waits':
      return store.setTerminalWaits(message.waits);
    case 'past-actions':
      return store.setPastActions(message.actions);
    case 'beats':
      return store.replaceBeats(message.keep, message.beats);
    case 'outages':
      return store.setOutages(message.outages);
    case 'requests':
      return replaceRequests(message.keep, message);
    case 'stopped':
      store.stoppedAt(message.condition, message.event);
      return;
    case 'terminal-output': {
      const output = takeCommandEnds(message.host, message.data);
      for (const listener of terminalListeners) listener(message.host, output);
      return;
    }
    case 'entry':
      return store.setEntry(message.id);
    case 'ran': {
      const { serial, runningSince = store.actions.runningSince } = message;
      if (serial !== undefined) store.noteRan(serial, runningSince);
      for (const listener of commandListeners) listener(message.host, message.command, message.endpoint, serial);
      return;
    }
    case 'waiting-for-code':
      return setWaitingForCode(message.isWaiting);
    case 'opening':
      return setOpeningProgress(message.world);
    case 'failure-test-progress':
      return noteTestProgress(message.progress);
    case 'terminal-line':
    case 'preview':
      // A preview is computed from the true state.
      if (!store.withheld) handlers.get(message.type)?.(message);
      return;
    case 'crashed':
      store.crashed(message.message, message.session);
      // A crashed simulation answers no more calls.
      for (const waiting of pending.values()) waiting.reject(new Error(message.message));
      pending.clear();
      return;
    default:
      handlers.get(message.type)?.(message);
  }
}

/** How many earlier events are fetched when a cluster opens. */
const INITIAL_EVENT_LIMIT = 4000;

/** Adds earlier events to the page's log, as far back as it has room. */
export async function fetchEventsSince(first: number): Promise<void> {
  const { sessionNumber, snapshot } = useCluster.getState();
  const from = Math.max(0, first, (snapshot?.eventCount ?? 0) - EVENT_CAP / 2);
  const { events } = await call({ call: 'events', from, limit: EVENT_CAP, isWhole: true });
  useCluster.getState().addOlderEvents(sessionNumber, events);
}

function takePending(id: number): Pending | undefined {
  const waiting = pending.get(id);
  pending.delete(id);
  return waiting;
}

/** The minimum interval between snapshots. `virtualNow()` keeps things moving in between. */
const SNAPSHOT_INTERVAL_MS = 30;
let lastConfirmed = 0;
let drawnSequence = 0;
let confirming = false;
/** A hidden page gets no animation frames, but still needs an occasional snapshot. */
const HIDDEN_PAGE_MS = 250;
/** A page can also be hidden while it waits for a frame. */
const LATE_FRAME_MS = 1000;

function sendDrawn(): void {
  const pace = snapshotPace();
  expectGap((pace?.clockMs ?? 0) * 1000);
  send({ type: 'drawn', sequence: drawnSequence, ...(pace && { pace }) });
  if (document.hidden) document.addEventListener('visibilitychange', sendDrawn, { once: true });
}

/** Tells the worker that a snapshot is drawn: after the next frame, and at most once per `SNAPSHOT_INTERVAL_MS`. */
function confirmDrawn(sequence: number): void {
  drawnSequence = sequence;
  // A paused view of the past confirms at once, because the user may be dragging the playhead.
  const { playing, newest } = useCluster.getState().time;
  if (!playing && newest !== null) return sendDrawn();
  if (confirming) return;
  confirming = true;
  const confirm = () => {
    const wait = lastConfirmed + SNAPSHOT_INTERVAL_MS - performance.now();
    if (wait > 4 && !document.hidden) {
      setTimeout(confirm, wait);
      return;
    }
    confirming = false;
    lastConfirmed = performance.now();
    sendDrawn();
  };
  if (document.hidden) return void setTimeout(confirm, HIDDEN_PAGE_MS);
  const frame = requestAnimationFrame(() => {
    clearTimeout(timer);
    confirm();
  });
  const timer = setTimeout(() => {
    cancelAnimationFrame(frame);
    confirm();
  }, LATE_FRAME_MS);
}
