/** Picks the few events that label the scrubber, and places them so that they do not overlap. */
import { t } from '@lingui/core/macro';
import type { EventId, Micros, TraceEvent } from '../../../protocol/events.ts';

export interface Milestone {
  id: EventId;
  at: Micros;
  label: string;
  isFailure: boolean;
}

export interface PlacedMilestone extends Milestone {
  /** The side of the dot that has room for the label; null if neither has. */
  side: 'left' | 'right' | null;
}

type Facts = Readonly<Record<string, unknown>>;
type Description = Pick<Milestone, 'label' | 'isFailure'> | null;

const step = (label: string): Description => ({ label, isFailure: false });
const failure = (label: string): Description => ({ label, isFailure: true });

function describeFault(kind: unknown, node: string): Description {
  switch (kind) {
    case 'power-off':
      return failure(t`${node} killed`);
    case 'power-on':
      return step(t`${node} started`);
    case 'machine-create':
      return step(t`${node} added`);
    case 'cable-cut':
      return failure(t`${node} disconnected`);
    case 'cable-mend':
      return step(t`${node} reconnected`);
    case 'daemon-stop':
      return failure(t`Docker stopped on ${node}`);
    case 'partition':
      return failure(t`Network partitioned`);
    case 'links-mend':
      return step(t`Network restored`);
    case 'container-crash':
      return failure(t`Container crashed`);
    default:
      return null;
  }
}

function describe(event: TraceEvent): Description {
  const facts = (event.data ?? {}) as Facts;
  const node = String(facts.hostname ?? event.machine);
  const service = String(facts.name);
  switch (event.kind) {
    case 'swarm.init':
      return step(t`Swarm created`);
    case 'service.created':
      return step(t`${service} created`);
    case 'service.updated':
      return step(facts.replicas && !facts.image ? t`${service} scaled` : t`${service} updated`);
    case 'service.rolled-back':
      return step(t`${service} rolled back`);
    case 'service.removed':
      return step(t`${service} removed`);
    case 'raft.leader':
      // A lone manager that elects itself has just created the swarm.
      return facts.members === 1 ? null : step(t`${node} elected`);
    case 'node.state':
      return facts.state === 'down' ? failure(t`${node} marked Down`) : null;
    case 'input.fault':
      return describeFault(facts.kind, node);
    default:
      return null;
  }
}

export function milestonesOf(events: readonly TraceEvent[]): Milestone[] {
  const milestones: Milestone[] = [];
  for (const event of events) {
    const description = describe(event);
    if (description) milestones.push({ id: event.id, at: event.at, ...description });
  }
  return milestones;
}

const DOT_WIDTH = 12;
/** A generous average for 13 px text. */
const CHARACTER_WIDTH = 7;
const MOST_LABELS = 5;

/** Places milestones on a track that spans `end` in `width` pixels. Where room is short, the newest win. */
export function placeMilestones(milestones: readonly Milestone[], end: Micros, width: number): PlacedMilestone[] {
  const xOf = ({ at }: Milestone): number => (at / Math.max(end, 1)) * width;
  const placed: PlacedMilestone[] = [];
  // Everything from here to the right is taken by newer milestones.
  let limit = width + DOT_WIDTH;
  let labels = 0;
  for (let index = milestones.length - 1; index >= 0; index--) {
    const milestone = milestones[index]!;
    const x = xOf(milestone);
    if (x + DOT_WIDTH > limit) continue;
    const needed = milestone.label.length * CHARACTER_WIDTH + 2 * DOT_WIDTH;
    const older = milestones[index - 1];
    const fitsRight = x + needed <= Math.min(limit, width - DOT_WIDTH);
    // Only the newest label may hide older dots.
    const fitsLeft = x - needed >= (older && labels > 0 ? xOf(older) : 0);
    const side = labels >= MOST_LABELS ? null : fitsRight ? 'right' : fitsLeft ? 'left' : null;
    if (side) labels += 1;
    limit = side === 'left' ? x - needed : x;
    placed.push({ ...milestone, side });
  }
  return placed.reverse();
}
