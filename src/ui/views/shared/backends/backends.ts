/**
 * Builds the rows that show one node's load balancer (IPVS) for a service. There is a row for each backend (a task that
 * it sends connections to), and for each task that it does not list yet or has just removed.
 */

import { t } from '@lingui/core/macro';
import type { EventOf, Micros, TraceEvent } from '../../../../protocol/events.ts';
import type { BalancerView, Hop } from '../../../../protocol/network-view.ts';
import { nextInTurn } from '../../../../protocol/round-robin.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { withoutIds } from '../../../../protocol/task-slot.ts';
import { eventWithId, firstEventAt } from '../../../state/event-log.ts';
import { machineNamed, taskWithId } from '../../../state/rows.ts';
import { cutPeers } from '../cut-off.ts';
import { conditionOn, problemText } from '../task-condition.ts';
import { type BalancedRequest, balancedRequestsOf, latestRequests } from './balanced-requests.ts';
import { gapsOf } from './gossip-gap.ts';
import type { BalancerId } from './subject.ts';

export interface Backend {
  task: string;
  name: string;
  /** `dead` is listed although its container is gone. `waiting` and `removed` are not in the load balancer. */
  state: 'serving' | 'stopping' | 'dead' | 'waiting' | 'removed';
  address?: string;
  note?: string;
  /** Says how the node has just learned of this row's change. */
  gossip?: { text: string; from?: string };
  /** The round robin picked this backend last, or will pick it next. */
  isLast?: boolean;
  isNext?: boolean;
  /** The number of connections that it was sent, including the failed ones. */
  sent?: number;
  failed?: number;
  calls?: BalancedRequest[];
}

export const isListed = ({ state }: Backend): boolean => state !== 'waiting' && state !== 'removed';

const GOSSIP_SHOWN_FOR: Micros = 5_000_000;

export const balancerOf = ({ network }: Snapshot, id: BalancerId): BalancerView | undefined =>
  network?.balancers.find(
    (one) => one.machine === id.machine && one.service === id.service && one.network === id.network,
  );

/** Returns the listed backends, then those that gossip has just removed, then the tasks that are not listed yet. */
export function backendsOf(snapshot: Snapshot, events: readonly TraceEvent[], id: BalancerId): Backend[] {
  const balancer = balancerOf(snapshot, id);
  const { key = '', destinations = [] } = balancer ?? {};
  // The pointer holds the round robin's position and its counts, in the order of `destinations`.
  const pointer = snapshot.network?.pointers.find((one) => one.balancer === key);
  const next = nextInTurn(destinations, pointer?.last ?? null);
  const rows = new Map<string, Backend>();
  for (const [at, row] of listedBackends(snapshot, key, destinations, pointer?.last).entries()) {
    const sent = pointer?.connections === 0 ? 0 : pointer?.sent?.[at];
    rows.set(row.task, { ...row, isNext: destinations[at] === next, sent, failed: pointer?.failed?.[at] });
  }
  for (const event of recentGossip(snapshot, events, id)) {
    const named = taskOfContainer(snapshot, event.data.name);
    const row = rows.get(named.task) ?? { ...named, state: 'removed', note: t`removed` };
    rows.set(row.task, { ...row, gossip: gossipNote(event, events, row.state === 'serving') });
  }
  for (const row of unlistedTasks(snapshot, id, rows)) rows.set(row.task, row);
  for (const call of balancedRequestsOf(snapshot)) {
    const row = rows.get(call.task);
    if (row && call.balancer === key) row.calls = latestRequests([...(row.calls ?? []), call]);
  }
  return [...rows.values()];
}

/** Returns the list as it was when a packet passed it. */
export const backendsAt = (snapshot: Snapshot, { machine, mark, candidates = [], choice }: Hop): Backend[] =>
  listedBackends(snapshot, `${machine}/${mark}`, candidates, choice);

function listedBackends(
  snapshot: Snapshot,
  key: string,
  listed: NonNullable<Hop['candidates']>,
  last?: string | null,
): Backend[] {
  const stale = gapsOf(snapshot).get(key)?.stale;
  return listed.map(({ endpoint, name, address, weight }) => {
    const row = { ...taskOfContainer(snapshot, name), address, isLast: endpoint === last };
    if (stale?.has(endpoint)) return { ...row, state: 'dead', note: t`dead, still listed` };
    return weight > 0 ? { ...row, state: 'serving' } : { ...row, state: 'stopping', note: t`stopping` };
  });
}

/** Returns the task's id and name. A task of a global service has no slot, so it is named after its node. */
function taskOfContainer(snapshot: Snapshot, container: string): Pick<Backend, 'task' | 'name'> {
  const task = container.slice(container.lastIndexOf('.') + 1);
  const name = withoutIds(container);
  return { task, name: name.includes('.') ? name : (taskWithId(snapshot, task)?.machine ?? name) };
}

/** Returns the tasks that it does not list: unready ones, and ready ones (`binding` enabled) that its node lacks. */
function unlistedTasks(snapshot: Snapshot, id: BalancerId, known: ReadonlyMap<string, Backend>): Backend[] {
  return (snapshot.network?.endpoints ?? []).flatMap(({ service, task, name, machine, binding, interfaces }) => {
    if (service !== id.service || task === null || known.has(task) || binding === 'disabled') return [];
    const host = machineNamed(snapshot, machine);
    if (!host?.power || !interfaces.some(({ network }) => network === id.network)) return [];
    const condition = conditionOn(machine, `task:${task}`, snapshot);
    const isProbed = host.containers.some(({ taskId, health }) => taskId === task && health);
    const notReadyNote = problemText(condition) || (isProbed ? t`not healthy yet` : t`starting`);
    const node = id.machine;
    const notToldNote = cutPeers(snapshot.links, node).has(machine)
      ? t`out of reach on ${machine}`
      : t`runs, ${node} not told yet`;
    const note = binding === 'enabled' ? notToldNote : notReadyNote;
    return { ...taskOfContainer(snapshot, name), state: 'waiting', note };
  });
}

function recentGossip(
  { now, eventCount }: Snapshot,
  events: readonly TraceEvent[],
  id: BalancerId,
): EventOf<'gossip.endpoint'>[] {
  return events
    .slice(firstEventAt(events, now - GOSSIP_SHOWN_FOR), firstEventAt(events, now + 1))
    .filter((event) => event.kind === 'gossip.endpoint')
    .filter((event) => event.id <= eventCount && event.machine === id.machine && event.data.service === id.name)
    .filter(({ data, objects }) => data.what !== 'changed' && objects.includes(`network:${id.network}`));
}

/**
 * Says how the node learned of a change. A task's own node announces it, even if others relay it. The backends of a
 * node that has failed or left are removed without an announcement.
 */
function gossipNote(
  { data, cause }: EventOf<'gossip.endpoint'>,
  events: readonly TraceEvent[],
  isServing: boolean,
): Backend['gossip'] {
  if (data.own) return undefined;
  const node = data.owner;
  const reason = eventWithId(events, cause);
  if (node && data.what === 'gone' && reason?.kind === 'gossip.member.failed')
    return { text: t`gossip: ${node} failed` };
  const isAnnounced = data.what !== 'gone' || reason?.machine === node;
  if (!node || !isAnnounced) return { text: data.what === 'gone' ? t`removed` : t`gossip` };
  if (data.what === 'gone') return { text: t`old, removed by ${node}`, from: node };
  return { text: isServing ? t`gossip from ${node}` : t`stopping on ${node}`, from: node };
}
