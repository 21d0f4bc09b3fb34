/** Finds the published services that form one application, because one counts the items that another adds. */
import type { Visit } from '../../docker/behaviour/visits.ts';
import type { Service } from '../store/objects.ts';

export interface FrontEnd {
  readonly service: { readonly id: string; readonly name: string; readonly stack: string };
  readonly ports: readonly { readonly publishedPort: number; readonly targetPort: number }[];
  readonly visits: readonly Visit[];
}

/**
 * An application has the id of its first service that adds. Partners are in one stack, or in none, and networks link them.
 * Without that link, they stay together as `before`, or belong together if there are no others.
 */
export function groupFrontEnds(
  fronts: readonly FrontEnd[],
  services: readonly Service[],
  before: ReadonlyMap<string, string>,
): (front: FrontEnd) => string {
  return (front) => {
    const { id, stack } = front.service;
    const items = onlyIn(front, 'adds') ?? onlyIn(front, 'counts');
    if (items === undefined) return id;
    const those = (role: Role): string[] =>
      fronts.flatMap((other) =>
        other.service.stack === stack && onlyIn(other, role) === items ? other.service.id : [],
      );
    const [adding, counting] = [those('adds'), those('counts')];
    const near = (ids: string[], to: string): string[] => {
      const linked = linkedServices(to, services);
      return ids.filter((one) => linked.has(one));
    };
    const [first, second] = near(adding, id);
    const isAmbiguous = second !== undefined && near(counting, id).length > 1;
    if (first !== undefined) return isAmbiguous ? id : first;
    const former = before.get(id) ?? id;
    if (former !== id) return near(counting, former).length > 0 ? id : former;
    return adding.length === 1 && counting.length === 1 ? adding[0]! : id;
  };
}

type Role = 'adds' | 'counts';

/** Returns the items that a service adds and does not count, or the reverse. */
function onlyIn({ visits }: FrontEnd, role: Role): string | undefined {
  const other = role === 'adds' ? 'counts' : 'adds';
  return visits.map((visit) => visit[role]).find((items) => items && !visits.some((visit) => visit[other] === items));
}

/** Returns the ids of the services that a chain of shared networks leads to. */
function linkedServices(from: string, services: readonly Service[]): Set<string> {
  const linked = new Set([from]);
  const networksOf = (service?: Service): string[] => service?.spec.task.networks.map(({ target }) => target) ?? [];
  const networks = new Set(networksOf(services.find(({ id }) => id === from)));
  for (const network of networks)
    for (const service of services.filter((one) => networksOf(one).includes(network))) {
      linked.add(service.id);
      for (const further of networksOf(service)) networks.add(further);
    }
  return linked;
}
