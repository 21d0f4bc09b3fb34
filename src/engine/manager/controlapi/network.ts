/** Networks of the swarm: create, list, remove. `swarmkit: manager/controlapi/network.go` */
import { type Network, type NetworkSpec, NO_META, TaskState } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { type ControlFailure, refuse } from './control-errors.ts';
import type { ControlResult, Filters } from './control-request.ts';
import { hasLabels, startsWith } from './list-filters.ts';
import { validateNetworkSpec } from './validate-network.ts';
import { needsIngress } from './validate-references.ts';
import type { WriteContext } from './write-context.ts';

export function listNetworks(reader: StoreReader, filters: Filters): Network[] {
  return [...reader.all('network')].filter(({ id, spec }) => {
    const { name, labels } = spec.annotations;
    return startsWith(filters, 'name', name) && startsWith(filters, 'id', id) && hasLabels(filters, 'label', labels);
  });
}

export function createNetwork({ tx, leader }: WriteContext, spec: NetworkSpec): ControlResult {
  const error = validateNetworkSpec(spec) ?? checkIngressIsOne(tx, spec);
  if (error) return error;
  const { name } = spec.annotations;
  if (tx.byName('network', name)) return refuse('Unknown', 'name conflicts with an existing object');
  const id = leader.newId(`network ${name}`);
  leader.begin('network.created', [`network:${id}`], {
    name,
    driver: spec.driver,
    ...(spec.ingress && { isIngress: true }),
  });
  tx.create({ kind: 'network', id, meta: NO_META, spec, allocated: null, predefined: false });
  return { ok: true, value: { id } };
}

function checkIngressIsOne(reader: StoreReader, spec: NetworkSpec): ControlFailure | null {
  if (!spec.ingress) return null;
  for (const network of reader.all('network')) {
    if (network.spec.ingress) return refuse('AlreadyExists', `ingress network (${network.id}) is already present`);
  }
  return null;
}

export function removeNetwork({ tx, leader }: WriteContext, network: Network): ControlResult {
  const { id } = network;
  const { name } = network.spec.annotations;
  if (network.predefined)
    return refuse('FailedPrecondition', `network ${id} (${name}) is a swarm predefined network and cannot be removed`);
  const error = network.spec.ingress ? checkIngressUnused(tx) : checkUnused(tx, id);
  if (error) return error;
  leader.begin('network.removed', [`network:${id}`], { name });
  tx.remove('network', id);
  return { ok: true, value: null };
}

function checkIngressUnused(reader: StoreReader): ControlFailure | null {
  for (const service of reader.all('service')) {
    if (needsIngress(service.spec))
      return refuse(
        'FailedPrecondition',
        `ingress network cannot be removed because service ${service.id} depends on it`,
      );
  }
  return null;
}

function checkUnused(reader: StoreReader, id: string): ControlFailure | null {
  for (const service of reader.all('service')) {
    if (service.spec.task.networks.some(({ target }) => target === id))
      return refuse('FailedPrecondition', `network ${id} is in use by service ${service.id}`);
  }
  for (const task of reader.all('task')) {
    const isWanted = task.desiredState <= TaskState.running && task.status.state <= TaskState.running;
    if (isWanted && task.networks.some(({ networkId }) => networkId === id))
      return refuse('FailedPrecondition', `network ${id} is in use by task ${task.id}`);
  }
  return null;
}
