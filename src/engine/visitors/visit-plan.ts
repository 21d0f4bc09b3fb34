/** Assigns visits to the published ports. */

import type { Visit } from '../../docker/behaviour/visits.ts';
import type { Service } from '../store/objects.ts';
import { type FrontEnd, groupFrontEnds } from './applications.ts';

export interface PlannedVisit {
  /** Stays the same while the service keeps this visit. */
  readonly key: string;
  readonly name: string;
  readonly service: FrontEnd['service'];
  readonly application: string;
  /** A published port. */
  readonly port: number;
  /** Null for the `GET /` of a port without visits. */
  readonly visit: Visit | null;
}

/** A service for which `visitsOf` returns null keeps its visits, because an update to a missing image leaves old tasks running. */
export function planVisits(
  services: Iterable<Service>,
  visitsOf: (service: Service) => readonly Visit[] | null,
  before: readonly PlannedVisit[],
): PlannedVisit[] {
  const all = [...services];
  const fronts = all.flatMap((service): FrontEnd[] => {
    const { id, spec, endpoint } = service;
    const ports = endpoint?.ports.filter(({ protocol, publishedPort }) => protocol === 'tcp' && publishedPort) ?? [];
    if (ports.length === 0) return [];
    const visits = visitsOf(service) ?? before.flatMap((old) => (old.service.id === id && old.visit) || []);
    return [
      { service: { id, name: spec.annotations.name, stack: spec.annotations.labels[STACK] ?? '' }, ports, visits },
    ];
  });
  const applicationOf = groupFrontEnds(
    fronts,
    all,
    new Map(before.flatMap((old) => (old.visit ? [[old.service.id, old.application]] : []))),
  );
  return fronts
    .flatMap((front) => planFor(front, applicationOf(front)))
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
