/**
 * Applies the flags of `service update` to a copy of the spec: every `--x-add` and `--x-rm`, and every flag that
 * replaces a value. The steps that need the daemon (networks, secrets, configs) are in `update.ts`.
 * Source: `cli: cli/command/service/update.go` (`updateService` and its parts).
 */

import type {
  ContainerSpec,
  GenericResource,
  Mount,
  PortConfig,
  ServiceSpec,
  TaskSpec,
} from '../../../docker/engine-api.ts';
import { encode } from '../../../docker/go-types/encode.ts';
import { dnsConfig, healthConfig, placement } from '../../../docker/go-types/swarm.ts';
import type { Process } from '../../../shell/process.ts';
import type { ParsedFlags } from '../../flags/flag-set.ts';
import { updatedCapabilities } from '../../opts/capability.ts';
import { cut } from '../../opts/cut.ts';
import { parseGenericResources } from '../../opts/generic-resource.ts';
import { toHostsLine } from '../../opts/host-entry.ts';
import { sortedRecord, toRecord, withInheritedValue } from '../../opts/key-value.ts';
import { withAbsoluteSource } from '../../opts/mount.ts';
import { portKey } from '../../opts/port.ts';
import { withoutEmpty } from '../../spec/omit-empty.ts';
import { CommandFailure, orFail } from '../client.ts';
import { logDriverOf, restartPolicyOf, setsAny, updateConfigOf } from './create-spec.ts';
import { updatedFields } from './field-flags.ts';
import { updateOnly as only, shared } from './service-flags.ts';

/** Applies all flags that need no daemon. Throws `CommandFailure` for the first error. */
export function updateSpec(before: ServiceSpec, flags: ParsedFlags, process: Process): ServiceSpec {
  return new SpecUpdate(before, flags, process).apply();
}

class SpecUpdate {
  readonly spec: ServiceSpec;
  readonly #flags: ParsedFlags;
  readonly #process: Process;

  constructor(before: ServiceSpec, flags: ParsedFlags, process: Process) {
    this.spec = {
      ...before,
      TaskTemplate: { ...before.TaskTemplate, ContainerSpec: { ...before.TaskTemplate.ContainerSpec } },
    };
    this.#flags = flags;
    this.#process = process;
  }

  apply(): ServiceSpec {
    this.#labels();
    this.#container();
    this.#mounts();
    this.#limits();
    this.#genericResources();
    this.#restartAndPlacement();
    this.#replicas();
    this.#updateAndRollback();
    this.#endpoint();
    this.#dnsAndHosts();
    if (this.#flags.get(shared.logDriver) !== '') this.#task.LogDriver = logDriverOf(this.#flags);
    if (this.#flags.get(only.force)) this.#task.ForceUpdate = (this.#task.ForceUpdate ?? 0) + 1;
    this.#health();
    this.#capabilities();
    return this.spec;
  }

  get #task(): TaskSpec {
    return this.spec.TaskTemplate;
  }

  get #containerSpec(): ContainerSpec {
    return this.spec.TaskTemplate.ContainerSpec!;
  }

  #changed(...flags: readonly { name: string }[]): boolean {
    return flags.some(({ name }) => this.#flags.changed(name));
  }

