/**
 * Finds the two events between which a step of a story (such as an election) took place, to measure its duration. A
 * step that only explains a state has none.
 */
import { isKind, type TraceEvent } from '../../protocol/events.ts';
import type { StoryStep, StoryView } from '../../protocol/story.ts';

type Bounds = [from: TraceEvent | undefined, to: TraceEvent | undefined];
/** `events` begins with the story's trigger. False means that the step cannot be measured in this story. */
type BoundsFinder = (story: StoryView, events: readonly TraceEvent[]) => Bounds | false;

/** Returns a test for the events that concern the same task or service as `other`. */
const isAboutSame =
  (kind: 'task' | 'service', other: TraceEvent | undefined) =>
  ({ objects }: TraceEvent): boolean =>
    objects.some((object) => object.startsWith(`${kind}:`) && other?.objects.includes(object));

const isLoss = ({ steps }: StoryView): boolean => steps.includes('down');

/** Finds the start of the first election. A lost manager's own do not count, because it campaigns in vain. */
const firstCampaign = (story: StoryView, events: readonly TraceEvent[]) =>
  events
    .filter(isKind('raft.election.started'))
    .find(({ machine = '' }) => !(isLoss(story) && story.nodes.includes(machine)));

/** Finds the event that marked the last of the story's nodes Down, once they all are. */
function lastDown({ nodes }: StoryView, events: readonly TraceEvent[]): TraceEvent | undefined {
  const downs = events
    .filter(isKind('node.state'))
    .filter(({ data }) => data.state === 'down' && nodes.includes(data.hostname ?? ''));
  return nodes.every((node) => downs.some(({ data }) => data.hostname === node)) ? downs.at(-1) : undefined;
}

/** Spans from the creation to the start of the task that completed the story. */
const lastStart: BoundsFinder = ({ phase, step, steps }, events) => {
  if (phase.is !== 'recap' || step < steps.length) return false;
  const running = events
    .filter(isKind('task.state'))
    .findLast(({ at, data }) => at === phase.endedAt && data.state === 'running');
  return [events.filter(isKind('task.created')).find(isAboutSame('task', running)), running];
};

/** The status with which an update or a rollback began, and the next one. */
function updateBounds(first: string, events: readonly TraceEvent[]): Bounds {
  const statuses = events.filter(isKind('service.update-status')).filter(isAboutSame('service', events[0]));
  const from = statuses.find(({ data }) => data.state === first);
  return [from, from && statuses.find(({ id, data }) => id > from.id && data.state !== first)];
}

const BOUNDS_BY_STEP: Partial<Record<StoryStep, BoundsFinder>> = {
  timers: (story, events) => isLoss(story) && [events[0], firstCampaign(story, events)],
  election: (story, events) => {
    const campaign = firstCampaign(story, events);
    const won = events.find(isKind('raft.leader'));
    // While managers return, earlier rounds may have had no majority to ask.
    return (isLoss(story) || campaign?.data.term === won?.data.term) && [campaign, won];
  },
  heartbeats: (story, events) => [events[0], lastDown(story, events)],
  // After an election, this step has the new leader's wait for the heartbeats.
  down: (story, events) =>
    story.steps.includes('election') && [events.find(isKind('raft.leader')), lastDown(story, events)],
  rescheduled: lastStart,
  started: lastStart,
  scheduled: (story, events) => {
    const [created] = lastStart(story, events) || [];
    const states = events.filter(isKind('task.state')).filter(isAboutSame('task', created));
    return [created, states.find(({ data }) => data.state === 'assigned')];
  },
  'restart-delay': (_, events) => {
    const failed = events.filter(isKind('task.state')).find(isAboutSame('task', events[0]));
    const created = events
      .filter(isKind('task.created'))
      .find(({ data }) => data.service === failed?.data.service && data.slot === failed.data.slot);
    const released = events.filter(isKind('task.desired')).find(isAboutSame('task', created));
    return released?.data.to === 'running' && [created, released];
  },
  slots: ({ steps }, events) => updateBounds(steps[0] === 'rollback-starts' ? 'rollback_started' : 'updating', events),
  'rolled-back': ({ steps }, events) => steps[0] !== 'rollback-starts' && updateBounds('rollback_started', events),
};

/** Returns null unless both events have happened, and the trace still has the whole story. */
export function stepSpan(
  story: StoryView,
  step: StoryStep,
  eventWithId: (id: number) => TraceEvent | null | undefined,
): [from: TraceEvent, to: TraceEvent] | null {
  const findBounds = BOUNDS_BY_STEP[step];
  if (!findBounds) return null;
  const events: TraceEvent[] = [];
  for (let event = eventWithId(story.trigger); event; event = eventWithId(event.id + 1)) events.push(event);
  const [from, to] = findBounds(story, events) || [];
  return from && to && from.at < to.at ? [from, to] : null;
}
