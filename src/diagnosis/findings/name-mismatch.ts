/** Compares a name that DNS did not know, or `localhost`, with the names that the caller could have used. */
import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { LoopbackMismatch, NameMismatch } from '../../protocol/mismatch.ts';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { isNamed } from '../assessment/requests.ts';

/** `networks` are the ids of the caller's networks, and `id` is its service's. */
export interface Caller {
  id?: string | undefined;
  networks?: readonly { id: string }[] | undefined;
}

const sharedNetworks = (caller: Caller, { networks = [] }: ServiceView): NonNullable<ServiceView['networks']> =>
  networks.filter(({ id }) => caller.networks?.some((own) => own.id === id));

const nameFor = (caller: Caller, service: ServiceView): string =>
  sharedNetworks(caller, service)[0]?.aliases[0] ?? service.name;

/** Names the variable only if no other may have given the address. */
function variableOf(
  { id }: Caller,
  host: string,
  port: number | null,
  { services }: Pick<Snapshot, 'services'>,
): { variable?: string } {
  const all = services.find((one) => one.id === id)?.hostVariables ?? [];
  const fitting = all.filter((one) => one.host === host && (port === null || (one.port ?? port) === port));
  const [variable, another] = new Set(fitting.map((one) => one.variable));
  return variable && !another ? { variable } : {};
}

export function loopbackMismatchOf(port: number | null, caller: Caller, { services }: Snapshot): LoopbackMismatch {
  const [server, another] = services.filter(
    (one) => one.id !== caller.id && one.storePort === port && sharedNetworks(caller, one).length > 0,
  );
  return {
    ...variableOf(caller, 'localhost', port, { services }),
    ...(server && !another && { meant: nameFor(caller, server) }),
  };
}

export function nameMismatchOf(given: string, caller: Caller, { services, commands }: Snapshot): NameMismatch {
  const shared = (service: ServiceView) => sharedNetworks(caller, service);
  const nameOf = (service: ServiceView): string => nameFor(caller, service);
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
  return {
    of: 'name',
    given,
    ...(!isRight && variableOf(caller, given, null, { services })),
    known: isRight ? [] : known,
    ...(by && name && { meant: { name, by } }),
  };
}
