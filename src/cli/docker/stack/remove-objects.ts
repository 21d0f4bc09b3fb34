/**
 * Removes a stack's objects one by one and reports each. An error does not stop the others.
 * Source: `cli: cli/command/stack/swarm/remove.go`.
 */

import type { Service } from '../../../docker/engine-api.ts';
import { describeOrRethrow } from '../client.ts';
import type { CommandContext } from '../command.ts';

export interface Removable {
  id: string;
  name: string;
}

export type RemovableKind = 'service' | 'secret' | 'config' | 'network';

/** True if all are gone. */
export async function removeObjects(
  context: CommandContext,
  kind: RemovableKind,
  objects: readonly Removable[],
): Promise<boolean> {
  let allRemoved = true;
  for (const { id, name } of objects) {
    context.out(`Removing ${kind} ${name}\n`);
    try {
      await context.api.delete(`/${kind}s/${id}`);
    } catch (error) {
      const line = describeOrRethrow(error);
      // Docker ends this line with no newline.
      context.err(`Failed to remove ${kind} ${id}: ${line}`);
      allRemoved = false;
    }
  }
  return allRemoved;
}

/** Services by name, the order in which they are removed. */
export function removableServices(services: readonly Service[]): Removable[] {
  const named = services.map(({ ID, Spec }) => ({ id: ID, name: Spec.Name ?? '' }));
  return named.sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
}
