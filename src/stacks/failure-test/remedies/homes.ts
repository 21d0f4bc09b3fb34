/** Chooses the node to which each service with local data would be pinned. */
import type { Baseline } from '../baseline.ts';
import type { Subject } from '../subjects.ts';

/** Different programs that mount such a folder share it on purpose. */
const WEB_FILES = /www|html|static|media|upload|public|download|cert|letsencrypt/;

/**
 * By service id. Services that hand files to each other stay together. Members of a cluster stay apart, and so do
 * services that may be the same server on volumes of one name. One that finds no such node is left out.
 */
export function homesOf({ services, markers }: Baseline): Map<string, string> {
  const sourcesOf = ({ service }: Subject): string[] =>
    (service.mounts ?? []).flatMap(
      ({ source }) => markers.find((one) => one.source === source.replace(/\/+$/, ''))?.source ?? [],
    );
  const share = (a: Subject, b: Subject): boolean => sourcesOf(a).some((source) => sourcesOf(b).includes(source));
  const programOf = ({ service }: Subject): string => service.image.replace(/(:[^/]*)?(@.*)?$/, '');
  const databaseMounts = ({ id }: Subject): string[] =>
    markers.flatMap(({ serviceId, source, target }) =>
      serviceId === id && !WEB_FILES.test(target) ? `${source}:${target}` : [],
    );
  const areRivals = (a: Subject, b: Subject): boolean =>
    (a.store && b.store ? a.store.family === b.store.family : programOf(a) === programOf(b)) ||
    databaseMounts(a).some((mount) => databaseMounts(b).includes(mount));
  const homes = new Map<Subject, string>();
  const singles = services.filter(({ live, service }) => live.length === 1 && service.mode === 'replicated');
  for (const one of singles.sort((a, b) => a.room.length - b.room.length || Number(!a.store) - Number(!b.store))) {
    const nodesOf = (holds: (other: Subject) => boolean): string[] =>
      [...homes].flatMap(([other, node]) => (holds(other) ? node : []));
    const avoided = nodesOf((other) => areRivals(one, other) && (one.cluster !== null || share(one, other)));
    const wanted = nodesOf((other) => share(one, other) && !areRivals(one, other));
    const possible = [one.live[0]!.machine, ...one.room.map(({ machine }) => machine)];
    // Nothing tells whether two unknown programs on one volume are twins, or an application and its worker.
    if (!one.store && services.some((other) => other !== one && areRivals(one, other) && share(one, other))) continue;
    const home = [...(one.store ? [] : wanted), ...possible].find(
      (node) => possible.includes(node) && !avoided.includes(node),
    );
    if (home) homes.set(one, home);
  }
  return new Map([...homes].map(([{ id }, node]) => [id, node]));
}
