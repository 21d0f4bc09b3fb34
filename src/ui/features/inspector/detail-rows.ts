/** Builds the rows of the inspector's Details tab. `main` is shown, `more` opens on demand. Empty rows are dropped. */

import { plural, t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { hostFacts } from '../../../diagnosis/assessment/known.ts';
import type { Quorum } from '../../../diagnosis/assessment/quorum.ts';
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
  ServiceView,
  Snapshot,
  SwarmNetworkView,
  TaskStateName,
  TaskView,
} from '../../../protocol/snapshot.ts';
import type { TaskLoad } from '../../../protocol/task-load.ts';
import { hasSlot } from '../../../protocol/task-slot.ts';
import { timeText } from '../../narration/time-text.ts';
import { heldDataText } from '../../state/held-data.ts';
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
  style?: 'mono' | 'error' | 'lines';
}

export interface DetailRows {
  main: DetailRow[];
  more: DetailRow[];
}

/** Longer lists end with a count. */
const MAX_VALUES = 24;

type OptionalText = string | false | null | undefined;
const textRow = (name: string, ...texts: OptionalText[]): DetailRow => ({
  name,
  values: texts.flatMap((text) => (text ? [{ text }] : [])),
});
const monoRow = (name: string, ...texts: OptionalText[]): DetailRow => ({ ...textRow(name, ...texts), style: 'mono' });
const labelTexts = (labels: Readonly<Record<string, string>> = {}): string[] =>
  Object.entries(labels).map(([key, value]) => `${key}=${value}`);
const nodeLink = (name: string): DetailValue => ({ text: name, ref: `machine:${name}` });
const taskLink = (task: TaskView): DetailValue => ({ text: taskName(task), ref: `task:${task.id}` });
const containerLink = ({ id, name }: ContainerView): DetailValue => ({ text: name, ref: `container:${id}` });
const serviceLink = ({ id, name }: ServiceView): DetailValue => ({ text: name, ref: `service:${id}` });
const networkLink = ({ id, name }: SwarmNetworkView): DetailValue => ({ text: name, ref: `network:${id}` });
const byText = (a: DetailValue, b: DetailValue): number => a.text.localeCompare(b.text, 'en', { numeric: true });
const optionalTime = (at: Micros | null): OptionalText => at !== null && timeText(at);

function linkRow(name: string, values: readonly DetailValue[]): DetailRow {
  const count = values.length - MAX_VALUES;
  return { name, values: count > 0 ? [...values.slice(0, MAX_VALUES), { text: t`and ${count} more` }] : values };
}

export function detailRowsOf(snapshot: Snapshot, inspected: Inspected): DetailRows {
  const { main, more } = allRows(snapshot, inspected);
  const hasValues = ({ values }: DetailRow) => values.length > 0;
  return { main: main.filter(hasValues), more: more.filter(hasValues) };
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
    .sort(byText);
  return { ...linkRow(t`Host ports`, values), style: 'mono' };
}

const nodePortText = ({ machine }: TaskView, port: string): string => `${machine}:${port}`;

