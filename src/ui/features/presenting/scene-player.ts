/**
 * Plays the steps of a scene (a scripted demo). Commands and faults happen at the same virtual times whether a step is
 * watched or skipped. A cluster that anything else has touched is rebuilt, so that the scene's answers stay true.
 */
import { t } from '@lingui/core/macro';
import { resolveFault } from '../../../course/format/fault-text.ts';
import { type Move, parseMove, resolveHostPlaceholders } from '../../../course/format/move.ts';
import { type Recording, stretchOf } from '../../../course/format/recording.ts';
import { type Scene, sceneMoves } from '../../../course/talks/scene.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { shownTerminal } from '../../actions/effects.ts';
import { faultCommand } from '../../actions/fault-command.ts';
import { setClientRate } from '../../actions/quick-actions.ts';
import { openSession } from '../../actions/share-link.ts';
import { latestSnapshot, performSilently, withJoinTokens } from '../../player/play/lesson-moves.ts';
import { hasLeftRecording, openRecording, playLines, reachLine } from '../../player/play/recording-player.ts';
import { now, type TimeSignals, watchUntil } from '../../player/play/scripted-time.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { setTerminalHost } from '../../state/dock.ts';
import { ensureSession, printNote, typeCommand } from '../../state/terminal-sessions.ts';
import { call, causeFault, onCommandRun, onFaultCaused, send } from '../../state/worker-client.ts';

/** The signals and callbacks of one run of the player. */
export interface Playback extends TimeSignals {
  /** Called before each step's first action, with the time. */
  onStep(at: Micros): void;
  /** Called when a command has been printed in the terminal of `host`. */
  onCommand(host: string): void;
}

/** The state of the cluster after the last step. Null while a step plays, and after one that was abandoned. */
let lastReached: { scene: Scene; steps: number; state: string } | null = null;

const sceneFaults = new WeakSet<Fault>();
/** The scene's commands that have yet to start. The speaker may type one of them again later. */
const pendingSceneCommands: string[] = [];

function consumeSceneCommand(command: string): boolean {
  const index = pendingSceneCommands.indexOf(command);
  if (index >= 0) pendingSceneCommands.splice(index, 1);
  return index >= 0;
}

/** Listens for commands and faults that are not a scene's. Returns a function that unsubscribes. */
export function onOtherAction(listener: (fault?: Fault) => void): () => void {
  const unsubscribers = [
    onCommandRun((_host, command) => consumeSceneCommand(command) || listener()),
    onFaultCaused((fault) => sceneFaults.has(fault) || listener(fault)),
  ];
  return () => {
    for (const stop of unsubscribers) stop();
  };
}

/** Returns a text that changes whenever the cluster is replaced, its time moves, or something happens in it. */
async function clusterFingerprint(): Promise<string> {
  const { now, eventCount } = await call({ call: 'moment' });
  return `${useCluster.getState().sessionNumber} ${now} ${eventCount} ${hasLeftRecording()}`;
}

/** Leaves the cluster paused, with the scene's first `steps` steps played. */
export async function reachStep(scene: Scene, steps: number, playback: Playback): Promise<void> {
  if (lastReached?.scene === scene && lastReached.steps === steps && lastReached.state === (await clusterFingerprint()))
    return;
  lastReached = null;
  pendingSceneCommands.length = 0;
  hasExplainedDockerMachine = false;
  // A scene starts its clients in its setup, whereas a lesson that is presented has those of its scenario.
  const clients = scene.awaitsCommands ?? false;
  if (scene.moment === undefined) await call({ call: 'load', start: scene.start, paused: true, clients });
  else if (!(await openSession({ link: scene.moment }))) throw new Error(t`The saved cluster could not be opened.`);
  send({ type: 'time', playing: false });
  if (scene.recording) {
    await openRecording(scene.recording);
    if (steps === 0) return reachChapter(scene, scene.recording, 0, playback);
    // The last chapter is played, so that its commands are projected.
    return playChapter(scene, scene.recording, steps - 1, { ...playback, skip: AbortSignal.abort() });
  }
  for (const text of scene.setup ?? []) {
    if (playback.abandon.aborted) return;
    const move = parseMove(text);
    const hasPlaceholder = text.includes('{{');
    await performSilently(hasPlaceholder ? resolveHostPlaceholders(move, await latestSnapshot()) : move);
  }
  lastReached = { scene, steps: 0, state: await clusterFingerprint() };
  for (let index = 0; index < steps && !playback.abandon.aborted; index++)
    await playStep(scene, index, { ...playback, skip: AbortSignal.abort() });
}

