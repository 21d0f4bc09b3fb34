/**
 * The table of everything that a button, the context menu, the palette or a key can do to a node, container or service.
 * An action returns effects (`effects.ts`), so that each click can print its equivalent command.
 */

import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../protocol/events.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { ContainerView, MachineView, NodeView, ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { GOSSIP_PORT, MANAGER_PORT, VXLAN_PORT } from '../../protocol/swarm-ports.ts';
import { hasCapability } from '../state/capabilities.ts';
import { useCluster } from '../state/cluster-store.ts';
import {
  containerWithId,
  locateTask,
  machineNamed,
  nodeOfMachine,
  nodeWithId,
  serviceWithId,
  splitRef,
  taskName,
  taskWithId,
} from '../state/rows.ts';
import { commandHost, type Effect } from './effects.ts';
import { partitionEffects, reconnectEffect } from './link-effects.ts';
import { killEffect } from './quick-actions.ts';
import { rollbackEffects } from './rollback.ts';

/** The object that an action applies to, with its related snapshot rows. A machine is the host of a node. */
export interface Subject {
  snapshot: Snapshot;
  machine?: MachineView;
  node?: NodeView;
  task?: TaskView;
  container?: ContainerView;
  service?: ServiceView;
}

export interface Action {
  id: string;
  label(subject: Subject): string;
  /** A single key in upper case, pressed without modifiers. */
  key?: string;
  /** Restricts the action to some objects of its kind. */
  isOffered?(subject: Subject): boolean;
  /** A rare action appears in the menu and the palette, but gets no button. */
  isRare?: true;
  /** A double click on its button performs it twice. Other actions would undo themselves, or fail. */
  isRepeatable?: true;
  /** The context menu of a node's network cable offers it too. */
  isInCableMenu?: true;
  /** It inspects one container, so a multiple selection does not offer it. A real swarm says why if it cannot. */
  isDebug?: true;
  /** Returns why the action is not possible now, or null if it is. */
  disabledReason(subject: Subject): string | null;
  effects(subject: Subject): Effect[];
}

const hostOf = (subject: Subject): string => subject.machine?.name ?? subject.node?.machine ?? '';
const fault = (fault: Fault, note?: string): Effect[] => [{ type: 'fault', fault, note }];
const managerCommand = (command: string): Effect[] => [{ type: 'command', host: null, command }];

function poweredOffReason(subject: Subject): string | null {
  const node = hostOf(subject);
  return subject.machine?.power ? null : t`${node} is powered off`;
}

function daemonDownReason(subject: Subject): string | null {
  const node = hostOf(subject);
  return (
    poweredOffReason(subject) ??
    (subject.machine?.daemon === 'stopped' ? t`The daemon on ${node} is not running` : null)
  );
}

function notInSwarmReason(subject: Subject): string | null {
  if (subject.node) return null;
  const node = hostOf(subject);
  if (subject.machine?.swarm === 'inactive') return t`${node} is not in a swarm`;
  return subject.snapshot.quorum
    ? t`The managers of the swarm that is shown have no record of this node.`
    : t`No manager is running.`;
}

/** Docker needs the id where two nodes have the same host name. */
function nodeArgument({ snapshot, node }: Subject): string {
  const sameHostname = snapshot.nodes.filter(({ machine }) => machine === node?.machine);
  return (sameHostname.length > 1 ? node?.id : node?.machine) ?? '';
}

export const availabilityCommand = (subject: Subject, availability: NodeView['availability']): string =>
  `docker node update --availability ${availability} ${nodeArgument(subject)}`;

const joinAction = (role: 'manager' | 'worker', label: string): Action => ({
  id: `join-${role}`,
  isOffered: ({ machine }) => machine?.swarm === 'inactive',
  label: () => label,
  disabledReason: daemonDownReason,
  effects: (subject) => [{ type: 'join', role, machine: hostOf(subject) }],
});

const nodeActions: readonly Action[] = [
  {
    id: 'power',
    key: 'K',
    label: ({ machine }) => (machine?.power ? t`Kill node` : t`Start node`),
    disabledReason: () => null,
    effects: (subject) => fault({ kind: subject.machine?.power ? 'power-off' : 'power-on', machine: hostOf(subject) }),
  },
  {
    id: 'cable',
    isInCableMenu: true,
    key: 'C',
    label: ({ machine }) => (machine?.cable ? t`Disconnect` : t`Reconnect`),
    disabledReason: () => null,
    effects: (subject) =>
      subject.machine?.cable
        ? fault({ kind: 'cable-cut', machine: hostOf(subject) })
        : [reconnectEffect(hostOf(subject))],
  },
  {
    id: 'daemon',
    key: 'R',
    label: ({ machine }) => (machine?.daemon === 'stopped' ? t`Start daemon` : t`Restart daemon`),
    disabledReason: poweredOffReason,
    effects: (subject) =>
      fault({
        kind: subject.machine?.daemon === 'stopped' ? 'daemon-start' : 'daemon-restart',
        machine: hostOf(subject),
      }),
  },
  {
    id: 'drain',
    key: 'D',
    label: ({ node }) => (!node || node.availability === 'active' ? t`Drain` : t`Activate`),
    disabledReason: notInSwarmReason,
    effects: (subject) =>
      managerCommand(availabilityCommand(subject, subject.node?.availability === 'active' ? 'drain' : 'active')),
  },
  {
    id: 'promote',
    key: 'P',
    label: ({ node }) => (node?.role === 'manager' ? t`Demote` : t`Promote`),
    disabledReason: notInSwarmReason,
    effects: (subject) =>
      managerCommand(`docker node ${subject.node?.role === 'manager' ? 'demote' : 'promote'} ${nodeArgument(subject)}`),
  },
  joinAction('worker', t`Join as worker`),
  joinAction('manager', t`Join as manager`),
  {
    id: 'links',
    isInCableMenu: true,
    isRare: true,
    label: () => t`Link quality…`,
    disabledReason: () => null,
    effects: (subject) => [{ type: 'links', machine: hostOf(subject) }],
  },
  {
    id: 'cut-off',
    isInCableMenu: true,
    isRare: true,
    label: () => t`Partition from the other nodes`,
    disabledReason: () => null,
    effects: (subject) => partitionEffects(subject.snapshot, [hostOf(subject)]),
  },
  {
    id: 'stop-daemon',
    isRare: true,
    label: () => t`Stop daemon`,
    disabledReason: daemonDownReason,
    effects: (subject) => fault({ kind: 'daemon-stop', machine: hostOf(subject) }),
  },
];

type ToggleState = readonly [label: string, effects: (node: string) => Effect[]];

/** Returns an action that switches a fault on, or off if `isOn` says that the machine has it. */
function toggleFaultAction(
  id: string,
  isOn: (machine: MachineView) => boolean,
  on: ToggleState,
  off: ToggleState,
): Action {
  const choice = ({ machine }: Subject): ToggleState => (machine && isOn(machine) ? off : on);
  return {
    id,
    isRare: true,
    label: (subject) => choice(subject)[0],
    disabledReason: poweredOffReason,
    effects: (subject) => choice(subject)[1](hostOf(subject)),
  };
}

const restoreDisk = (node: string) => fault({ kind: 'disk-mend', machine: node }, t`Restored the disk of ${node}.`);
const resetClock = (node: string) => fault({ kind: 'clock-mend', machine: node }, t`Reset the clock of ${node}.`);

/** The ports for cluster management, gossip and overlay traffic. */
const swarmPorts: readonly (readonly [number, ...('tcp' | 'udp')[]])[] = [
  [MANAGER_PORT, 'tcp'],
  [GOSSIP_PORT, 'tcp', 'udp'],
  [VXLAN_PORT, 'udp'],
];

const nodeFaults: readonly Action[] = [
  toggleFaultAction(
    'pause-daemon',
    ({ troubles }) => troubles?.paused === true,
    [t`Pause daemon`, (machine) => fault({ kind: 'daemon-pause', machine })],
    [t`Resume daemon`, (machine) => fault({ kind: 'daemon-resume', machine })],
  ),
  toggleFaultAction(
    'fill-disk',
    ({ troubles }) => troubles?.diskFull === true,
    [t`Fill the disk`, (node) => fault({ kind: 'disk-full', machine: node }, t`Filled the disk of ${node}.`)],
    [t`Free disk space`, restoreDisk],
  ),
  toggleFaultAction(
    'slow-disk',
    ({ troubles }) => troubles?.diskSync !== undefined,
    [
      t`Slow down the disk`,
      (node) => fault({ kind: 'disk-slow', machine: node, syncMs: 500 }, t`Disk writes on ${node} now take 500 ms.`),
    ],
    [t`Restore disk speed`, restoreDisk],
  ),
  toggleFaultAction(
    'fast-clock',
    ({ troubles }) => troubles?.clockRate !== undefined,
    [
      t`Double the clock speed`,
      (node) => fault({ kind: 'clock-rate', machine: node, rate: 2 }, t`The clock of ${node} now runs twice as fast.`),
    ],
    [t`Restore clock speed`, resetClock],
  ),
  toggleFaultAction(
    'wrong-clock',
    ({ troubles }) => troubles?.clockOffset !== undefined,
    [t`Set the clock an hour ahead`, (machine) => fault({ kind: 'clock-jump', machine, seconds: 3600 })],
    [t`Reset the clock`, resetClock],
  ),
  ...swarmPorts.map(([port, ...protocols]) => {
    const firewall = (kind: 'port-close' | 'port-open') => (machine: string) =>
      protocols.flatMap((protocol) => fault({ kind, machine, port, protocol }));
    return toggleFaultAction(
      `close-${port}`,
      ({ closedPorts }) => closedPorts.some((closed) => closed.port === port && !closed.by),
      [t`Block port ${port}`, firewall('port-close')],
      [t`Unblock port ${port}`, firewall('port-open')],
    );
  }),
  {
    id: 'lose-disk',
    isRare: true,
    label: () => t`Wipe the disk`,
    disabledReason: poweredOffReason,
    effects: (subject) => {
      const node = hostOf(subject);
      return fault({ kind: 'disk-lost', machine: node, what: 'everything' }, t`Wiped the disk of ${node}.`);
    },
  },
];

const notRunningReason = ({ container }: Subject): string | null =>
  container?.state === 'running' ? null : t`The container is not running`;

const notKillableReason = (subject: Subject): string | null =>
  subject.container?.state === 'paused' ? null : notRunningReason(subject);

/** Of the hosts of a real swarm (`swarmscope watch`), only the node objects are known. */
const isRealSwarm = ({ snapshot }: Subject): boolean => snapshot.machines[0]?.known === 'node';

/** Returns why no docker command can reach the container, running or not. */
function unreachableReason(subject: Subject): string | null {
  const { machine, container } = subject;
  const node = hostOf(subject);
  const down = machine && daemonDownReason(subject);
  if (down) return down;
  if (machine?.daemon === 'starting' || machine?.troubles?.paused) return t`The daemon on ${node} does not answer`;
  return container ? null : t`The task has no container`;
}

const cannotExecReason = (subject: Subject): string | null =>
  isRealSwarm(subject)
    ? t`Swarmscope cannot run commands in the containers of a real swarm`
    : (unreachableReason(subject) ?? notRunningReason(subject));

const containerEffects = (type: 'call' | 'shell' | 'logs', subject: Subject): Effect[] => [
  { type, host: hostOf(subject), container: subject.container?.id ?? '' },
];

const containerActions: readonly Action[] = [
  {
    id: 'call',
    isDebug: true,
    label: () => t`Call…`,
    disabledReason: (subject) =>
      cannotExecReason(subject) ?? (subject.snapshot.services.length > 0 ? null : t`There is no service to call`),
    effects: (subject) => containerEffects('call', subject),
  },
  {
    id: 'shell',
    isDebug: true,
    label: () => t`Shell`,
    disabledReason: cannotExecReason,
    effects: (subject) => containerEffects('shell', subject),
  },
  {
    id: 'logs',
    isDebug: true,
    label: () => t`Logs`,
    disabledReason: (subject) => (isRealSwarm(subject) ? null : unreachableReason(subject)),
    effects: (subject) =>
      isRealSwarm(subject) && subject.task
        ? [{ type: 'task-logs', task: subject.task.id }]
        : containerEffects('logs', subject),
  },
  {
    id: 'kill',
    key: 'K',
    label: () => t`Kill container`,
    disabledReason: (subject) => notKillableReason(subject) ?? daemonDownReason(subject),
    effects: ({ machine, container }) => (machine && container ? [killEffect(machine, container)] : []),
  },
  {
    id: 'move',
    isOffered: ({ task }) => task?.desiredState === 'running',
    label: () => t`Move…`,
    disabledReason: () => null,
    effects: ({ task }) => [{ type: 'form', form: { kind: 'move', object: `task:${task?.id}`, to: null } }],
  },
  {
    id: 'crash',
    isRare: true,
    label: () => t`Crash with exit code 1`,
    disabledReason: (subject) => notRunningReason(subject) ?? poweredOffReason(subject),
    effects: (subject) => {
      const [name, node] = [subjectName(subject), hostOf(subject)];
      return fault(
        { kind: 'container-crash', machine: node, container: subject.container?.id ?? '', exitCode: 1 },
        t`Crashed ${name} on ${node} with exit code 1.`,
      );
    },
  },
];

function serviceAction(
  id: string,
  label: string,
  effects: (service: ServiceView) => Effect[],
  disabled: (service: ServiceView) => string | null = () => null,
): Action {
  return {
    id,
    label: () => label,
    disabledReason: ({ service }) => (service ? disabled(service) : t`The service no longer exists.`),
    effects: ({ service }) => (service ? effects(service) : []),
  };
}

const notScalableReason = ({ mode }: ServiceView): string | null =>
  mode === 'global' || mode === 'global-job' ? t`A global service has one task per node` : null;

const serviceActions: readonly Action[] = [
  {
    isRepeatable: true,
    ...serviceAction('scale-up', t`Scale up`, ({ id }) => [{ type: 'scale', service: id, by: 1 }], notScalableReason),
  },
  {
    isRepeatable: true,
    ...serviceAction(
      'scale-down',
      t`Scale down`,
      ({ id }) => [{ type: 'scale', service: id, by: -1 }],
      (service) => notScalableReason(service) ?? (service.desired === 0 ? t`The service has no replicas` : null),
    ),
  },
  serviceAction('replace', t`Force update`, ({ name }) => managerCommand(`docker service update -d --force ${name}`)),
  serviceAction('rollout', t`Roll out a new version…`, ({ id }) => [
    { type: 'form', form: { kind: 'rollout', service: id } },
  ]),
  serviceAction('rollback', t`Roll back`, rollbackEffects),
  serviceAction('attach', t`Attach…`, ({ id }) => [{ type: 'form', form: { kind: 'attach', service: id } }]),
  serviceAction('remove', t`Remove`, ({ name }) => managerCommand(`docker service rm ${name}`)),
];

/** All actions, in the order of menus and buttons. */
export const actions = {
  machine: [...nodeActions, ...nodeFaults],
  container: containerActions,
  service: serviceActions,
};

/** Looks up an object's rows in the snapshot. Returns null if it no longer exists. */
export function subjectOf(snapshot: Snapshot | null, ref: ObjectRef | null): Subject | null {
  if (!snapshot || !ref) return null;
  const { kind, id } = splitRef(ref);
  switch (kind) {
    case 'machine':
      return machineSubject(snapshot, id);
    case 'node': {
      const node = nodeWithId(snapshot, id);
      return node ? { ...machineSubject(snapshot, node.machine), snapshot, node } : null;
    }
    case 'task': {
      const task = taskWithId(snapshot, id);
      return task ? { snapshot, task, ...locateTask(snapshot, task) } : null;
    }
    case 'container': {
      const found = containerWithId(snapshot, id);
      return found ? { snapshot, ...found, task: taskWithId(snapshot, found.container.taskId) } : null;
    }
    case 'service': {
      const service = serviceWithId(snapshot, id);
      return service ? { snapshot, service } : null;
    }
    default:
      return null;
  }
}

function machineSubject(snapshot: Snapshot, name: string): Subject | null {
  const machine = machineNamed(snapshot, name);
  return machine ? { snapshot, machine, node: nodeOfMachine(snapshot, name) } : null;
}

/** Returns the actions that an object offers, disabled ones included. */
export function actionsFor(subject: Subject | null): readonly Action[] {
  if (!subject) return [];
  const otherKind = subject.service ? 'service' : 'machine';
  const kind = subject.task || subject.container ? 'container' : otherKind;
  if (kind === 'machine' && !subject.machine) return [];
  return actions[kind].filter((action) => (action.isOffered?.(subject) ?? true) && isAllowed(action, subject));
}

export const opensForm = (action: Action, subject: Subject): boolean =>
  action.effects(subject).some(({ type }) => type === 'form' || type === 'call');

/** Returns true if the page may offer the action. A real swarm takes only manager commands, with `--allow-write`. */
function isAllowed(action: Action, subject: Subject): boolean {
  // An incident (a troubleshooting exercise) hides the specs that a form would show.
  if (useCluster.getState().withheld && opensForm(action, subject)) return false;
  if (!isRealSwarm(subject) || action.isDebug) return true;
  if (!hasCapability('write')) return false;
  const effects = action.effects(subject);
  const isForManager = (effect: Effect) =>
    effect.type === 'scale' || (effect.type === 'command' && effect.host === null);
  return effects.length > 0 && effects.every(isForManager);
}

/** Returns the enabled action that has this key, if there is one. */
export function actionForKey(subject: Subject | null, key: string): Action | undefined {
  const wanted = key.toUpperCase();
  return actionsFor(subject).find(
    (action) => action.key === wanted && subject && action.disabledReason(subject) === null,
  );
}

export function subjectName(subject: Subject): string {
  if (subject.task) return taskName(subject.task);
  if (subject.service) return subject.service.name;
  return subject.container?.name ?? hostOf(subject);
}

/** Returns the host to type a command on: a manager for docker commands, else `preferred` or any host with power. */
export function typingHost(snapshot: Snapshot, preferred: string | null, command: string): string | null {
  const poweredOn = snapshot.machines.filter((machine) => machine.power);
  const preferredMachine = poweredOn.find((machine) => machine.name === preferred);
  if (preferredMachine && !command.startsWith('docker ')) return preferredMachine.name;
  return commandHost(snapshot, preferred) ?? poweredOn[0]?.name ?? null;
}
