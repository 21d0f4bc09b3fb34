/**
 * The input of every part of `supplyHosts`, and the helpers with which an import records its assumptions. An assumption
 * is a value that the import makes up for the stack, under an id such as `bind:/srv/data`. The user can replace it by a
 * choice with the same id.
 */
import { t } from '@lingui/core/macro';
import type { ServiceSpec } from '../../../docker/engine-api.ts';
import { CallError } from '../../../protocol/call-error.ts';
import type { Assumption, AssumptionKind } from '../../../protocol/import.ts';
import type { Start } from '../../../protocol/start.ts';

export type Choices = Readonly<Record<string, string>>;

export interface HostNeeds {
  /** As `docker stack deploy` sends them. */
  specs: readonly ServiceSpec[];
  choices: Choices;
  /** The user has described the nodes, so their names, labels and sizes stay as they are. */
  keepsNodes: boolean;
  /** The user has given the number of nodes. */
  keepsCount?: boolean;
}

/** A scenario with what a stack needs, and the assumptions that were made for it. */
export interface Supplied {
  start: Start;
  assumptions: Assumption[];
}

/** `users` are the services that rely on it, as their specs or as their names in the stack file. */
export function assumed(
  kind: AssumptionKind,
  name: string,
  value: string,
  users: readonly (ServiceSpec | string)[],
  options?: readonly string[],
): Assumption {
  const services = [...new Set(users.map((user) => (typeof user === 'string' ? user : nameInFile(user))))];
  return { id: `${kind}:${name}`, kind, name, value, ...(options && { options }), services };
}

function nameInFile({ Name = '', Labels }: ServiceSpec): string {
  const stack = Labels['com.docker.stack.namespace'];
  return stack ? Name.slice(stack.length + 1) : Name;
}

/** Returns the user's choice, or undefined. Throws if it is none of the options. */
export function chosen<Option extends string>(
  choices: Choices,
  id: string,
  options: readonly Option[],
): Option | undefined {
  const value = choices[id];
  const found = options.find((option) => option === value);
  if (value === undefined || found !== undefined) return found;
  const allowed = options.join(', ');
  throw new CallError(t`${id} cannot be "${value}". Choose one of: ${allowed}.`);
}

export function addTo<Item>(lists: Map<string, Item[]>, key: string, item: Item): void {
  lists.set(key, [...(lists.get(key) ?? []), item]);
}

export const isGlobal = ({ Mode }: ServiceSpec): boolean => Mode.Global !== undefined || Mode.GlobalJob !== undefined;

/** The tasks that run at once. A global service counts as one. */
export const replicasOf = ({ Mode }: ServiceSpec): number =>
  Mode.Replicated?.Replicas ?? Mode.ReplicatedJob?.MaxConcurrent ?? 1;
