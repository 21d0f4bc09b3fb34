/**
 * Maps each step of a followed request to the two workloads between which it happens. The request's record
 * (`RequestStory`) names tasks, whereas the diagram has services. An exchange is one call with its reply, and a `Party`
 * is a container that takes part.
 */
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Exchange, Party, Place, RequestStep, RequestStory } from '../../../protocol/request-story.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import { type NetworkInfo, resolveDialledHost, type WorkloadInfo } from './workloads.ts';

export interface Call {
  readonly exchange: Exchange;
  /** The side that opened the connection. Null: a client, or a node's shell. */
  readonly from: WorkloadInfo | null;
  /** The workload that was reached or meant. Null if there is none. */
  readonly to: WorkloadInfo | null;
}

const isParty = (place: Place | null): place is Party => place?.is === 'container';

const workloadRef = ({ service, ref }: Party): ObjectRef => (service ? `service:${service}` : ref);

const keyOf = (place: Place): string =>
  isParty(place) ? place.ref : `${place.is} ${'machine' in place ? place.machine : ''}`;

export const isCaller = (place: Place, { caller }: Exchange): boolean => keyOf(place) === keyOf(caller);

/** Returns true if the packet travels from the server to the caller, against the arrow. */
export const isReturning = ({ kind, sender }: RequestStep, exchange: Exchange): boolean =>
  kind === 'reply' || kind === 'handover' || kind === 'poll' || !isCaller(sender, exchange);

/** Returns one call for each step. Two attempts of one exchange can go to different workloads. */
export function callsOf({ steps, exchanges }: RequestStory, all: readonly WorkloadInfo[], snapshot: Snapshot): Call[] {
  const workloadAt = (place: Place | null): WorkloadInfo | undefined =>
    isParty(place) ? all.find(({ ref }) => ref === workloadRef(place)) : undefined;
  return steps.map((step, index) => {
    const exchange = exchanges[step.exchange]!;
    const { target } = exchange.flow;
    const from = workloadAt(exchange.caller) ?? null;
    const isOfThisExchange = (one: RequestStep): boolean => one.exchange === step.exchange;
    // The server's end of each step, looking forwards from this step first.
    const serverEnds = [...steps.slice(index), ...steps]
      .filter(isOfThisExchange)
      .map((one) => (isReturning(one, exchange) ? one.sender : one.receiver));
    const reached = serverEnds.map(workloadAt).find(Boolean);
    if (reached || serverEnds.some((end) => end?.is === 'internet')) return { exchange, from, to: reached ?? null };
    // No container was reached, so the target is the workload that the port or the name stands for.
    const isToPort = steps.filter(isOfThisExchange).some(({ way }) => way.some(({ is }) => is === 'port'));
    const intended = isToPort
      ? all.find(({ ports }) =>
          ports.some(({ published, protocol }) => published === target.port && protocol === target.protocol),
        )
      : from && resolveDialledHost(from, target.host, all, snapshot);
    return { exchange, from, to: intended ?? null };
  });
}

/** Adds the request's workloads that do not exist at this step, such as the container of a `docker run --rm`. */
export function withAbsentWorkloads(
  present: readonly WorkloadInfo[],
  { steps }: RequestStory,
  networks: ReadonlyMap<string, NetworkInfo>,
): WorkloadInfo[] {
  const all = [...present];
  const partiesOf = ({ sender, receiver }: RequestStep): Party[] => [sender, receiver].filter(isParty);
  for (const party of steps.flatMap(partiesOf)) {
    const ref = workloadRef(party);
    if (all.some((one) => one.ref === ref)) continue;
    const used = steps.filter((step) => partiesOf(step).map(workloadRef).includes(ref)).map(({ network }) => network);
    all.push({
      ref,
      name: party.name,
      stack: null,
      image: '',
      hueIndex: NO_SERVICE,
      running: 0,
      tiles: [],
      replicas: null,
      nodes: [],
      networks: [...networks.values()].filter(({ name }) => used.includes(name)).map(({ id }) => id),
      dnsNames: [],
      mounts: [],
      ports: [],
      takesVotes: false,
    });
  }
  return all;
}
