/**
 * Finds a stack's objects by label, and validates stack names.
 * Source: `cli: cli/command/stack/swarm/common.go, common.go`.
 */

import type { Config, Network, Secret, Service, Task } from '../../../docker/engine-api.ts';
import { quote } from '../../../lib/go-template/go-strconv.ts';
import { namespaceLabel } from '../../compose/namespace.ts';
import type { Filters } from '../../flags/flag-types.ts';
import { CommandFailure, type DockerClient, filtersQuery } from '../client.ts';
import type { CompleteWord } from '../command.ts';
import { quietly } from '../completion.ts';

/** Returns the filters that select only the stack's objects. */
export function stackFilters(stack: string, filters: Filters = {}): string | undefined {
  return filtersQuery({ ...filters, label: [...(filters.label ?? []), `${namespaceLabel}=${stack}`] });
}

export function stackServicesOf(api: DockerClient, stack: string): Promise<Service[]> {
  return api.get('/services', { filters: stackFilters(stack) });
}

export function stackNetworksOf(api: DockerClient, stack: string): Promise<Network[]> {
  return api.get('/networks', { filters: stackFilters(stack) });
}

export function stackSecretsOf(api: DockerClient, stack: string): Promise<Secret[]> {
  return api.get('/secrets', { filters: stackFilters(stack) });
}

export function stackConfigsOf(api: DockerClient, stack: string): Promise<Config[]> {
  return api.get('/configs', { filters: stackFilters(stack) });
}

export function stackTasksOf(api: DockerClient, stack: string): Promise<Task[]> {
  return api.get('/tasks', { filters: stackFilters(stack) });
}

/** Returns all stack services counted by stack. Fails if one has lost its label. */
export async function allStacks(api: DockerClient): Promise<Map<string, number>> {
  const services = await api.get<Service[]>('/services', { filters: filtersQuery({ label: [namespaceLabel] }) });
  const stacks = new Map<string, number>();
  for (const { ID, Spec } of services) {
    const stack = Spec.Labels?.[namespaceLabel];
    if (stack === undefined) throw new CommandFailure(`cannot get label ${namespaceLabel} for service ${ID}`);
    stacks.set(stack, (stacks.get(stack) ?? 0) + 1);
  }
  return stacks;
}

/** Names of stacks. */
export const completeStacks: CompleteWord = ({ api }) => quietly(async () => [...(await allStacks(api)).keys()]);

/** A name cannot consist of only spaces and quotes. */
export function checkStackName(name: string): void {
  if (/^[\s"']*$/.test(name)) throw new CommandFailure(`invalid stack name: ${quote(name)}`);
}
