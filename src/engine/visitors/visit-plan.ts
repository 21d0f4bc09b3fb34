/** Assigns visits to the published ports, and groups the services into applications. */
import type { Visit } from '../../docker/behaviour/visits.ts';
import type { Service } from '../store/objects.ts';

export interface PlannedVisit {
  /** Stays the same while the service keeps this visit. */
  readonly key: string;
  readonly name: string;
  readonly service: { readonly id: string; readonly name: string; readonly stack: string };
  readonly application: string;
  /** A published port. */
  readonly port: number;
  /** Null for the `GET /` of a port without visits. */
  readonly visit: Visit | null;
}

interface FrontEnd {
  readonly service: PlannedVisit['service'];
  readonly ports: readonly { readonly publishedPort: number; readonly targetPort: number }[];
  readonly visits: readonly Visit[];
}

/** A service for which `visitsOf` returns null keeps its visits, because an update to a missing image leaves old tasks running. */
export function planVisits(
  services: Iterable<Service>,
  visitsOf: (service: Service) => readonly Visit[] | null,
  before: readonly PlannedVisit[],
): PlannedVisit[] {
  const fronts = [...services].flatMap((service): FrontEnd[] => {
    const { id, spec, endpoint } = service;
    const ports = endpoint?.ports.filter(({ protocol, publishedPort }) => protocol === 'tcp' && publishedPort) ?? [];
    if (ports.length === 0) return [];
    const visits = visitsOf(service) ?? before.flatMap((old) => (old.service.id === id && old.visit) || []);
    return [
      { service: { id, name: spec.annotations.name, stack: spec.annotations.labels[STACK] ?? '' }, ports, visits },
    ];
  });
  return fronts
    .flatMap((front) => planFor(front, applicationOf(front, fronts)))
    .sort((a, b) => Number(!a.visit) - Number(!b.visit) || a.port - b.port);
}

const STACK = 'com.docker.stack.namespace';

/** A visit to a port that is not published is made all the same, so that the mistake shows. */
function planFor({ service, ports, visits }: FrontEnd, application: string): PlannedVisit[] {
  const published = (port = ports[0]!.publishedPort): number =>
    (ports.find((one) => one.publishedPort === port) ?? ports.find((one) => one.targetPort === port))?.publishedPort ??
    port;
  const own = visits.map((visit, index): PlannedVisit => {
    const name = visit.name ?? visit.request;
    return { key: `${service.id} ${index} ${name}`, name, service, application, port: published(visit.port), visit };
  });
  const plain = ports.flatMap(({ publishedPort: port }): PlannedVisit[] => {
    const key = `${service.id}:${port}`;
    const name = ports.length > 1 ? `${service.name}:${port}` : service.name;
    return own.some((one) => one.port === port) ? [] : [{ key, name, service, application: key, port, visit: null }];
  });
  return [...own, ...plain];
}

/** Returns the items that a service only adds, or only counts. */
function sharedItems({ visits }: FrontEnd): string | undefined {
  const added = visits.flatMap(({ adds }) => adds ?? []);
  const counted = visits.flatMap(({ counts }) => counts ?? []);
  return [...added, ...counted].find((items) => added.includes(items) !== counted.includes(items));
}

/** Services of one stack that share items are one application, unless several count them and so the pairs are unknown. */
function applicationOf(front: FrontEnd, all: readonly FrontEnd[]): string {
  const { id, stack } = front.service;
  const items = sharedItems(front);
  if (items === undefined) return id;
  const sharing = all.filter((other) => other.service.stack === stack && sharedItems(other) === items);
  const counting = sharing.filter(({ visits }) => visits.some(({ counts }) => counts === items));
  return counting.length > 1 ? id : `${stack}/${items}`;
}
