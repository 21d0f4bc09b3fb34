/**
 * Checks two kinds of surprise, which are effects that the page points out: a new task lacks its predecessor's data, or
 * tasks were placed unevenly. Returns claims, each a statement with whether the engine's state (`truth`) and its events
 * (`trace`) bear it out.
 */
import { isUp } from '../../../engine/runtime/container.ts';
import type { EventOf, TraceEvent } from '../../../protocol/events.ts';
import type { PlacementCause, PlacementSurprise, StoredDataSurprise } from '../../../protocol/surprise.ts';
import { idIn } from './full-trace.ts';
import type { Claims, Observation } from './observation.ts';

export function claimsOfDataOrPlacement(
  surprise: StoredDataSurprise | PlacementSurprise,
  observation: Observation,
): Claims {
  return surprise.is === 'stored-data' ? dataClaims(surprise, observation) : placementClaims(surprise, observation);
}

const containerIn = ({ objects }: TraceEvent): string =>
  objects.find((object) => object.startsWith('container:'))?.slice('container:'.length) ?? '';

/** A task's container is named `SERVICE.SLOT.TASK`. */
const slotIn = (name: string): string => name.slice(0, name.lastIndexOf('.'));

function dataClaims(surprise: StoredDataSurprise, observation: Observation): Claims {
  const { truth, trace } = observation;
  const { task, node, since, missing } = surprise;
  const start = trace.get(surprise.event);
  if (start?.kind !== 'container.started') return { 'its event is the start of a container': false };
  const host = truth.machine(node);
  const container = host?.runtime.state.containers.get(containerIn(start));
  // The containers of a prebuilt scenario were never started.
  const earlier = trace.last('container.started', (one) => containerIn(one) === missing.container);
  return {
    'the task started there and then':
      start.data.name.startsWith(`${task}.`) && start.machine === node && start.at === since,
    'the trace has its figures': JSON.stringify(start.data.missing) === JSON.stringify(missing) && missing.count > 0,
    'the task still runs': host?.hardwareState.power === true && container !== undefined && isUp(container),
    'the data was held earlier in the same slot, on the stated node':
      !earlier ||
      (earlier.id < start.id &&
        earlier.machine === missing.from &&
        slotIn(earlier.data.name) === slotIn(start.data.name)),
    ...reasonClaims(surprise, earlier?.at ?? 0, observation),
  };
}

function reasonClaims(surprise: StoredDataSurprise, heldSince: number, { truth, trace }: Observation): Claims {
  const { node, event, missing } = surprise;
  const { from, reason } = missing;
  const source = 'source' in reason ? reason.source : undefined;
  const wipes = trace.since(heldSince, 'disk.lost', (one) => one.machine === from && one.data.what === 'everything');
  const removals = trace.since(
    heldSince,
    'volume.removed',
    (one) => one.machine === from && one.data.volume === source,
  );
  const isEarlier = ({ id }: TraceEvent): boolean => id < event;
  const { volumes, bound, containers } = truth.machine(from)?.runtime.state ?? {};
  const mounts = containers?.get(missing.container)?.config.mounts;
  switch (reason.is) {
    case 'wiped':
      return { 'the node had lost its disk': wipes.some(isEarlier) };
    case 'removed':
      return { 'the volume had been removed': removals.some(isEarlier) };
    case 'stayed': {
      const losses = [...wipes, ...removals];
      const isThere = volumes?.has(reason.source) === true || bound?.[reason.source] !== undefined;
      return {
        'the task has changed its node': from !== node,
        'the old node still had the data': !losses.some(isEarlier) && (isThere || losses.length > 0),
      };
    }
    case 'anonymous':
      return {
        'the old container had an anonymous volume': mounts?.some((one) => /^[0-9a-f]{64}$/.test(one.source)) ?? true,
        'it also had the hidden mount': !reason.hides || (mounts?.some((one) => one.source === reason.hides) ?? true),
      };
    case 'unmounted':
      return { 'the old container had that mount': mounts?.some((one) => one.source === source) ?? true };
    default:
      return { 'files are never in memory': reason.is !== 'memory' || missing.unit !== 'file' };
  }
}