function nodeRows(snapshot: Snapshot, machine: MachineView, node: NodeView | undefined): DetailRows {
  const { now, tasks } = snapshot;
  const nodeTasks = node ? tasks.filter(({ nodeId }) => nodeId === node.id) : [];
  const reservations = reservedByNode(tasks).size > 0 ? reservationsOf(machine, tasks) : [];
  const { raft, cpus } = machine;
  const memory = amountText('memory', machine.memoryBytes);
  const loads = loadsOn(snapshot, machine);
  const standalone = machine.containers.filter(({ taskId }) => taskId === null);
  return {
    main: [
      monoRow(t`IP address`, machine.address),
      textRow(t`Availability`, node && nodeStateText(node.availability)),
      textRow(t`Raft role`, raft && raftRoleText(raftRoles[raft.role], raft.term)),
      textRow(t`Role change`, node?.becomes && (node.becomes === 'manager' ? t`Being promoted` : t`Being demoted`)),
      linkRow(t`Tasks`, nodeTasks.filter(isWanted).map(taskLink)),
      textRow(t`CPUs in use`, loads.length > 0 && `${formatNumber(totalOf(loads, 'cores'))} / ${cpus}`),
      ...reservations.map((one) => textRow(reservedName(one.resource), shareText(one))),
      hostPortsRow(snapshot, nodeTasks, (task, port) => `${port} (${task.serviceName})`),
      linkRow(t`Containers`, standalone.map(containerLink)),
      monoRow(t`Labels`, ...labelTexts(node?.labels)),
    ],
    more: [
      monoRow(t`Node ID`, node?.id),
      textRow(t`Status`, node && nodeStateText(node.state)),
      textRow(t`Message`, node?.message),
      textRow(
        t`Manager status`,
        node?.manager && (node.manager.leader ? 'Leader' : reachabilities[node.manager.reachability]),
      ),
      textRow(t`Resources`, plural(cpus, { one: `# CPU, ${memory}`, other: `# CPUs, ${memory}` })),
      ...(hostFacts(machine).isOn === 'unknown' ? [] : hostRows(machine)),
      linkRow(t`Session with`, machine.sessionWith ? [nodeLink(machine.sessionWith)] : []),
      textRow(t`Certificate`, node?.certificate && certificateText(node.certificate, now)),
      monoRow(t`Architecture`, machine.architecture),
      monoRow(t`Engine labels`, ...labelTexts(node?.engineLabels)),
      monoRow(t`Generic resources`, ...(node?.genericResources ?? []).map(({ kind, value }) => `${kind}=${value}`)),
      textRow(t`Commit index`, raft && String(raft.commitIndex)),
      textRow(t`Last applied`, raft && String(raft.lastApplied)),
      textRow(t`Log entries`, raft && `${raft.firstIndex}–${raft.lastIndex}`),
      linkRow(t`Raft members`, (raft?.members ?? []).map(nodeLink)),
      textRow(t`Secrets`, machine.secrets?.join(', ')),
      textRow(t`Configs`, machine.configs?.join(', ')),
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
      const keptBy = containerNames(mounting);
      if (users) return empty ? t`${name} (empty, used by ${users})` : t`${name} (has data, used by ${users})`;
      if (keptBy)
        return empty
          ? t`${name} (empty, kept by ${keptBy}, not running)`
          : t`${name} (has data, kept by ${keptBy}, not running)`;
      return empty ? t`${name} (empty, unused)` : t`${name} (has data, unused)`;
    });
  return [
    textRow(t`Power`, power ? t`On` : t`Off since ${since}`),
    textRow(t`Docker daemon`, troubles?.paused ? t`frozen` : daemon),
    textRow(t`Network`, cable ? power && t`Connected` : t`Disconnected`),
    textRow(t`Swarm state`, daemon !== 'stopped' && swarm),
    textRow(t`All containers`, String(containers.length)),
    textRow(t`Local volumes`, ...volumeTexts),
  ];
}

function certificateText({ expiresAt, renewing }: NonNullable<NodeView['certificate']>, now: Micros): string {
  const span = spanText(Math.abs(expiresAt - now));
  if (expiresAt <= now) return t`Expired ${span} ago`;
  return renewing ? t`Expires in ${span}; renewal requested` : t`Expires in ${span}`;
}

function addressesRow({ network }: Snapshot, containerId: string | null): DetailRow {
  const interfaces = network?.endpoints.find(({ container }) => container === containerId)?.interfaces ?? [];
  return textRow(
    t`IP addresses`,
    ...interfaces
      .filter(({ kind }) => kind !== 'gateway')
      .map(({ address, networkName }) => `${withoutPrefixLength(address)} (${networkName})`),
  );
}

const formatNumber = (value: number): string =>
  value.toLocaleString(i18n.locale, { maximumFractionDigits: value < 1 ? 2 : 1 });

function loadRows(load: TaskLoad | undefined): DetailRow[] {
  if (!load) return [];
  const { isWorker, busy, waiting, arriving, capacity, boundBy } = load;
  const cost = spanText(load.cost);
  const perSecond = (rate: string): string => t`${rate} a second`;
  const limitNotes = { core: null, limit: t`(held back by its CPU limit)`, node: t`(shares the node's CPUs)` };
  return [
    textRow(t`CPU time`, isWorker ? t`${cost} per item (assumed)` : t`${cost} per request (assumed)`),
    textRow(t`Busy`, percentText(busy)),
    textRow(t`Gets`, perSecond(formatNumber(arriving))),
    textRow(t`Can handle`, perSecond(formatNumber(capacity)), limitNotes[boundBy]),
    textRow(t`Queue`, !isWorker && queueText(waiting)),
  ];
}

/** In any other state, Docker's exit code of 0 is only a default. */
const EXITED_STATES: readonly TaskStateName[] = ['complete', 'failed', 'shutdown'];