  #labels(): void {
    const flags = this.#flags;
    this.spec.Labels = mergedRecord(this.spec.Labels, flags.get(only.labelRm), flags.get(only.labelAdd));
    const container = this.#containerSpec;
    container.Labels = mergedRecord(
      container.Labels,
      flags.get(only.containerLabelRm),
      flags.get(only.containerLabelAdd),
    );
  }

  /** Fields that a flag simply replaces. */
  #container(): void {
    const flags = this.#flags;
    const container = this.#containerSpec;
    if (this.#changed(only.image)) container.Image = flags.get(only.image);
    if (this.#changed(only.args)) container.Args = flags.get(only.args);
    if (this.#changed(shared.entrypoint)) container.Command = flags.get(shared.entrypoint);
    container.Env = this.#environment(container.Env ?? []);
    Object.assign(container, updatedFields('container', flags, container));
    const removedSysctls = Object.keys(toRecord(flags.get(only.sysctlRm)));
    container.Sysctls = mergedRecord(container.Sysctls, removedSysctls, flags.get(only.sysctlAdd));
    container.Ulimits = this.#ulimits(container.Ulimits ?? []);
  }

  #environment(before: string[]): string[] {
    const removed = new Set(this.#flags.get(only.envRm));
    const nameOf = (variable: string): string => cut(variable, '=').head;
    const variables = new Map(
      before.filter((variable) => !removed.has(nameOf(variable))).map((variable) => [nameOf(variable), variable]),
    );
    for (const added of this.#flags.get(only.envAdd)) {
      variables.set(nameOf(added), withInheritedValue(added, this.#process.env));
    }
    return [...variables.values()];
  }

  #ulimits(before: NonNullable<ContainerSpec['Ulimits']>): ContainerSpec['Ulimits'] {
    const removed = Object.keys(toRecord(this.#flags.get(only.ulimitRm)));
    const limits = new Map(before.filter(({ Name }) => !removed.includes(Name)).map((limit) => [limit.Name, limit]));
    for (const limit of this.#flags.get(only.ulimitAdd)) limits.set(limit.Name, limit);
    return [...limits.values()].sort((a, b) => (a.Name < b.Name ? -1 : 1));
  }

  #mounts(): void {
    const mounts = new Map<string, Mount>();
    for (const mount of this.#flags.get(only.mountAdd)) {
      if (mounts.has(mount.Target ?? '')) throw new CommandFailure('duplicate mount target');
      mounts.set(mount.Target ?? '', withAbsoluteSource(mount, this.#process.cwd));
    }
    for (const mount of this.#containerSpec.Mounts ?? []) {
      if (!mounts.has(mount.Target ?? '')) mounts.set(mount.Target ?? '', mount);
    }
    for (const target of this.#flags.get(only.mountRm)) mounts.delete(target);
    const key = ({ Source = '', Target = '' }: Mount): string => `${Source}\0${Target}`;
    this.#containerSpec.Mounts = [...mounts.values()].sort((a, b) => (key(a) < key(b) ? -1 : 1));
  }

  #limits(): void {
    const { Limits, Reservations } = this.#task.Resources ?? {};
    const limits = updatedFields('limits', this.#flags, Limits);
    const reservations = updatedFields('reservations', this.#flags, Reservations);
    if (!setsAny(limits) && !setsAny(reservations)) return;
    this.#task.Resources = {
      Limits: withoutEmpty({ ...Limits, ...limits }),
      Reservations: withoutEmpty({ ...Reservations, ...reservations }),
    };
  }

  #genericResources(): void {
    if (!this.#changed(only.genericResourceAdd, only.genericResourceRm)) return;
    const reservations = { ...this.#task.Resources?.Reservations };
    const added = orFail(parseGenericResources([...this.#flags.get(only.genericResourceAdd)]));
    const resources = new Map<string, GenericResource>();
    for (const resource of [...(reservations.GenericResources ?? []), ...added]) {
      if ('DiscreteResourceSpec' in resource) resources.set(resource.DiscreteResourceSpec.Kind ?? '', resource);
    }
    for (const kind of this.#flags.get(only.genericResourceRm)) {
      if (!resources.delete(kind)) throw new CommandFailure(`could not find generic-resource \`${kind}\` to remove it`);
    }
    reservations.GenericResources = [...resources.values()];
    this.#task.Resources = { ...this.#task.Resources, Reservations: withoutEmpty(reservations) };
  }

  #restartAndPlacement(): void {
    const { RestartPolicy, Placement } = this.#task;
    const restart = restartPolicyOf(updatedFields('restart', this.#flags, RestartPolicy), RestartPolicy);
    if (restart) this.#task.RestartPolicy = restart;
    const fields = updatedFields('placement', this.#flags, Placement);
    if (this.#changed(only.placementPrefAdd, only.placementPrefRm)) {
      const removed = this.#flags.get(only.placementPrefRm).map(({ Spread }) => Spread?.SpreadDescriptor);
      const kept = (Placement?.Preferences ?? []).filter(({ Spread }) => !removed.includes(Spread?.SpreadDescriptor));
      fields.Preferences = [...kept, ...this.#flags.get(only.placementPrefAdd)];
    }
    if (setsAny(fields)) this.#task.Placement = encode(placement, Placement, fields);
  }

  #replicas(): void {
    if (!this.#changed(shared.replicas)) return;
    if (!this.spec.Mode.Replicated) throw new CommandFailure('replicas can only be used with replicated mode');
    this.spec.Mode = { Replicated: { Replicas: this.#flags.get(shared.replicas) ?? 0 } };
  }

  #updateAndRollback(): void {
    const { UpdateConfig, RollbackConfig } = this.spec;
    const update = updateConfigOf('update', updatedFields('update', this.#flags, UpdateConfig), UpdateConfig);
    if (update) this.spec.UpdateConfig = update;
    const rollback = updateConfigOf('rollback', updatedFields('rollback', this.#flags, RollbackConfig), RollbackConfig);
    if (rollback) this.spec.RollbackConfig = rollback;
  }

  #endpoint(): void {
    const flags = this.#flags;
    const before = this.spec.EndpointSpec;
    const fields = updatedFields('endpoint', flags, before);
    if (this.#changed(only.publishAdd, only.publishRm))
      fields.Ports = changedPorts(before?.Ports ?? [], flags.get(only.publishRm), flags.get(only.publishAdd));
    if (setsAny(fields)) this.spec.EndpointSpec = withoutEmpty({ ...before, ...fields });
  }

  #dnsAndHosts(): void {
    const flags = this.#flags;
    const container = this.#containerSpec;
    const dns = updatedFields('dns', flags, container.DNSConfig);
    if (setsAny(dns)) {
      // A change to one of the lists sorts them all, and removes their duplicates.
      const lists = Object.entries({ ...container.DNSConfig, ...dns });
      const sets = lists.map(([name, entries]) => [name, [...new Set(entries)].sort()]);
      container.DNSConfig = encode(dnsConfig, Object.fromEntries(sets));
    }
    if (this.#changed(only.hostAdd, only.hostRm)) {
      container.Hosts = changedHosts(container.Hosts ?? [], flags.get(only.hostRm), flags.get(only.hostAdd));
    }
  }

  #health(): void {
    const flags = this.#flags;
    const container = this.#containerSpec;
    const before = container.Healthcheck;
    const fields = updatedFields('health', flags, before);
    const command = flags.get(shared.healthCmd);
    if (this.#changed(shared.healthCmd)) fields.Test = command === '' ? [] : ['CMD-SHELL', command];
    if (flags.get(shared.noHealthcheck)) {
      if (setsAny(fields)) throw new CommandFailure('--no-healthcheck conflicts with --health-* options');
      container.Healthcheck = { Test: ['NONE'] };
    } else if (setsAny(fields) || this.#changed(shared.noHealthcheck)) {
      container.Healthcheck = encode(healthConfig, before, before?.Test?.[0] === 'NONE' ? { Test: [] } : {}, fields);
    }
  }

  #capabilities(): void {
    if (!this.#changed(shared.capAdd, shared.capDrop)) return;
    const container = this.#containerSpec;
    const now = { add: container.CapabilityAdd ?? [], drop: container.CapabilityDrop ?? [] };
    const next = updatedCapabilities(now, this.#flags.get(shared.capAdd), this.#flags.get(shared.capDrop));
    container.CapabilityAdd = next.add;
    container.CapabilityDrop = next.drop;
  }
}

/** Applies removals, then `KEY=value` additions, and returns a record sorted by key. */
function mergedRecord(
  before: Record<string, string> | undefined,
  removed: readonly string[],
  added: readonly string[],
): Record<string, string> {
  const kept = Object.entries(before ?? {}).filter(([key]) => !removed.includes(key));
  return sortedRecord(new Map([...kept, ...Object.entries(toRecord(added))]));
}

/** A port is removed by target, protocol and mode, regardless of its published port. */
function changedPorts(
  before: PortConfig[],
  removed: readonly PortConfig[],
  added: readonly PortConfig[],
): PortConfig[] {
  const target = ({ TargetPort, Protocol, PublishMode }: PortConfig): string =>
    `${TargetPort}/${Protocol || 'tcp'}/${PublishMode || 'ingress'}`;
  const ports = new Map(before.map((port) => [portKey(port), port]));
  const gone = new Set(removed.map(target));
  const kept = [...ports.values()].filter((port) => !gone.has(target(port)));
  const fresh = added.filter((port) => !ports.has(portKey(port)));
  return [...kept, ...fresh].sort((a, b) => (portKey(a) < portKey(b) ? -1 : 1));
}

/** Entries are `address name [alias...]`; a removal takes one name out, from one address or from all. */
function changedHosts(before: string[], removed: readonly string[], added: readonly string[]): string[] {
  const removals = removed.map((entry) => cut(entry, ':'));
  const kept = before.flatMap((entry) => {
    const [address = '', ...names] = entry.split(/\s+/).filter((part) => part !== '');
    const left = names.filter(
      (name) => !removals.some(({ head, rest }) => head === name && (!rest || rest === address)),
    );
    return left.length === 0 ? [] : [`${address} ${left.join(' ')}`];
  });
  return [...new Set([...kept, ...added.map(toHostsLine)])];
}