async function reachChapter(scene: Scene, recording: Recording, step: number, { abandon }: Playback): Promise<void> {
  if (abandon.aborted || !(await reachLine(stretchOf(recording, step).first, false)) || abandon.aborted) return;
  lastReached = { scene, steps: step, state: await clusterFingerprint() };
}

async function playChapter(scene: Scene, recording: Recording, step: number, playback: Playback): Promise<void> {
  const { first, end } = stretchOf(recording, step);
  await reachLine(first, first < end);
  playback.onStep(await now());
  const announce = async (move: Move): Promise<void> => {
    const snapshot = await latestSnapshot();
    if (move.kind === 'command') setTerminalHost(move.host);
    const host = move.kind === 'fault' ? printFault(resolveFault(move.fault, snapshot), snapshot) : null;
    if (move.kind === 'command' || host) playback.onCommand(move.kind === 'command' ? move.host : host!);
  };
  if (await playLines(recording, first, end, playback, announce))
    await reachChapter(scene, recording, step + 1, playback);
}

/** Plays a step, which must have been reached. Throws if the cluster refuses one of its faults. */
export async function playStep(scene: Scene, index: number, playback: Playback): Promise<void> {
  lastReached = null;
  if (scene.recording) return playChapter(scene, scene.recording, index, playback);
  const start = await latestSnapshot();
  playback.onStep(start.now);
  for (const move of sceneMoves(scene.steps[index]!)) {
    if (playback.abandon.aborted) return;
    const resolved = resolveHostPlaceholders(move, start);
    await perform(resolved, playback);
    if (scene.awaitsCommands && resolved.kind === 'command') await finishCommand(resolved.host, playback);
  }
  if (!playback.abandon.aborted) lastReached = { scene, steps: index + 1, state: await clusterFingerprint() };
}

async function perform(move: Move, playback: Playback): Promise<void> {
  if (move.kind === 'wait') return waitFor(move.seconds, playback);
  if (move.kind === 'clients') return setClientRate(move.perSecond, move.visitors);
  if (move.kind === 'request') return void (await performSilently(move));
  if (move.kind === 'fault') {
    const snapshot = await latestSnapshot();
    const fault = resolveFault(move.fault, snapshot);
    const host = printFault(fault, snapshot);
    sceneFaults.add(fault);
    const result = await causeFault(fault);
    if (!result.ok) throw new Error(`${move.words}: ${result.error.message}`);
    if (host) playback.onCommand(host);
    return;
  }
  const command = await withJoinTokens(move.command);
  pendingSceneCommands.push(command);
  setTerminalHost(move.host);
  typeCommand(move.host, command);
  // The command starts before the next action, and before any time passes.
  await call({ call: 'advance', seconds: 0 });
  playback.onCommand(move.host);
}

/** A scene can be shown alone, so each explains its first `docker-machine`. */
let hasExplainedDockerMachine = false;

/** Prints a fault's command in a terminal that survives it. Returns the host, or null if there is no command. */
function printFault(fault: Fault, snapshot: Snapshot): string | null {
  const poweredOffHost = fault.kind === 'power-off' ? fault.machine : null;
  const survivors = snapshot.machines.filter(({ name, power }) => power && name !== poweredOffHost);
  const shown = shownTerminal();
  const host = (survivors.find(({ name }) => name === shown) ?? survivors[0])?.name ?? shown;
  const command = faultCommand(fault, snapshot, host);
  if (!command) return null;
  setTerminalHost(host);
  ensureSession(host);
  send({ type: 'terminal-note', host, text: command, isCommand: true });
  if (command.startsWith('docker-machine') && !hasExplainedDockerMachine) {
    hasExplainedDockerMachine = true;
    printNote(host, t`docker-machine is not part of Swarm. It powers machines on and off, and logs in to them.`);
  }
  return host;
}

const COMMAND_SECONDS = { poll: 0.5, limit: 120 } as const;

/** Lets time pass until the host's command has ended. Ctrl+C is not recorded, so one that goes on is interrupted. */
async function finishCommand(host: string, playback: Playback): Promise<void> {
  for (let waited = 0; !playback.abandon.aborted; waited += COMMAND_SECONDS.poll) {
    if ((await call({ call: 'running-command', host })).command === null) return;
    if (waited >= COMMAND_SECONDS.limit) return send({ type: 'terminal-interrupt', host });
    await waitFor(COMMAND_SECONDS.poll, playback);
  }
}

async function waitFor(seconds: number, playback: Playback): Promise<void> {
  await watchUntil((await now()) + Math.round(seconds * 1e6), playback);
}