function placementClaims(surprise: PlacementSurprise, { truth, trace }: Observation): Claims {
  const { nodes, count, total, since, services, cause } = surprise;
  const decision = trace.get(surprise.event);
  if (decision?.kind !== 'scheduler.decision') return { 'its event is a decision of the scheduler': false };
  const decisions = trace.since(since, 'scheduler.decision', ({ data }) => !data.preassigned);
  // The restarts of failed tasks may lie in between, and are not counted.
  const isFirstAttempt = (one: TraceEvent): boolean => {
    const reason = trace.ofTask(idIn(one, 'task') ?? '', 'task.created')?.data.reasonCode;
    return (
      reason?.code !== 'replaces' ||
      !['task-error', 'task-stopped', 'failed', 'failed-during-delay'].includes(reason.because.code)
    );
  };
  const elsewhere = decisions.slice(0, total).filter((one) => !nodes.includes(one.data.node) && isFirstAttempt(one));
  return {
    'the tasks were not spread': total >= 3 && count >= 0.8 * total && count > nodes.length,
    'that many tasks went there': decisions.filter(({ data }) => nodes.includes(data.node)).length >= count,
    'no more went elsewhere': elsewhere.length <= total - count,
    'its event is one of those decisions': decision.at >= since && nodes.includes(decision.data.node),
    'it names a service': services.length > 0,
    [`the decision shows the cause ${cause.is}`]: decisionShows(decision.data, cause, nodes.length),
    'the swarm has another node':
      !truth.manager || truth.nodes.some(({ description }) => !nodes.includes(description?.hostname ?? '')),
  };
}

/** Returns true if a scheduler decision supports the stated cause for the tasks landing on only `nodes` nodes. */
function decisionShows(data: EventOf<'scheduler.decision'>['data'], cause: PlacementCause, nodes: number): boolean {
  const { candidates, refused = [], ranking = [], requirements = [] } = data;
  // Takes the first reason for which each node was rejected.
  const codes = refused.map(([, , , , [firstCode]]) => firstCode!);
  const unmet = codes.filter(({ code }) => code !== 'not-ready' && code !== 'availability');
  const areOthersOut = candidates <= nodes && codes.length > 0;
  const [first, second] = ranking;
  // In a `RankedNode`, index 2 counts the service's tasks on the node, and index 3 all its tasks.
  const leadsBy = (key: 2 | 3): boolean => first?.[0] === data.node && second !== undefined && first[key] < second[key];
  switch (cause.is) {
    case 'reconnected':
    case 'ready': {
      const hasUnknown = codes.some((one) => one.code === 'not-ready' && one.state === 'unknown');
      return areOthersOut && codes.every(({ code }) => code === 'not-ready') && (hasUnknown || cause.is === 'ready');
    }
    case 'active':
      return areOthersOut && codes.every(({ code }) => code === 'availability');
    case 'available':
      return areOthersOut && unmet.length === 0;
    case 'constraint':
      return (
        areOthersOut &&
        unmet.every((one) => one.code === 'constraint' && isSame(one.key + one.operator + one.value, cause.expression))
      );
    case 'resources':
      return areOthersOut && unmet.every(({ code }) => ['memory', 'cpus', 'generic-resources'].includes(code));
    case 'filters':
      return ranking.length === 1;
    case 'preference':
      return requirements.some(({ code }) => code === 'spread');
    case 'fewest-of-service':
      return leadsBy(2);
    case 'fewest':
      return leadsBy(3);
  }
}

const isSame = (a: string, b: string): boolean =>
  a.replaceAll(' ', '').toLowerCase() === b.replaceAll(' ', '').toLowerCase();
