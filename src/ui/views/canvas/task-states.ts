/**
 * Decides how the map shows a task: the look of its state, how long an ended one stays visible, and the text under it where desired and
 * current state differ. The states are SwarmKit's, and they only move forward.
 */

import { t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import type { MachineView, NodeView, Snapshot, TaskStateName, TaskView } from '../../../protocol/snapshot.ts';
import { isAbandoned, nameOf } from '../../../protocol/task-slot.ts';
import { isUnreachable, liveContainer, stopCause } from '../../state/actual-state.ts';
import { taskWithId } from '../../state/rows.ts';
import { shortMachineName } from '../overview/map/node-info.ts';

/** How long a dead task stays visible, in virtual time. */
export const GHOST_MICROS: Micros = 8_000_000;

export type EndGlyph = 'cross' | 'barred' | 'tick' | 'stopped' | 'question';

/** A task as a previewed command would leave it. */
export interface PreviewedTask extends TaskView {
  preview: 'goes' | 'comes';
}

function previewOf(task: TaskView): PreviewedTask['preview'] | null {
  return 'preview' in task ? (task as PreviewedTask).preview : null;
}

export interface TaskLook {
  /**
   * planned: hollow and dashed. working: hollow with a solid edge and a progress bar. running: filled.
   * lost: dotted with a cross; the swarm has given it up. expected: hollow and finely dashed; it does not exist yet.
   * dark: dotted; the swarm still counts it, but its container does not run or, with a question mark, is unconfirmed.
   * ended: hollow with an icon.
   */
  kind: 'planned' | 'working' | 'running' | 'lost' | 'dark' | 'ended' | 'expected';
  glyph: EndGlyph | null;
  /** Share of the bar at the foot, 0 to 1 (working only). */
  progress: number;
  /** Its container still runs on a disconnected node, although the swarm has given up the task. */
  stillRuns: boolean;
  /** The desired state differs from the current one by more than normal progress. */
  flagged: boolean;
  /** Wordings of the text under the square, longest first. The first that fits is drawn. */
  words: string[];
}

const rank: Record<TaskStateName, number> = {
  new: 0,
  allocated: 1,
  pending: 2,
  assigned: 3,
  accepted: 4,
  preparing: 5,
  ready: 6,
  starting: 7,
  running: 8,
  complete: 9,
  shutdown: 10,
  failed: 11,
  rejected: 12,
  remove: 13,
  orphaned: 14,
};

const progressOf: Partial<Record<TaskStateName, number>> = {
  accepted: 0.2,
  preparing: 0.4,
  ready: 0.72,
  starting: 0.88,
};

const glyphOf: Partial<Record<TaskStateName, EndGlyph>> = {
  complete: 'tick',
  shutdown: 'stopped',
  failed: 'cross',
  rejected: 'barred',
  remove: 'stopped',
  orphaned: 'question',
};

/** Returns true for a terminal state. */
export function hasEnded(state: TaskStateName): boolean {
  return rank[state] >= rank.complete;
}

/** Returns true if the task's desired state is an ended one. */
export function isWantedDown(task: TaskView): boolean {
  return rank[task.desiredState] > rank.complete || (task.desiredState === 'complete' && hasEnded(task.state));
}

/** Returns true if the task ended by itself and the restart policy allows no replacement. */
function isLeft({ state, desiredState }: TaskView): boolean {
  return desiredState === 'shutdown' && (state === 'complete' || state === 'failed' || state === 'rejected');
}

/**
 * Returns when the task disappears, or null if it stays. An ended task that was replaced or shut down stays for eight
 * seconds; one without a successor remains as the current state of its slot.
 */
export function ghostUntil(task: TaskView): Micros | null {
  if (!hasEnded(task.state)) return null;
  if (task.successor === null && (!isWantedDown(task) || isLeft(task))) return null;
  return task.since + GHOST_MICROS;
}

/** Returns true if the task is visible at `now`. */
export function isVisible(task: TaskView, now: Micros): boolean {
  if (task.nodeId !== null && isAbandoned(task)) return false;
  const until = ghostUntil(task);
  return until === null || now < until;
}

/** Returns the host of the task's replacement. */
export function replacementHost(snapshot: Snapshot, task: TaskView): string | null {
  return taskWithId(snapshot, task.successor)?.machine ?? null;
}

/** Returns how a task is drawn. `node` is the one that it was assigned to, and `successorMachine` is the host of its replacement. */
export function taskLook(
  task: TaskView,
  machine: MachineView | undefined,
  node: NodeView | undefined,
  successorMachine: string | null,
): TaskLook {
  const state = task.state;
  const look: TaskLook = { kind: 'planned', glyph: null, progress: 0, stillRuns: false, flagged: false, words: [] };
  const preview = previewOf(task);
  if (preview === 'comes') return { ...look, kind: 'expected', words: [t`would start`] };
  if (preview === 'goes') return { ...look, kind: 'lost', glyph: 'cross', stillRuns: true, words: [t`would stop`] };
  const goesTo = successorMachine === null ? [] : arrowWords(successorMachine);
  if (hasEnded(state)) {
    return {
      ...look,
      kind: 'ended',
      glyph: glyphOf[state] ?? null,
      words: goesTo.length > 0 ? goesTo : endWords(state),
    };
  }
  const container = liveContainer(task, machine);
  const runs = container?.state === 'running';
  const lost = node?.state === 'down' && rank[state] >= rank.assigned;
  if (lost) {
    return { ...look, kind: 'lost', glyph: 'cross', stillRuns: runs, words: goesTo };
  }
  const wantedDown = isWantedDown(task);
  const wish = wantedDown ? differenceWords(task) : [];
  if (rank[state] >= rank.accepted) {
    if (stopCause(task, machine)) return { ...look, kind: 'dark', flagged: wantedDown, words: wish };
    if (isUnreachable(machine, node))
      return { ...look, kind: 'dark', glyph: 'question', flagged: wantedDown, words: wish };
  }
  if (container && !runs) return { ...look, kind: 'dark', stillRuns: true, flagged: wantedDown, words: ['paused'] };
  if (state === 'running' || (runs && container.health !== 'starting'))
    return { ...look, kind: 'running', flagged: wantedDown, words: wish };
  if (rank[state] < rank.accepted) {
    const words = state === 'assigned' ? [state] : [];
    return { ...look, flagged: wantedDown, words: wantedDown ? wish : words };
  }
  return {
    ...look,
    kind: 'working',
    progress: progressOf[state] ?? 0,
    flagged: wantedDown,
    words: wantedDown ? wish : [state, state.slice(0, 4)],
  };
}

/** A failure gets a text; an intended end gets only its icon. */
function endWords(state: TaskStateName): string[] {
  return state === 'failed' || state === 'rejected' ? [state] : [];
}

function arrowWords(machine: string): string[] {
  const short = shortMachineName(machine);
  return short === machine ? [`→ ${machine}`, '→'] : [`→ ${machine}`, `→ ${short}`];
}

/** Describes how the desired state differs from the current one. */
function differenceWords(task: TaskView): string[] {
  return [`${task.state} → ${task.desiredState}`, `→ ${task.desiredState}`, '→ ■'];
}

function darkReason({ glyph, stillRuns }: TaskLook, { containerId }: TaskView): string {
  if (glyph === 'question') return t`unconfirmed, because its node is unreachable`;
  if (!containerId && !stillRuns) return t`its node cannot start it`;
  return stillRuns ? t`its container is paused` : t`its container is gone, but the managers do not know yet`;
}

/** One task as a sentence for the outline. */
export function taskSentence(task: TaskView, look: TaskLook, successorMachine: string | null): string {
  const { state, desiredState, err, id } = task;
  const name = nameOf(task) || id.slice(0, 12);
  if (previewOf(task)) return `${name}, ${look.words[0]}`;
  const parts = [name, look.kind === 'lost' ? t`node is Down, last reported as ${state}` : state];
  if (look.kind === 'dark') parts.push(darkReason(look, task));
  else if (look.stillRuns) parts.push(t`its container is still running`);
  if (isWantedDown(task) && !hasEnded(state)) parts.push(t`desired state: ${desiredState}`);
  if (err) parts.push(err);
  if (successorMachine !== null) parts.push(t`replacement on ${successorMachine}`);
  return parts.join(', ');
}
