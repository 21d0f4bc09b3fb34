/**
 * Follows the checks of a lesson step that one snapshot cannot answer, such as “this command has been typed” or “this
 * has held for 5 s”. `StepWatch` creates one tracker per check, feeds it events and commands, and asks for its verdict.
 */
import { plural, t } from '@lingui/core/macro';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import { type Check, type HistoryCheck, matchesCount, type TimeCheck } from '../format/check.ts';
import { movesOf, type Step } from '../format/lesson.ts';
import { PrintedWatch } from './printed/printed-watch.ts';
import type { StepRequests } from './step-requests.ts';

export interface Tracker {
  /** Null means unknown. */
  verdict(): Verdict | null;
  /** Returns true if the check can never hold again. */
  isBroken?(): boolean;
  /** Only a check that cannot be recomputed from events has this flag, which is saved and restored. */
  wasMet?: boolean;
  /** `isLive` is false for an event from before a reload. */
  noteEvent?(event: TraceEvent, isLive: boolean): void;
  /** Is called for each snapshot, after its events. */
  update?(): void;
  noteCommand?(host: string, command: string): void;
  noteOutput?(host: string, output: string): void;
}

/** The step that the trackers follow. */
export interface TrackedStep {
  step: Step;
  start: Snapshot;
  requests: StepRequests;
  latest(): Snapshot;
  evaluate(check: Check): Verdict | null;
}

type CheckWith<Field extends string> = Extract<HistoryCheck | TimeCheck, Record<Field, unknown>>;

export const verdictWithoutNote = (holds: boolean): Verdict => ({ holds, saw: '' });

/** Returns null for a check that needs no state. */
export function trackerFor(check: Check, tracked: TrackedStep): Tracker | null {
  if ('happened' in check || 'asked' in check) return trackEvents(check);
  if ('typed' in check) return trackTyped(check);
  if ('printed' in check) return new PrintedWatch(check, commandsOf(tracked.step));
  if ('answerers' in check) return trackAnswerers(check, tracked);
  if ('failedRequests' in check) return trackFailures(check, tracked);
  if ('available' in check) return trackAvailable(check, tracked);
  if ('held' in check) return trackHeld(check, tracked);
  return 'ever' in check ? trackEver(check, tracked) : null;
}

/** Returns the command lines that the step offers or runs. */
export function commandsOf(step: Step): string[] {
  return movesOf(step).flatMap((move) => (move.kind === 'command' ? [move.command] : []));
}

function trackEvents(check: CheckWith<'happened'> | CheckWith<'asked'>): Tracker {
  let count = 0;
  const matches = ({ kind, data }: TraceEvent): boolean => {
    if ('asked' in check) return kind === 'input.request' && `${data.method} ${data.path}`.startsWith(check.asked);
    const valueAt = (path: string): unknown => path.split('.').reduce((value, name) => Object(value)[name], data);
    return (
      kind === check.happened && Object.entries(check.where ?? {}).every(([path, value]) => valueAt(path) === value)
    );
  };
  return {
    noteEvent(event) {
      if ((check.on === undefined || check.on === event.machine) && matches(event)) count++;
    },
    verdict: () => verdictWithoutNote(matchesCount(('times' in check ? check.times : undefined) ?? { min: 1 }, count)),
  };
}

function trackTyped({ typed, on }: CheckWith<'typed'>): Tracker {
  return {
    wasMet: false,
    noteCommand(host, command) {
      this.wasMet ||= (on === undefined || on === host) && new RegExp(typed.replaceAll(' ', '\\s+')).test(command);
    },
    verdict() {
      return verdictWithoutNote(this.wasMet === true);
    },
  };
}

function trackAnswerers(check: CheckWith<'answerers'>, { latest }: TrackedStep): Tracker {
  const containers = new Set<string>();
  const flows = new Set<number>();
  return {
    noteEvent({ kind, data }) {
      // Collects the flows that cross the network. DNS answers do not count, as the request may take another network.
      if (
        kind === 'packet.hop' &&
        check.network &&
        data.network === check.network &&
        data.ruleCode.code !== 'dns-answer'
      )
        flows.add(data.flow);
      if (kind !== 'packet.answered' || data.status >= 500) return;
      if (check.network !== undefined && !flows.has(data.flow)) return;
      if (check.of === undefined || serviceOf(data.by, latest()) === check.of) containers.add(data.by);
    },
    verdict: () => answerersVerdict(check, containers.size),
  };
}

/** Returns the name of the service that a container belongs to. The id may be abbreviated. */
function serviceOf(containerId: string, { machines, tasks }: Snapshot): string | undefined {
  if (containerId === '') return undefined;
  const container = machines.flatMap(({ containers }) => containers).find(({ id }) => id.startsWith(containerId));
  return tasks.find(({ id }) => id === container?.taskId)?.serviceName;
}

