/** Each duration of a step lies between the two events that its label stands for. */
import type { EventKind, EventOf, Micros } from '../../../protocol/events.ts';
import type { StoryStep, StoryView } from '../../../protocol/story.ts';
import { type FullTrace, idIn } from './full-trace.ts';
import { type Observation, requireClaims } from './observation.ts';

type Story = Pick<StoryView, 'trigger' | 'nodes'>;

/** Returns the durations that the trace supports. A step that is not listed may state none. */
export function trueDurations(step: StoryStep, { trigger, nodes }: Story, trace: FullTrace): Micros[] {
  const began = trace.get(trigger)!;
  const all = <Kind extends EventKind>(kind: Kind, test?: (event: EventOf<Kind>) => boolean): EventOf<Kind>[] =>
    trace.since(began.at, kind, test).filter(({ id }: { id: number }) => id >= trigger);
  const between = (from: { at: Micros } | undefined, to: { at: Micros } | undefined): Micros[] =>
    from && to ? [to.at - from.at] : [];
  const [won] = all('raft.leader');
  const campaigns = all('raft.election.started');
  const ofOthers = campaigns.find(({ machine }) => !nodes.includes(machine!));
  const down = all('node.state', ({ data }) => data.state === 'down' && nodes.includes(data.hostname!)).at(-1);
  switch (step) {
    case 'timers':
      return between(began, ofOthers);
    case 'election':
      return [ofOthers, campaigns.find(({ data }) => data.term === won?.data.term)].flatMap((one) => between(one, won));
    case 'heartbeats':
      return between(began, down);
    case 'down':
      return between(won, down);
    case 'rescheduled':
    case 'scheduled':
    case 'started':
      return all('task.created').flatMap((one) => {
        const state = step === 'scheduled' ? 'assigned' : 'running';
        const reached = trace.ofTask(idIn(one, 'task')!, 'task.state', ({ data }) => data.state === state);
        return between(one, reached);
      });
    case 'restart-delay':
      return all('task.created', ({ data }) => data.desired === 'ready').flatMap((one) => {
        const released = trace.ofTask(idIn(one, 'task')!, 'task.desired', ({ data }) => data.to === 'running');
        return between(one, released);
      });
    case 'slots':
    case 'rolled-back': {
      const changes = all('service.update-status', (one) => idIn(one, 'service') === idIn(began, 'service')).filter(
        ({ data }, index, list) => data.state !== list[index - 1]?.data.state,
      );
      return changes.flatMap((one, index) =>
        one.data.state === 'rollback_started' || (step === 'slots' && one.data.state === 'updating')
          ? between(one, changes[index + 1])
          : [],
      );
    }
    default:
      return [];
  }
}

export function checkDurations({ story, durations = [], trace }: Observation): void {
  if (!story) return;
  for (const [step, span] of durations) {
    const claims = { [`it took ${span} µs`]: trueDurations(step, story, trace).includes(span) };
    requireClaims('E8 durations are true', `the step ${step}`, claims, story);
  }
}
