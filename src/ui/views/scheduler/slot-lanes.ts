/**
 * Arranges a service's tasks in lanes: one per slot, or one per node for a global service. Each task is a bar of the
 * states that it went through, built from the trace, or from the snapshot where the trace no longer reaches back.
 */

import { t } from '@lingui/core/macro';
import { shortImageName } from '../../../diagnosis/words/docker-terms.ts';
import { taskReasonText } from '../../../diagnosis/words/reasons.ts';
import type { Micros, TraceEvent } from '../../../protocol/events.ts';
import { imageChange } from '../../../protocol/image-change.ts';
import type { ServiceView, Snapshot, TaskStateName, TaskView } from '../../../protocol/snapshot.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { hasEnded } from '../shared/task-states.ts';

/** How a state is drawn: not on a node yet, being started by an agent, running, or with the desired state Shutdown. */
export type Phase = 'planned' | 'working' | 'running' | 'stopping';

/** A part of a bar. `to` is null while it continues. */
export interface Segment {
  phase: Phase;
  state: TaskStateName;
  from: Micros;
  to: Micros | null;
}

/** One task. */
export interface Bar {
  task: string;
  machine: string | null;
  /** No change of the service's image and no forced update lies between its spec and the current one. */
  isNew: boolean;
  segments: Segment[];
  /** How it ended. */
  end: { state: TaskStateName; at: Micros } | null;
  /** Why the orchestrator created it. */
  creationReason: string;
  /** It overlaps an earlier task in time, so it is drawn in the lower half of the row. */
  overlapsPrevious: boolean;
}

export interface Lane {
  /** Slot number or machine. */
  key: string;
  label: string;
  bars: Bar[];
  /** An update is in progress in this lane. */
  isChanging: boolean;
}

/** A change to the service, marked on the time axis. */
export interface AxisMark {
  at: Micros;
  text: string;
  event: number;
}

export interface SlotLanes {
  lanes: Lane[];
  marks: AxisMark[];
}

const PLANNED_STATES: readonly TaskStateName[] = ['new', 'allocated', 'pending', 'assigned'];
const WORKING_STATES: readonly TaskStateName[] = ['accepted', 'preparing', 'ready', 'starting'];

/** Collects the facts about one task while the events are replayed. */
interface History {
  task: string;
  slot: number;
  machine: string | null;
  creationReason: string;
  createdAt: Micros;
  changes: { state: TaskStateName; at: Micros }[];
  /** `changes` holds only the snapshot's latest state, because no event for the task has been seen yet. */
  isFromSnapshot: boolean;
  wantedDownAt: Micros | null;
  goneAt: Micros | null;
}

/**
 * Returns the first `maxSlots` slots that have a task on one of the nodes (null: on any), and how many there are in all.
 * Returns null if there are no more than that, as for a global service.
 */
export function firstSlots(
  tasks: readonly TaskView[],
  service: ServiceView,
  nodes: ReadonlySet<string> | null,
  maxSlots: number,
): { slots: ReadonlySet<number>; total: number } | null {
  const isUsed: boolean[] = [];
  for (const { serviceId, slot, machine } of tasks)
    if (serviceId === service.id && (!nodes || !machine || nodes.has(machine))) isUsed[slot] = true;
  const slots = new Set<number>();
  let total = 0;
  isUsed.forEach((_, slot) => {
    if (total++ < maxSlots) slots.add(slot);
  });
  return total > maxSlots ? { slots, total } : null;
}

/**
 * Returns the lanes of a service from the time `from` on, of all slots or the given ones. `events` must be in order.
 */
export function slotLanes(
  snapshot: Pick<Snapshot, 'tasks'>,
  service: ServiceView,
  events: readonly TraceEvent[],
  from: Micros,
  slots?: ReadonlySet<number>,
  isUncommitted?: (event: TraceEvent) => boolean,
): SlotLanes {
  const isWanted = ({ slot }: { slot: number }): boolean => slots?.has(slot) ?? true;
  const histories = new Map<string, History>();
  for (const task of snapshot.tasks)
    if (task.serviceId === service.id && isWanted(task)) histories.set(task.id, historyFromSnapshot(task));
  const ref = `service:${service.id}`;
  const marks: AxisMark[] = [];
  const versions = new Versions();
  for (const event of events) {
    if (!event.objects.some((object) => object === ref)) continue;
    if (event.kind.startsWith('service.') && isUncommitted?.(event)) continue;
    const text = markText(event);
    if (text) marks.push({ at: event.at, event: event.id, text });
    versions.apply(event);
    applyEvent(histories, event);
  }
  const global = service.mode.startsWith('global');
  const lanes = new Map<string, Lane>();
  for (const history of [...histories.values()].filter(isWanted).sort((a, b) => a.createdAt - b.createdAt)) {
    const end = endOf(history);
    if (end && end.at < from) continue;
    const key = global ? (history.machine ?? t`No node yet`) : String(history.slot);
    const lane = lanes.get(key) ?? { key, label: global ? key : `${service.name}.${key}`, bars: [], isChanging: false };
    lane.bars.push(barOf(history, end, versions.isCurrentAt(history.createdAt), lane.bars));
    lanes.set(key, lane);
  }
  for (const lane of lanes.values()) lane.isChanging = isChanging(lane);
  return {
    lanes: [...lanes.values()].sort((a, b) => compareKeys(a.key, b.key)),
    marks: marks.filter(({ at }) => at >= from),
  };
}

/** Follows a service's task version. A new template begins one (its event's id), a rollback restores one. */
class Versions {
  readonly #changes: { at: Micros; version: number }[] = [];
  #current = 0;
  /** The version of the previous spec, if the events tell it. */
  #previous: number | undefined;

