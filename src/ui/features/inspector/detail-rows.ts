/** Builds the rows of the inspector's Details tab. `main` is shown, `more` opens on demand. Empty rows are dropped. */

import { plural, t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { isWanted } from '../../../diagnosis/facts/situation/task-index.ts';
import type { Inspected } from '../../../diagnosis/why/inspected.ts';
import { settingRows } from '../../../diagnosis/words/cluster-settings.ts';
import {
  errorText,
  nodeStateText,
  shortContainerName,
  shortId,
  shortImageName,
  taskStateText,
  withoutPrefixLength,
} from '../../../diagnosis/words/docker-terms.ts';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import type { Micros, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type {
  ClusterView,
  ContainerView,
  MachineView,
  NodeView,
  QuorumView,
  ServiceView,
  Snapshot,
  SwarmNetworkView,
  TaskStateName,
  TaskView,
} from '../../../protocol/snapshot.ts';
import type { TaskLoad } from '../../../protocol/task-load.ts';
import { hasSlot } from '../../../protocol/task-slot.ts';
import { timeText } from '../../narration/time-text.ts';
import { heldText } from '../../state/held-data.ts';
import { openHostPorts, portText } from '../../state/host-ports.ts';
import { amountText, reservationsOf, reservedByNode, reservedName, shareText } from '../../state/reservations.ts';
import { locateTask, machineNamed, nodeWithId, refName, taskName, taskWithId } from '../../state/rows.ts';
import { loadOf, loadsOn, percentText, queueText, totalOf } from '../../state/task-loads.ts';

export interface DetailValue {
  text: string;
  /** The object that a click selects. */
  ref?: ObjectRef;
}

export interface DetailRow {
  name: string;
  values: readonly DetailValue[];
  style?: 'mono' | 'error';
}

export interface DetailRows {
  main: DetailRow[];
  more: DetailRow[];
}

/** Longer lists end with a count. */
const MAX_VALUES = 24;

type Text = string | false | null | undefined;
const row = (name: string, ...texts: Text[]): DetailRow => ({
  name,
  values: texts.flatMap((text) => (text ? [{ text }] : [])),
});
const mono = (name: string, ...texts: Text[]): DetailRow => ({ ...row(name, ...texts), style: 'mono' });
const pairs = (labels: Readonly<Record<string, string>> = {}): string[] =>
  Object.entries(labels).map(([key, value]) => `${key}=${value}`);
const nodeLink = (name: string): DetailValue => ({ text: name, ref: `machine:${name}` });
const taskLink = (task: TaskView): DetailValue => ({ text: taskName(task), ref: `task:${task.id}` });
const time = (at: Micros | null): Text => at !== null && timeText(at);

function links(name: string, values: readonly DetailValue[]): DetailRow {
  const count = values.length - MAX_VALUES;
  return { name, values: count > 0 ? [...values.slice(0, MAX_VALUES), { text: t`and ${count} more` }] : values };
}

export function detailRowsOf(snapshot: Snapshot, inspected: Inspected): DetailRows {
  const { main, more } = allRows(snapshot, inspected);
  const isSet = ({ values }: DetailRow) => values.length > 0;
  return { main: main.filter(isSet), more: more.filter(isSet) };
}

function allRows(snapshot: Snapshot, inspected: Inspected): DetailRows {
  switch (inspected.kind) {
    case 'machine':
      return nodeRows(snapshot, inspected.machine, inspected.node);
    case 'task':
      return taskRows(snapshot, inspected.task);
    case 'service':
      return serviceRows(snapshot, inspected.service);
    case 'network':
      return networkRows(snapshot, inspected.network);
    case 'container':
      return containerRows(snapshot, inspected.machine, inspected.container);
    case 'swarm':
      return {
        main: snapshot.stale ? [] : quorumRows(inspected.quorum),
        more: inspected.cluster ? clusterRows(inspected.cluster) : [],
      };
    case 'event':
      return { main: eventRows(snapshot, inspected.event), more: [] };
    case 'gone':
      return { main: [], more: [] };
  }
}

const raftRoles = { follower: t`Follower`, candidate: t`Candidate`, leader: t`Leader` };
const reachabilities = { unknown: 'Unknown', unreachable: 'Unreachable', reachable: 'Reachable' };

/** Lists the ports that these tasks have open in host mode. */
function hostPortsRow(
  snapshot: Snapshot,
  tasks: readonly TaskView[],
  describe: (task: TaskView, port: string) => string,
): DetailRow {
  const values = tasks
    .filter(({ hostPorts, nodeId }) => hostPorts && nodeWithId(snapshot, nodeId)?.state !== 'down')
    .flatMap((task) =>
      openHostPorts(task, machineNamed(snapshot, task.machine)).map((port) => ({
        text: describe(task, portText(port)),
      })),
    )
    .sort((a, b) => a.text.localeCompare(b.text, 'en', { numeric: true }));
  return { ...links(t`Host ports`, values), style: 'mono' };
}

const onNode = ({ machine }: TaskView, port: string): string => `${machine}:${port}`;

function nodeRows(snapshot: Snapshot, machine: MachineView, node: NodeView | undefined): DetailRows {
  const { now, tasks } = snapshot;
  const own = node ? tasks.filter(({ nodeId }) => nodeId === node.id) : [];
  const reservations = reservedByNode(tasks).size > 0 ? reservationsOf(machine, tasks) : [];
  const { raft, cpus } = machine;
  const memory = amountText('memory', machine.memoryBytes);
  const loads = loadsOn(snapshot, machine);
  const standalone = machine.containers.filter(({ taskId }) => taskId === null);
  return {
    main: [
      mono(t`IP address`, machine.address),
      row(t`Availability`, node && nodeStateText(node.availability)),
      row(t`Raft role`, raft && raftRoleText(raftRoles[raft.role], raft.term)),
      row(t`Role change`, node?.becomes && (node.becomes === 'manager' ? t`Being promoted` : t`Being demoted`)),
      links(t`Tasks`, own.filter(isWanted).map(taskLink)),
      row(t`CPUs in use`, loads.length > 0 && `${figure(totalOf(loads, 'cores'))} / ${cpus}`),
      ...reservations.map((one) => row(reservedName(one.resource), shareText(one))),
      hostPortsRow(snapshot, own, (task, port) => `${port} (${task.serviceName})`),
      links(
        t`Containers`,
        standalone.map(({ id, name }) => ({ text: name, ref: `container:${id}` })),
      ),
      mono(t`Labels`, ...pairs(node?.labels)),
    ],
    more: [
      mono(t`Node ID`, node?.id),
      row(t`Status`, node && nodeStateText(node.state)),
      row(t`Message`, node?.message),
      row(
        t`Manager status`,
        node?.manager && (node.manager.leader ? 'Leader' : reachabilities[node.manager.reachability]),
      ),
      row(t`Resources`, plural(cpus, { one: `# CPU, ${memory}`, other: `# CPUs, ${memory}` })),
      ...(machine.known === 'node' ? [] : hostRows(machine)),
      links(t`Session with`, machine.sessionWith ? [nodeLink(machine.sessionWith)] : []),
      row(t`Certificate`, node?.certificate && certificateText(node.certificate, now)),
      mono(t`Architecture`, machine.architecture),
      mono(t`Engine labels`, ...pairs(node?.engineLabels)),
      mono(t`Generic resources`, ...(node?.genericResources ?? []).map(({ kind, value }) => `${kind}=${value}`)),
      row(t`Commit index`, raft && String(raft.commitIndex)),
      row(t`Last applied`, raft && String(raft.lastApplied)),
      row(t`Log entries`, raft && `${raft.firstIndex}–${raft.lastIndex}`),
      links(t`Raft members`, (raft?.members ?? []).map(nodeLink)),
      row(t`Secrets`, machine.secrets?.join(', ')),
      row(t`Configs`, machine.configs?.join(', ')),
    ],
  };
}

const containerNames = (containers: readonly ContainerView[]): string =>
  [...new Set(containers.map(({ name }) => shortContainerName(name)))].join(', ');

const raftRoleText = (role: string, term: number): string => t`${role}, term ${term}`;

/** Returns the rows that only a simulated host has; the managers of a real swarm cannot report them. */
function hostRows(machine: MachineView): DetailRow[] {
  const { power, downSince, daemon, troubles, cable, swarm, containers, volumes = [] } = machine;
  const since = timeText(downSince ?? 0);
  const volumeTexts = volumes
    .filter(({ anonymous }) => !anonymous)
    .map(({ name, empty, containers: mountedBy }) => {
      const mounting = containers.filter(({ id }) => mountedBy.includes(id));
      const users = containerNames(
        mounting.filter(({ state }) => power && (state === 'running' || state === 'paused')),
      );
      const keepers = containerNames(mounting);
      if (users) return empty ? t`${name} (empty, used by ${users})` : t`${name} (has data, used by ${users})`;
      if (keepers)
        return empty
          ? t`${name} (empty, kept by ${keepers}, not running)`
          : t`${name} (has data, kept by ${keepers}, not running)`;
      return empty ? t`${name} (empty, unused)` : t`${name} (has data, unused)`;
    });
  return [
    row(t`Power`, power ? t`On` : t`Off since ${since}`),
    row(t`Docker daemon`, troubles?.paused ? t`frozen` : daemon),
    row(t`Network`, cable ? power && t`Connected` : t`Disconnected`),
    row(t`Swarm state`, daemon !== 'stopped' && swarm),
    row(t`All containers`, String(containers.length)),
    row(t`Local volumes`, ...volumeTexts),
  ];
}

function certificateText({ expiresAt, renewing }: NonNullable<NodeView['certificate']>, now: Micros): string {
  const span = spanText(Math.abs(expiresAt - now));
  if (expiresAt <= now) return t`Expired ${span} ago`;
  return renewing ? t`Expires in ${span}; renewal requested` : t`Expires in ${span}`;
}

function addressesRow({ network }: Snapshot, containerId: string | null): DetailRow {
  const interfaces = network?.endpoints.find(({ container }) => container === containerId)?.interfaces ?? [];
  return row(
    t`IP addresses`,
    ...interfaces
      .filter(({ kind }) => kind !== 'gateway')
      .map(({ address, networkName }) => `${withoutPrefixLength(address)} (${networkName})`),
  );
}

const figure = (value: number): string =>
  value.toLocaleString(i18n.locale, { maximumFractionDigits: value < 1 ? 2 : 1 });

function loadRows(load: TaskLoad | undefined): DetailRow[] {
  if (!load) return [];
  const { isWorker, busy, waiting, arriving, capacity, boundBy } = load;
  const cost = spanText(load.cost);
  const perSecond = (rate: string): string => t`${rate} a second`;
  const bounds = { core: null, limit: t`(held back by its CPU limit)`, node: t`(shares the node's CPUs)` };
  return [
    row(t`CPU time`, isWorker ? t`${cost} per item (assumed)` : t`${cost} per request (assumed)`),
    row(t`Busy`, percentText(busy)),
    row(t`Gets`, perSecond(figure(arriving))),
    row(t`Can handle`, perSecond(figure(capacity)), bounds[boundBy]),
    row(t`Queue`, !isWorker && queueText(waiting)),
  ];
}

/** In any other state, Docker's exit code of 0 is only a default. */
const EXITED: readonly TaskStateName[] = ['complete', 'failed', 'shutdown'];

function taskRows(snapshot: Snapshot, task: TaskView): DetailRows {
  const { machine, container } = locateTask(snapshot, task);
  // A host without power keeps the last state of its containers.
  const current = machine?.power ? container : undefined;
  const successor = taskWithId(snapshot, task.successor);
  const { nanoCpus = 0, memoryBytes = 0 } = task.reservations ?? {};
  const hasExited =
    task.exitCode !== null &&
    container?.state !== 'running' &&
    container?.state !== 'created' &&
    EXITED.includes(task.state);
  return {
    main: [
      { ...row(t`Error`, errorText(task.err)), style: 'error' },
      links(t`Service`, task.serviceId ? [{ text: task.serviceName, ref: `service:${task.serviceId}` }] : []),
      links(
        t`Node`,
        task.machine
          ? [nodeLink(task.machine)]
          : [{ text: task.nodeId === null ? t`Not assigned` : shortId(task.nodeId) }],
      ),
      mono(t`Image`, shortImageName(task.image)),
      addressesRow(snapshot, task.containerId),
      hostPortsRow(snapshot, [task], onNode),
      row(
        t`Reservation`,
        nanoCpus > 0 && `${amountText('cpu', nanoCpus)} CPU`,
        memoryBytes > 0 && amountText('memory', memoryBytes),
      ),
      ...loadRows(loadOf(snapshot, container?.id ?? null)),
      row(t`Stored data`, current?.holds && heldText(current.holds)),
      row(t`Health`, current?.health),
      row(t`Exit code`, hasExited && String(task.exitCode)),
      links(t`Next task`, successor ? [taskLink(successor)] : []),
    ],
    more: [
      mono(t`Task ID`, task.id),
      row(t`Current state`, taskStateText(task.state)),
      row(t`Desired state`, taskStateText(task.desiredState)),
      row(t`Message`, task.message),
      row(t`Slot`, hasSlot(task) && String(task.slot)),
      links(
        t`Container`,
        task.containerId ? [{ text: shortId(task.containerId), ref: container && `container:${container.id}` }] : [],
      ),
      row(t`Container state`, current?.state),
      row(t`Created`, time(task.createdAt)),
      row(t`Last change`, time(task.since)),
      mono(t`Pinned image`, task.image !== shortImageName(task.image) && task.image),
    ],
  };
}

/** A service that publishes a port through the routing mesh is on the ingress network without naming it. */
const isAttached = ({ networks = [], ports }: ServiceView, { id, ingress }: SwarmNetworkView): boolean =>
  networks.some((one) => one.id === id) || (ingress && ports.some(({ mode }) => mode === 'ingress'));

function serviceRows(snapshot: Snapshot, service: ServiceView): DetailRows {
  const { networks = [], network } = snapshot;
  const tasks = snapshot.tasks.filter(({ serviceId }) => serviceId === service.id);
  const { left, updateStatus } = service;
  const virtualIps = (network?.balancers ?? [])
    .filter((one) => one.service === service.id)
    .map(({ virtualIp }) => virtualIp);
  return {
    main: [
      mono(t`Image`, shortImageName(service.image)),
      row(t`Mode`, service.mode),
      mono(
        t`Ports`,
        ...service.ports.map(
          ({ published, target, protocol, mode }) => `${published || '*'}→${target}/${protocol} (${mode})`,
        ),
      ),
      hostPortsRow(snapshot, tasks, onNode),
      links(
        t`Networks`,
        networks
          .filter((one) => isAttached(service, one))
          .map(({ id, name }) => ({ text: name, ref: `network:${id}` })),
      ),
      mono(t`Mounts`, ...(service.mounts ?? []).map(({ type, source, target }) => `${source || type}:${target}`)),
      mono(t`Secrets`, ...(service.secrets ?? [])),
      links(
        t`Tasks`,
        tasks
          .filter(isWanted)
          .sort((a, b) => a.slot - b.slot)
          .map(taskLink),
      ),
      row(
        t`Not restarted`,
        left ? plural(left, { one: '# task (restart policy)', other: '# tasks (restart policy)' }) : null,
      ),
      row(t`Update`, updateStatus?.message || updateStatus?.state),
    ],
    more: [
      mono(t`Service ID`, service.id),
      row(t`Stack`, service.stack),
      mono(t`Virtual IPs`, ...new Set(virtualIps)),
      mono(t`Labels`, ...pairs(service.labels)),
      mono(t`Pinned image`, service.image !== shortImageName(service.image) && service.image),
    ],
  };
}

function networkRows({ services, network: view }: Snapshot, network: SwarmNetworkView): DetailRows {
  const overlays = view?.overlays.filter((one) => one.network === network.id) ?? [];
  const [overlay] = overlays;
  const endpoints = (view?.endpoints ?? []).flatMap(({ container, task, name, interfaces }): DetailValue[] => {
    const address = interfaces.find((one) => one.network === network.id)?.address;
    if (!address) return [];
    const text = `${shortContainerName(name)} (${withoutPrefixLength(address)})`;
    return [{ text, ref: task ? `task:${task}` : `container:${container}` }];
  });
  const yesNo = (is: boolean) => (is ? t`Yes` : t`No`);
  return {
    main: [
      mono(t`Subnet`, network.subnet),
      links(
        t`Services`,
        services
          .filter((service) => isAttached(service, network))
          .map(({ id, name }) => ({ text: name, ref: `service:${id}` })),
      ),
      links(
        t`Nodes`,
        overlays.map(({ machine }) => nodeLink(machine)),
      ),
      links(
        t`Containers`,
        endpoints.sort((a, b) => a.text.localeCompare(b.text, 'en', { numeric: true })),
      ),
    ],
    more: [
      mono(t`Network ID`, network.id),
      row(t`Driver`, network.driver),
      row(t`Stack`, network.stack),
      row(t`Internal`, yesNo(network.internal)),
      row(t`Encrypted`, overlay && yesNo(overlay.encrypted)),
      row(t`VXLAN ID (VNI)`, overlay && String(overlay.vni)),
      row('MTU', overlay && String(overlay.mtu)),
    ],
  };
}

function containerRows(snapshot: Snapshot, machine: MachineView, container: ContainerView): DetailRows {
  const task = taskWithId(snapshot, container.taskId);
  return {
    main: [
      mono(t`Image`, shortImageName(container.image)),
      links(t`Node`, [nodeLink(machine.name)]),
      links(t`Task`, task ? [taskLink(task)] : container.taskId ? [] : [{ text: t`None; Swarm does not manage it` }]),
      addressesRow(snapshot, container.id),
      ...loadRows(loadOf(snapshot, container.id)),
      row(t`Stored data`, machine.power && container.holds && heldText(container.holds)),
      row(t`Health`, machine.power && container.health),
      row(t`Exit code`, container.state === 'exited' && String(container.exitCode)),
    ],
    more: [
      mono(t`Container ID`, container.id),
      row(t`Started`, time(container.startedAt)),
      row(t`Finished`, time(container.finishedAt)),
    ],
  };
}

function quorumRows({ members, needed, leader, term, leaderlessSince }: QuorumView): DetailRow[] {
  const total = members.length;
  const nodes = (isReachable: boolean) =>
    members.filter(({ reachable }) => reachable === isReachable).map(({ machine }) => nodeLink(machine));
  return [
    links(t`Leader`, leader ? [nodeLink(leader)] : []),
    row(t`No leader since`, time(leaderlessSince)),
    row(t`Term`, String(term)),
    row(t`Needed for quorum`, plural(total, { one: `${needed} of # manager`, other: `${needed} of # managers` })),
    links(t`Reachable`, nodes(true)),
    links(t`Unreachable`, nodes(false)),
  ];
}

function clusterRows({ settings, rootDigest, rootRotation, addressPools, subnetSize }: ClusterView): DetailRow[] {
  const total = rootRotation?.nodes ?? 0;
  const done = total - (rootRotation?.left ?? 0);
  return [
    ...settingRows(settings).map(({ name, value }) => row(name, value)),
    mono(t`Root CA digest`, rootDigest),
    row(t`Root CA rotation`, rootRotation && t`Certificates renewed: ${done} of ${total}`),
    mono(t`Address pools`, ...addressPools),
    mono(t`Subnet size`, `/${subnetSize}`),
  ];
}

function eventRows(snapshot: Snapshot, { id, kind, at, cause, machine, objects, data }: TraceEvent): DetailRow[] {
  return [
    mono(t`Event`, `#${id}`),
    mono(t`Kind`, kind),
    mono(t`Time`, timeText(at, 6)),
    links(t`Cause`, cause > 0 ? [{ text: `#${cause}`, ref: `event:${cause}` }] : []),
    links(t`Node`, machine ? [nodeLink(machine)] : []),
    links(
      t`Objects`,
      objects.map((ref) => ({ text: refName(snapshot, ref), ref })),
    ),
    ...Object.entries(data).map(([key, value]) => mono(key, typeof value === 'string' ? value : JSON.stringify(value))),
  ];
}