function taskRows(snapshot: Snapshot, task: TaskView): DetailRows {
  const { machine, container } = locateTask(snapshot, task);
  // A host without power keeps the last state of its containers.
  const current = machine?.power ? container : undefined;
  const successor = taskWithId(snapshot, task.successor);
  const { nanoCpus = 0, memoryBytes = 0 } = task.reservations ?? {};
  const unlistedNode = task.nodeId === null ? t`Not assigned` : shortId(task.nodeId);
  const hasExited =
    task.exitCode !== null &&
    container?.state !== 'running' &&
    container?.state !== 'created' &&
    EXITED_STATES.includes(task.state);
  return {
    main: [
      { ...textRow(t`Error`, errorText(task.err)), style: 'error' },
      linkRow(t`Service`, task.serviceId ? [{ text: task.serviceName, ref: `service:${task.serviceId}` }] : []),
      linkRow(t`Node`, [task.machine ? nodeLink(task.machine) : { text: unlistedNode }]),
      monoRow(t`Image`, shortImageName(task.image)),
      addressesRow(snapshot, task.containerId),
      hostPortsRow(snapshot, [task], nodePortText),
      textRow(
        t`Reservation`,
        nanoCpus > 0 && `${amountText('cpu', nanoCpus)} CPU`,
        memoryBytes > 0 && amountText('memory', memoryBytes),
      ),
      ...loadRows(loadOf(snapshot, container?.id ?? null)),
      textRow(t`Stored data`, current?.holds && heldDataText(current.holds)),
      textRow(t`Health`, current?.health),
      textRow(t`Exit code`, hasExited && String(task.exitCode)),
      linkRow(t`Next task`, successor ? [taskLink(successor)] : []),
    ],
    more: [
      monoRow(t`Task ID`, task.id),
      textRow(t`Current state`, taskStateText(task.state)),
      textRow(t`Desired state`, taskStateText(task.desiredState)),
      textRow(t`Message`, task.message),
      textRow(t`Slot`, hasSlot(task) && String(task.slot)),
      linkRow(
        t`Container`,
        task.containerId ? [{ text: shortId(task.containerId), ref: container && `container:${container.id}` }] : [],
      ),
      textRow(t`Container state`, current?.state),
      textRow(t`Created`, optionalTime(task.createdAt)),
      textRow(t`Last change`, optionalTime(task.since)),
      monoRow(t`Pinned image`, task.image !== shortImageName(task.image) && task.image),
    ],
  };
}

/** A service that publishes a port through the routing mesh is on the ingress network without naming it. */
const isAttached = ({ networks = [], ports }: ServiceView, { id, ingress }: SwarmNetworkView): boolean =>
  networks.some((one) => one.id === id) || (ingress && ports.some(({ mode }) => mode === 'ingress'));

function serviceRows(snapshot: Snapshot, service: ServiceView): DetailRows {
  const { networks = [], network } = snapshot;
  const tasks = snapshot.tasks.filter(({ serviceId }) => serviceId === service.id);
  const wantedTasks = tasks.filter(isWanted).sort((a, b) => a.slot - b.slot);
  const { left, updateStatus } = service;
  const virtualIps = (network?.balancers ?? [])
    .filter((one) => one.service === service.id)
    .map(({ virtualIp }) => virtualIp);
  return {
    main: [
      monoRow(t`Image`, shortImageName(service.image)),
      textRow(t`Mode`, service.mode),
      monoRow(
        t`Ports`,
        ...service.ports.map(
          ({ published, target, protocol, mode }) => `${published || '*'}→${target}/${protocol} (${mode})`,
        ),
      ),
      hostPortsRow(snapshot, tasks, nodePortText),
      linkRow(t`Networks`, networks.filter((one) => isAttached(service, one)).map(networkLink)),
      monoRow(t`Mounts`, ...(service.mounts ?? []).map(({ type, source, target }) => `${source || type}:${target}`)),
      monoRow(t`Secrets`, ...(service.secrets ?? [])),
      linkRow(t`Tasks`, wantedTasks.map(taskLink)),
      textRow(
        t`Not restarted`,
        left ? plural(left, { one: '# task (restart policy)', other: '# tasks (restart policy)' }) : null,
      ),
      textRow(t`Update`, updateStatus?.message || updateStatus?.state),
    ],
    more: [
      monoRow(t`Service ID`, service.id),
      textRow(t`Stack`, service.stack),
      monoRow(t`Virtual IPs`, ...new Set(virtualIps)),
      monoRow(t`Labels`, ...labelTexts(service.labels)),
      monoRow(t`Pinned image`, service.image !== shortImageName(service.image) && service.image),
    ],
  };
}