  apply({ id, at, kind, data }: TraceEvent): void {
    if (kind === 'service.update.rolled-back') {
      this.#previous ??= id;
      this.#current = this.#previous;
    } else if (kind === 'service.updated' || kind === 'service.rolled-back') {
      const restored = kind === 'service.rolled-back' || data.rollback ? this.#previous : undefined;
      this.#previous = this.#current;
      if (imageChange(data) || data.forced || data.newTemplate) this.#current = restored ?? id;
    } else return;
    this.#changes.push({ at, version: this.#current });
  }

  isCurrentAt(time: Micros): boolean {
    return (this.#changes.findLast(({ at }) => at <= time)?.version ?? 0) === this.#current;
  }
}

const compareKeys = new Intl.Collator('en', { numeric: true }).compare;

function newHistory(task: string, slot: number, machine: string | null, createdAt: Micros): History {
  return {
    task,
    slot,
    machine,
    creationReason: '',
    createdAt,
    changes: [],
    isFromSnapshot: false,
    wantedDownAt: null,
    goneAt: null,
  };
}

function historyFromSnapshot({ id, slot, machine, createdAt, state, since }: TaskView): History {
  const changes = state === 'new' ? [] : [{ state, at: since }];
  return { ...newHistory(id, slot, machine, createdAt), changes, isFromSnapshot: true };
}

function applyEvent(histories: Map<string, History>, event: TraceEvent): void {
  const id = objectId(event.objects, 'task');
  if (!id) return;
  const { at } = event;
  const known = histories.get(id);
  if (event.kind === 'task.created') {
    const { slot, reasonCode } = event.data;
    const creationReason = reasonCode ? taskReasonText(reasonCode) : '';
    histories.set(id, { ...newHistory(id, slot, known?.machine ?? null, at), creationReason });
    return;
  }
  if (!known) return;
  if (event.kind === 'task.state') {
    const { state, from, since = known.createdAt, hostname } = event.data;
    if (known.isFromSnapshot) {
      // The trace starts after the task was created.
      known.isFromSnapshot = false;
      known.changes = from === undefined || from === 'new' ? [] : [{ state: from, at: since }];
    }
    known.changes.push({ state, at });
    known.machine = hostname ?? known.machine;
  } else if (event.kind === 'task.desired' && isDown(event.data.to)) known.wantedDownAt ??= at;
  else if (event.kind === 'task.removed' || event.kind === 'task.reaped') known.goneAt = at;
}

const isDown = (state: TaskStateName): boolean => state === 'shutdown' || state === 'remove';

function endOf({ changes, goneAt }: History): Bar['end'] {
  const end = changes.find(({ state }) => hasEnded(state));
  if (end) return end;
  return goneAt === null ? null : { state: 'remove', at: goneAt };
}

function barOf(history: History, end: Bar['end'], isNew: boolean, before: readonly Bar[]): Bar {
  const { task, machine, creationReason, createdAt, wantedDownAt } = history;
  const segments: Segment[] = [];
  const add = (state: TaskStateName, from: Micros, to: Micros | null): void => {
    const phase = phaseOf(state);
    // From the time at which the task is told to stop, its segment is drawn as `stopping`.
    const stoppingFrom = wantedDownAt !== null && (to === null || wantedDownAt < to) ? wantedDownAt : null;
    if (stoppingFrom === null) segments.push({ phase, state, from, to });
    else {
      if (stoppingFrom > from) segments.push({ phase, state, from, to: stoppingFrom });
      segments.push({ phase: 'stopping', state, from: Math.max(stoppingFrom, from), to });
    }
  };
  const steps = [{ state: 'new' as const, at: createdAt }, ...history.changes];
  steps.forEach(({ state, at }, index) => {
    const to = steps[index + 1]?.at ?? end?.at ?? null;
    if (!hasEnded(state) && (to === null || to > at)) add(state, at, to);
  });
  // The bar goes into the lower half of the row if that is free earlier than the upper half.
  const freeAt = (isLower: boolean): Micros =>
    Math.max(
      createdAt,
      ...before.filter((bar) => bar.overlapsPrevious === isLower).map((bar) => bar.end?.at ?? Infinity),
    );
  const overlapsPrevious = freeAt(true) < freeAt(false);
  return { task, machine, isNew, segments, end, creationReason, overlapsPrevious };
}

function phaseOf(state: TaskStateName): Phase {
  if (PLANNED_STATES.includes(state)) return 'planned';
  return WORKING_STATES.includes(state) ? 'working' : 'running';
}

/** Returns true if the newest task is not running yet, or an older one has not stopped yet. */
function isChanging({ bars }: Lane): boolean {
  const open = bars.filter(({ end }) => end === null);
  if (open.length > 1) return true;
  const phase = open[0]?.segments.at(-1)?.phase;
  return phase !== undefined && phase !== 'running';
}

function markText(event: TraceEvent): string | null {
  switch (event.kind) {
    case 'service.created':
      return t`Created`;
    case 'service.updated': {
      const image = imageChange(event.data);
      // The CLI pins an unchanged image to its digest, which is not a new image.
      if (image && shortImageName(image.from) !== shortImageName(image.to)) return t`New image`;
      if (event.data.forced) return t`Forced update`;
      const replicas = event.data.replicas?.to;
      return replicas === undefined || event.data.newTemplate ? t`Updated` : t`Scaled to ${replicas}`;
    }
    case 'service.update-status':
      if (event.data.state === 'completed') return t`Update completed`;
      if (event.data.state === 'paused') return t`Update paused`;
      if (event.data.state === 'rollback_started') return t`Rollback started`;
      if (event.data.state === 'rollback_paused') return t`Rollback paused`;
      return event.data.state === 'rollback_completed' ? t`Rollback completed` : null;
    default:
      return null;
  }
}
