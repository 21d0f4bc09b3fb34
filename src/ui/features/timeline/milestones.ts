/** Picks the few events that label the time bar when it has no actions to show, and places them without overlap. */

import { plural, t } from '@lingui/core/macro';
import { mainChanges } from '../../../diagnosis/words/main-changes.ts';
import type { EventId, EventOf, Micros, TraceEvent } from '../../../protocol/events.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { actionName } from '../../actions/action-name.ts';
import { isUncommitted } from '../../narration/uncommitted.ts';

export interface Milestone {
  id: EventId;
  at: Micros;
  label: string;
  isFailure: boolean;
}

export interface PlacedMilestone extends Milestone {
  /** The side of its mark that has space for the label; null if neither has. */
  side: 'left' | 'right' | null;
}

/** Null for an event that is no milestone. */
type Description = Pick<Milestone, 'label' | 'isFailure'> | null;

const step = (label: string): Description => ({ label, isFailure: false });
const failure = (label: string): Description => ({ label, isFailure: true });

const FAILURES: readonly Fault['kind'][] = ['power-off', 'cable-cut', 'daemon-stop', 'partition', 'container-crash'];

function describe(event: TraceEvent): Description {
  const node = ('hostname' in event.data ? event.data.hostname : null) ?? event.machine ?? '';
  switch (event.kind) {
    case 'swarm.init':
      return step(t`Swarm created`);
    case 'manager.leader.started':
      return step(t`${node} elected`);
    case 'node.state':
      return event.data.state === 'down' ? failure(t`${node} marked Down`) : null;
    case 'input.fault':
      return { label: actionName({ kind: 'fault', fault: event.data }), isFailure: FAILURES.includes(event.data.kind) };
    case 'service.update-status': {
      const { service, state } = event.data;
      if (state === 'rollback_started') return step(t`${service} rollback started`);
      if (state === 'rollback_paused') return failure(t`${service} rollback paused`);
      return state === 'paused' ? failure(t`${service} update paused`) : null;
    }
    case 'service.created':
    case 'service.updated':
    case 'service.rolled-back':
    case 'service.removed':
      return step(serviceLabel(event));
    default:
      return null;
  }
}

function serviceLabel(event: EventOf<`service.${'created' | 'updated' | 'rolled-back' | 'removed'}`>): string {
  const service = event.data.name;
  if (event.kind === 'service.created') return t`${service} created`;
  if (event.kind === 'service.removed') return t`${service} removed`;
  if (event.kind === 'service.rolled-back' || event.data.rollback) return t`${service} rollback started`;
  const [change] = mainChanges(event.data);
  if (change) return `${service}: ${change}`;
  // A new label, or a constraint that every task meets, replaces no task.
  return event.data.forced ? t`${service} update started` : t`${service} changed`;
}

/** Events this close together can belong to one command. */
const SAME_COMMAND_WITHIN: Micros = 2_000_000;

/** Returns a milestone per notable event, oldest first. The events of one command are merged. */
export function milestonesOf(events: readonly TraceEvent[], snapshot: Snapshot | null = null): Milestone[] {
  const milestones: Milestone[] = [];
  let previous: TraceEvent | undefined;
  let createdCount = 0;
  for (const event of events) {
    const description = describe(event);
    if (!description || isUncommitted(event, events, snapshot)) continue;
    const precedingKind = previous && event.at - previous.at < SAME_COMMAND_WITHIN ? previous.kind : null;
    // The first manager's election is part of creating the swarm.
    if (event.kind === 'manager.leader.started' && precedingKind === 'swarm.init') continue;
    // A manual rollback changes both the spec and the update's status.
    if (event.kind === 'service.update-status' && precedingKind && description.label === milestones.at(-1)?.label)
      continue;
    // The services of a stack share one milestone.
    createdCount = event.kind === 'service.created' && precedingKind === event.kind ? createdCount + 1 : 1;
    if (createdCount > 1) {
      milestones.pop();
      description.label = plural(createdCount, { one: '# service created', other: '# services created' });
    }
    milestones.push({ id: event.id, at: event.at, ...description });
    previous = event;
  }
  return milestones;
}

const DOT_WIDTH = 12;
/** A generous average for 13 px text. */
const CHARACTER_WIDTH = 7;
const MAX_LABELS = 5;

/** Places milestones within `width` pixels. Where space is short, the newest win. */
export function placeMilestones(
  milestones: readonly Milestone[],
  xOf: (milestone: Milestone) => number,
  width: number,
): PlacedMilestone[] {
  const placed: PlacedMilestone[] = [];
  // Everything from here to the right is taken by newer milestones.
  let freeUntilX = width + DOT_WIDTH;
  let labelCount = 0;
  for (let index = milestones.length - 1; index >= 0; index--) {
    const milestone = milestones[index]!;
    const x = xOf(milestone);
    if (x + DOT_WIDTH > freeUntilX) continue;
    const labelWidth = milestone.label.length * CHARACTER_WIDTH + 2 * DOT_WIDTH;
    const older = milestones[index - 1];
    const fitsRight = x + labelWidth <= Math.min(freeUntilX, width - DOT_WIDTH);
    // Only the newest label may hide older dots.
    const fitsLeft = x - labelWidth >= (older && labelCount > 0 ? xOf(older) : 0);
    let side: PlacedMilestone['side'] = null;
    if (labelCount < MAX_LABELS && (fitsRight || fitsLeft)) side = fitsRight ? 'right' : 'left';
    if (side) labelCount += 1;
    freeUntilX = side === 'left' ? x - labelWidth : x;
    placed.push({ ...milestone, side });
  }
  return placed.reverse();
}
