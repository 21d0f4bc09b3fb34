/** Returns the display names of tasks, containers and IP addresses, for captions and findings. */
import { t } from '@lingui/core/macro';
import type { ContainerAt } from '../../protocol/finding.ts';
import type { AddressOwner, AddressOwners } from '../../protocol/network-view.ts';
import { isNumbered, withoutIds } from '../../protocol/task-slot.ts';

export const onNode = (name: string, node: string): string => t`${name} on ${node}`;

/** Names a task. A global task has no slot number, so its node is added; without one, the name is capitalised. */
export function taskName(task: string, node: string | null | undefined): string {
  if (isNumbered(task)) return task;
  const service = task;
  return node ? onNode(task, node) : t`A task of ${service}`;
}

/** Names a container by its task, if it has one. `shorten` may drop the prefix of a stack. */
export function containerTitle({ container, machine }: ContainerAt, shorten = (name: string): string => name): string {
  const name = withoutIds(container);
  return name === container ? name : taskName(shorten(name), machine);
}

/** Adds the owner to an address, which may have a port: `10.0.1.3:80 (an earlier task of web)`. */
export function addressName(address: string, owners: AddressOwners | null | undefined): string {
  const owner = owners && ownerText(owners);
  return owner ? `${address} (${owner})` : address;
}

function ownerText({ now, before }: AddressOwners): string {
  if (!now) return before ? formerText(before) : '';
  const current = currentText(now);
  if (!before || workloadOf(before) === workloadOf(now)) return current;
  const earlier = workloadOf(before);
  return t`now ${current}, earlier ${earlier}`;
}

function currentText(owner: AddressOwner): string {
  const { name } = owner;
  if (owner.is === 'task') return taskName(name, owner.node);
  if (owner.is === 'balancer') return t`the load balancer on ${name}`;
  return owner.is === 'vip' ? t`the VIP of ${name}` : name;
}

function formerText(owner: AddressOwner): string {
  const name = workloadOf(owner);
  if (owner.is === 'task') return t`an earlier task of ${name}`;
  return owner.is === 'vip' ? t`the former VIP of ${name}` : t`a former address of ${name}`;
}

const workloadOf = ({ is, name }: AddressOwner): string => (is === 'task' ? name.replace(/\.\d+$/, '') : name);

/** Explains a call to an address that has been given up, and is otherwise empty. `caller` is null for the user. */
export function staleAddressText(owners: AddressOwners | null | undefined, caller: string | null): string {
  if (!owners || owners.now) return '';
  return caller
    ? t`${caller} still calls that address, although it is no longer in use.`
    : t`Nothing has that address now.`;
}
