/**
 * The one clock of failing requests. A connection is one caller, or all outside clients, and one target. It fails from
 * the first failure of an unbroken series until `FAILURE_COUNTS_FOR` after the last.
 */
import { keep } from '../../lib/keep-rows.ts';
import type { ConnectionView } from '../../protocol/connection-view.ts';
import type { Micros } from '../../protocol/events.ts';
import { rowWith } from '../../protocol/row-positions.ts';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';

/** A failure counts for this long, which covers a client's timeout and the pause before its next request. */
export const FAILURE_COUNTS_FOR: Micros = 15_000_000;
/** Only some requests fail while the last success is younger than this. */
const RECENT_SUCCESS: Micros = 3_000_000;
/** A connection that works again is still taken to lose some requests for this long. */
const RECENT_FAILURE: Micros = 6_000_000;

export interface FailingRequests {
  /** The id of the service that is called, if there is one. */
  service: string | null;
  /** The callers are outside the cluster. */
  isFromClients: boolean;
  /** Which requests fail now. `none`: those since `lastAt` were answered, but it is too early to call it over. */
  share: 'all' | 'some' | 'none';
  since: Micros;
  lastAt: Micros;
}

/** By the key of the connection. */
export type FailingConnections = ReadonlyMap<string, FailingRequests>;

/** Returns `before` if nothing differs. */
export function assessRequests(snapshot: Snapshot, before: FailingConnections | undefined): FailingConnections {
  const failing = new Map<string, FailingRequests>();
  for (const connection of snapshot.network?.connections ?? []) {
    const { key, from, lastFailure } = connection;
    if (!lastFailure || snapshot.now - lastFailure.at >= FAILURE_COUNTS_FOR) continue;
    const fresh: FailingRequests = {
      service: targetServiceOf(connection, snapshot)?.id ?? null,
      isFromClients: from === null,
      share: failingShare(connection, snapshot.now),
      since: startOfSeries(connection, lastFailure.at),
      lastAt: lastFailure.at,
    };
    failing.set(key, keep(before?.get(key), fresh));
  }
  return before?.size === failing.size && [...failing].every(([key, one]) => before.get(key) === one)
    ? before
    : failing;
}

/** Judges by the latest requests, however long ago they were sent. */
export function failingShare({ lastFailure, lastSuccessAt }: ConnectionView, now: Micros): FailingRequests['share'] {
  if (!lastFailure) return 'none';
  if (lastSuccessAt === null) return 'all';
  if (lastFailure.at >= lastSuccessAt) return now - lastSuccessAt < RECENT_SUCCESS ? 'some' : 'all';
  return now - lastFailure.at < RECENT_FAILURE ? 'some' : 'none';
}

/** Joins the runs of failures, each of one kind, that follow each other while the earlier one still counts. */
function startOfSeries({ failures = [] }: ConnectionView, lastAt: Micros): Micros {
  let since = lastAt;
  for (const run of failures.toSorted((a, b) => b.at - a.at))
    if (since - run.at < FAILURE_COUNTS_FOR) since = Math.min(since, run.since);
  return since;
}

/** Returns, by the id of each service whose requests fail, since when they do. */
export function failingSinceByService(failing: FailingConnections): Map<string, Micros> {
  const starts = new Map<string, Micros>();
  for (const { service, since } of failing.values())
    if (service !== null) starts.set(service, Math.min(since, starts.get(service) ?? since));
  return starts;
}

const idOf = ({ id }: ServiceView): string => id;

/** Returns the called service: by published port for an outside client, else by its id, else by the dialled name. */
export function targetServiceOf(
  { from, to, target }: ConnectionView,
  { services }: Pick<Snapshot, 'services'>,
): ServiceView | undefined {
  if (!from)
    return services.find(({ ports }) =>
      ports.some(({ published, protocol }) => published === target.port && protocol === target.protocol),
    );
  const caller = rowWith(services, idOf, from.id);
  const host = target.host.replace(/^tasks\./, '');
  return (
    rowWith(services, idOf, to?.id ?? '') ??
    services.find((service) => caller && resolves(caller, service, host)) ??
    services.find((service) => isNamed(service, host))
  );
}

export const isNamed = ({ name, networks = [] }: ServiceView, host: string): boolean =>
  name === host || networks.some(({ aliases }) => aliases.includes(host));

/** Returns true if `host` resolves to this service for the caller. An alias is valid on one network only. */
export const resolves = (caller: ServiceView, { name, networks = [] }: ServiceView, host: string): boolean =>
  networks.some(
    ({ id, aliases }) => (name === host || aliases.includes(host)) && caller.networks?.some((own) => own.id === id),
  );