function networkRows({ services, network: networkState }: Snapshot, network: SwarmNetworkView): DetailRows {
  const overlays = networkState?.overlays.filter((one) => one.network === network.id) ?? [];
  const [overlay] = overlays;
  const endpoints = (networkState?.endpoints ?? []).flatMap(({ container, task, name, interfaces }): DetailValue[] => {
    const address = interfaces.find((one) => one.network === network.id)?.address;
    if (!address) return [];
    const text = `${shortContainerName(name)} (${withoutPrefixLength(address)})`;
    return [{ text, ref: task ? `task:${task}` : `container:${container}` }];
  });
  const yesNo = (is: boolean) => (is ? t`Yes` : t`No`);
  return {
    main: [
      monoRow(t`Subnet`, network.subnet),
      linkRow(t`Services`, services.filter((service) => isAttached(service, network)).map(serviceLink)),
      linkRow(
        t`Nodes`,
        overlays.map(({ machine }) => nodeLink(machine)),
      ),
      linkRow(t`Containers`, endpoints.sort(byText)),
    ],
    more: [
      monoRow(t`Network ID`, network.id),
      textRow(t`Driver`, network.driver),
      textRow(t`Stack`, network.stack),
      textRow(t`Internal`, yesNo(network.internal)),
      textRow(t`Encrypted`, overlay && yesNo(overlay.encrypted)),
      textRow(t`VXLAN ID (VNI)`, overlay && String(overlay.vni)),
      textRow('MTU', overlay && String(overlay.mtu)),
    ],
  };
}

function containerRows(snapshot: Snapshot, machine: MachineView, container: ContainerView): DetailRows {
  const task = taskWithId(snapshot, container.taskId);
  const withoutTask = container.taskId ? [] : [{ text: t`None; Swarm does not manage it` }];
  return {
    main: [
      monoRow(t`Image`, shortImageName(container.image)),
      linkRow(t`Node`, [nodeLink(machine.name)]),
      linkRow(t`Task`, task ? [taskLink(task)] : withoutTask),
      addressesRow(snapshot, container.id),
      ...loadRows(loadOf(snapshot, container.id)),
      textRow(t`Stored data`, machine.power && container.holds && heldDataText(container.holds)),
      textRow(t`Health`, machine.power && container.health),
      textRow(t`Exit code`, container.state === 'exited' && String(container.exitCode)),
    ],
    more: [
      monoRow(t`Container ID`, container.id),
      textRow(t`Started`, optionalTime(container.startedAt)),
      textRow(t`Finished`, optionalTime(container.finishedAt)),
    ],
  };
}

function quorumRows({ members, needed, leader, term, leaderlessSince }: Quorum): DetailRow[] {
  const total = members.length;
  const nodes = (isReachable: boolean) =>
    members.filter(({ reachable }) => reachable === isReachable).map(({ machine }) => nodeLink(machine));
  return [
    linkRow(t`Leader`, leader ? [nodeLink(leader)] : []),
    textRow(t`No leader since`, optionalTime(leaderlessSince)),
    textRow(t`Term`, term === 'unknown' ? undefined : String(term)),
    textRow(t`Needed for quorum`, plural(total, { one: `${needed} of # manager`, other: `${needed} of # managers` })),
    linkRow(t`Reachable`, nodes(true)),
    linkRow(t`Unreachable`, nodes(false)),
  ];
}

function clusterRows({ settings, rootDigest, rootRotation, addressPools, subnetSize }: ClusterView): DetailRow[] {
  const total = rootRotation?.nodes ?? 0;
  const done = total - (rootRotation?.left ?? 0);
  return [
    ...settingRows(settings).map(({ name, value }) => textRow(name, value)),
    monoRow(t`Root CA digest`, rootDigest),
    textRow(t`Root CA rotation`, rootRotation && t`Certificates renewed: ${done} of ${total}`),
    monoRow(t`Address pools`, ...addressPools),
    monoRow(t`Subnet size`, `/${subnetSize}`),
  ];
}

function eventRows(snapshot: Snapshot, { id, kind, at, cause, machine, objects, data }: TraceEvent): DetailRow[] {
  return [
    monoRow(t`Event`, `#${id}`),
    monoRow(t`Kind`, kind),
    monoRow(t`Time`, timeText(at, 6)),
    linkRow(t`Cause`, cause > 0 ? [{ text: `#${cause}`, ref: `event:${cause}` }] : []),
    linkRow(t`Node`, machine ? [nodeLink(machine)] : []),
    linkRow(
      t`Objects`,
      objects.map((ref) => ({ text: refName(snapshot, ref), ref })),
    ),
    ...Object.entries(data).map(([key, value]) =>
      monoRow(key, typeof value === 'string' ? value : JSON.stringify(value)),
    ),
  ];
}
