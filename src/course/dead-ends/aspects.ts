/**
 * Reduces a snapshot to aspects: key-value pairs, such as `power node2: yes`, that a lesson's steps rely on. `drift.ts`
 * compares them to notice that the student has changed something that the lesson did not ask for.
 */

import { TRAITS } from '../../diagnosis/findings/finding-traits.ts';
import type { Finding } from '../../protocol/finding.ts';
import type { MachineView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { isStoreVisible } from '../goals/state-checks.ts';

/** The aspects that a command or a fault changes directly. The most disruptive come first. */
export const SETTING_ASPECTS = [
  'host',
  'power',
  'daemon',
  'cable',
  'member',
  'node',
  'service',
  'network',
  'link',
  'firewall',
  'role',
  'availability',
  'replicas',
  'image',
  'spec',
  'labels',
  'hardware',
  'clients',
] as const;

/** The aspects that follow from the settings, some seconds later. */
export const EFFECT_ASPECTS = ['locked', 'failing', 'container', 'leader', 'tasks'] as const;

export type AspectKind = (typeof SETTING_ASPECTS)[number] | (typeof EFFECT_ASPECTS)[number];

/** The kind, and then the names that it is about: `power node2`, `link node1 node2`, `tasks web node3`. */
export type AspectKey = `${AspectKind}${string}`;

/** The value of each aspect, as saved with the lesson. A key is absent if its object is missing or cannot be seen. */
export type Aspects = Readonly<Partial<Record<AspectKey, string>>>;

export const [YES, NO] = ['yes', 'no'];

export function parseAspectKey(key: AspectKey): { kind: AspectKind; names: string[] } {
  const [kind, ...names] = key.split(' ');
  return { kind: kind as AspectKind, names };
}

/** The aspects that are read from the managers' Raft store, and those that are read from the hosts. */
const IN_STORE: readonly AspectKind[] = ['node', 'service', 'network', 'failing', 'tasks'];
const ON_HOSTS: readonly AspectKind[] = ['host', 'link', 'container'];

export const isInStore = (kind: AspectKind): boolean => IN_STORE.includes(kind);

/** Returns true if the absence of such a key means "no", and not "unknown". */
export const isAbsenceNo = (kind: AspectKind): boolean => IN_STORE.includes(kind) || ON_HOSTS.includes(kind);

/** Returns false for an aspect in the managers' store while no manager can be asked. */
export const isVisible = (kind: AspectKind, snapshot: Snapshot): boolean =>
  !isInStore(kind) || isStoreVisible(snapshot);

export const isServiceFailure = ({ code, subject }: Finding): boolean =>
  subject.kind === 'service' && TRAITS[code].failure !== null;

type Entry = readonly [AspectKey, string];

export function aspectsOf(snapshot: Snapshot): Aspects {
  const { machines, services, tasks, quorum, network, networks = [], links = [], findings = [] } = snapshot;
  // A node that is joining has no name until its agent has registered.
  const nodes = snapshot.nodes.filter(({ machine }) => machine);
  const entries: Entry[] = [
    ...machines.flatMap(hostAspects),
    // A host that has joined again has an old entry too, which must not hide its present one.
    ...nodes
      .filter(({ id, machine }) => {
        const presentId = machines.find(({ name }) => name === machine)?.nodeId ?? id;
        return presentId === id;
      })
      .flatMap(({ machine, role, becomes, availability, labels }): Entry[] => [
        [`role ${machine}`, becomes ?? role],
        [`availability ${machine}`, availability],
        [`labels ${machine}`, JSON.stringify(labels)],
      ]),
    ...nodes.map(({ machine }): Entry => [`node ${machine}`, YES]),
    ...services.flatMap((service) => serviceAspects(service, snapshot)),
    ...networks.map(({ name }): Entry => [`network ${name}`, YES]),
    ...links.map(({ from, to }): Entry => [`link ${from} ${to}`, YES]),
    ...findings.filter(isServiceFailure).map(({ subject }): Entry => [`failing ${subject.name}`, YES]),
    ...tasks
      .filter(({ state, desiredState }) => state === 'running' && desiredState === 'running')
      .map(({ serviceName, machine }): Entry => [`tasks ${serviceName} ${machine}`, YES]),
    // The `ambient` load is that of the background clients.
    ['clients', yesOrNo(network?.loads.some(({ ambient, running }) => ambient && running) ?? false)],
  ];
  if (quorum?.leader) entries.push(['leader', quorum.leader]);
  return Object.fromEntries(entries);
}

const yesOrNo = (is: boolean): string => (is ? YES : NO);

function hostAspects(machine: MachineView): Entry[] {
  const { name, power, daemon, cable, swarm, closedPorts, mtu, containers } = machine;
  const { paused = false, diskFull = false, diskSync, clockRate } = machine.troubles ?? {};
  const entries: Entry[] = [
    [`host ${name}`, YES],
    [`power ${name}`, yesOrNo(power)],
    [`cable ${name}`, yesOrNo(cable)],
    [`firewall ${name}`, closedPorts.length > 0 ? JSON.stringify(closedPorts) : NO],
    [`hardware ${name}`, JSON.stringify([mtu, diskFull, diskSync, clockRate])],
    ...containers
      .filter(({ taskId, state }) => taskId === null && state === 'running')
      .map((container): Entry => [`container ${container.name} ${name}`, YES]),
  ];
  if (power) entries.push([`daemon ${name}`, paused ? 'paused' : yesOrNo(daemon !== 'stopped')]);
  if (power && daemon === 'running' && swarm !== 'pending')
    entries.push([`member ${name}`, yesOrNo(swarm !== 'inactive')], [`locked ${name}`, yesOrNo(swarm === 'locked')]);
  // A manager that is off or still starting has the swarm on its disk.
  else if (machine.raft ?? machine.storedLog) entries.push([`member ${name}`, YES]);
  return entries;
}

function serviceAspects(service: ServiceView, { networks = [] }: Snapshot): Entry[] {
  const { name, mode, image, desired, ports, mounts, healthCheck } = service;
  const attached = service.networks?.map(({ id }) => networks.find((network) => network.id === id)?.name);
  // A published port that Swarm chooses arrives later than the command, so only the targets count.
  const spec = [mode, ports.map(({ target }) => target), attached, mounts, healthCheck];
  return [
    [`service ${name}`, YES],
    [`image ${name}`, image.replace(/@.*/, '')],
    [`spec ${name}`, JSON.stringify(spec)],
    ...(mode === 'replicated' ? [[`replicas ${name}`, String(desired)] as const] : []),
  ];
}
