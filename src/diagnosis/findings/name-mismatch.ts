/** Compares a name that DNS did not know with the names that the caller could have used. */
import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { NameMismatch } from '../../protocol/mismatch.ts';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { isNamed } from '../assessment/requests.ts';

/** `networks` are the ids of the caller's networks, and `id` is its service's. */
export function nameMismatchOf(
  given: string,
  caller: { id?: string | undefined; networks?: readonly { id: string }[] | undefined },
  { services, commands }: Snapshot,
): NameMismatch {
  const shared = ({ networks = [] }: ServiceView) =>
    networks.filter(({ id }) => caller.networks?.some((own) => own.id === id));
  const nameOf = (service: ServiceView): string => shared(service)[0]?.aliases[0] ?? service.name;
  const reachable = services.filter((service) => service.id !== caller.id && shared(service).length > 0);
  const known = reachable.map(nameOf);
  const spellings = suggestSpellings(given, [...known, ...reachable.map(({ name }) => name)]);
  const isContainerName = ({ id }: ServiceView): boolean =>
    commands?.deployed.some((one) => one.id === id && one.containerName === given) ?? false;
  const candidates: [NonNullable<NameMismatch['meant']>['by'], string[]][] = [
    ['container-name', services.filter(isContainerName).map(nameOf)],
    ['network', services.filter((one) => isNamed(one, given) && shared(one).length === 0).map(({ name }) => name)],
    ['task', reachable.filter((one) => isNamed(one, given.replace(/[._-]\d+$/, ''))).map(nameOf)],
    ['spelling', spellings],
    ['image', reachable.filter(({ image }) => image.replace(/^.*\/|[:@].*$/g, '') === given).map(nameOf)],
  ];
  // A service of that name that is missing from DNS has no task, which other findings explain.
  const isRight = services.some((one) => isNamed(one, given) && shared(one).length > 0);
  const [by, [name] = []] = (!isRight && candidates.find(([, names]) => names.length === 1)) || [];
  return { of: 'name', given, known: isRight ? [] : known, ...(by && name && { meant: { name, by } }) };
}