function answerersVerdict({ answerers, of, network }: CheckWith<'answerers'>, count: number): Verdict {
  if (network !== undefined && count === 0)
    return {
      holds: matchesCount(answerers, count),
      saw: t`No request over the network ${network} has been answered yet.`,
    };
  const saw =
    of === undefined
      ? plural(count, {
          one: '# container has answered without an error.',
          other: '# containers have answered without an error.',
        })
      : plural(count, {
          one: `# task of ${of} has answered without an error.`,
          other: `# tasks of ${of} have answered without an error.`,
        });
  return { holds: matchesCount(answerers, count), saw };
}

/** Returns true if the background clients send requests, for which they need a published port. */
const areClientsRunning = ({ network, services }: Snapshot): boolean =>
  (network?.loads.some(({ ambient, running }) => ambient && running) ?? false) &&
  (services.length === 0 || services.some(({ ports }) => ports.length > 0));

function trackFailures(
  { failedRequests: allowed }: CheckWith<'failedRequests'>,
  { requests, latest }: TrackedStep,
): Tracker {
  const limit = typeof allowed === 'number' ? allowed : allowed.max;
  let missedChange = false;
  return {
    noteEvent({ kind }, isLive) {
      // Without clients, nobody would notice the requests that this change makes fail.
      if (isLive && kind === 'task.state') missedChange ||= !areClientsRunning(latest());
    },
    isBroken: () => limit !== undefined && (missedChange || requests.failed > limit),
    verdict() {
      const { failed: count, waiting } = requests;
      const saw = plural(count, {
        one: '# request has failed in this step.',
        other: '# requests have failed in this step.',
      });
      if (!matchesCount(allowed, count)) return { holds: false, saw };
      if (limit === undefined) return { holds: true, saw };
      if (!areClientsRunning(latest())) return { holds: false, saw: t`The clients are not sending requests.` };
      if (!missedChange && !matchesCount(allowed, count + waiting))
        return { holds: false, saw: t`Some requests are still waiting for an answer.` };
      return { holds: !missedChange, saw: missedChange ? t`Tasks changed while the clients sent no requests.` : saw };
    },
  };
}

function trackAvailable({ available: name, atLeast }: CheckWith<'available'>, { start, latest }: TrackedStep): Tracker {
  const atStart = start.tasks.filter((task) => task.serviceName === name && task.state === 'running');
  const running = new Set(atStart.map(({ id }) => id));
  let isBroken = false;
  return {
    noteEvent(event) {
      if (event.kind !== 'task.state' || event.data?.service !== name) return;
      const id = event.objects.find((ref) => ref.startsWith('task:'))?.slice('task:'.length);
      if (id === undefined) return;
      if (String(event.data.state) === 'running') running.add(id);
      else running.delete(id);
      isBroken ||= running.size < atLeast;
    },
    update() {
      // The tasks of a removed service report nothing more. Without a manager, a snapshot lists no services either.
      const { services, quorum } = latest();
      const isRemoved = Boolean(quorum?.leader) && !services.some((service) => service.name === name);
      isBroken ||= isRemoved && running.size > 0 && atLeast > 0;
    },
    isBroken: () => isBroken,
    verdict() {
      if (!isBroken) return verdictWithoutNote(true);
      const saw = plural(atLeast, {
        one: `For a moment, no task of ${name} was running.`,
        other: `For a moment, fewer than # tasks of ${name} were running.`,
      });
      return { holds: false, saw };
    },
  };
}

function trackHeld({ held, seconds }: CheckWith<'held'>, { latest, evaluate }: TrackedStep): Tracker {
  let since: Micros | null = null;
  return {
    update() {
      const outcome = evaluate(held);
      // The clock restarts while Raft messages are held, because the store is frozen and any check would last.
      if (latest().raftHold) since = null;
      else if (outcome) since = outcome.holds ? (since ?? latest().now) : null;
    },
    verdict() {
      const outcome = evaluate(held);
      if (!outcome?.holds) return outcome;
      const holds = since !== null && latest().now - since >= seconds * 1e6;
      return { holds, saw: holds ? outcome.saw : t`This is true now, and has to stay true for ${seconds} s.` };
    },
  };
}

function trackEver({ ever }: CheckWith<'ever'>, { evaluate }: TrackedStep): Tracker {
  return {
    wasMet: false,
    update() {
      this.wasMet ||= evaluate(ever)?.holds === true;
    },
    verdict() {
      return this.wasMet ? verdictWithoutNote(true) : evaluate(ever);
    },
  };
}
