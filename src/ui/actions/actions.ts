/**
 * Everything that can be done to a machine or a container with a button, the context menu or a key: one list of data. What an action
 * does is a list of effects: a docker command for a terminal, or a fault; so each click can print what it stands for.
 */
import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../protocol/events.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { ContainerView, MachineView, NodeView, ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import {
  containerOfTask,
  containerWithId,
  machineNamed,
  nodeOfMachine,
  nodeWithId,
  serviceWithId,
  splitRef,
  taskName,
  taskWithId,
} from '../state/rows.ts';
import { watchedNow } from '../state/watched.ts';
import { partitionActs } from './link-acts.ts';

/** What an action does to the world. `host` null: the terminal of any manager that can be reached. */
export type Effect =
  | { type: 'command'; host: string | null; command: string }
  | { type: 'fault'; fault: Fault; note: string }
  /** Opens the panel of the machine's links. */
  | { type: 'links'; machine: string };

/** The thing acted upon, with the rows that belong to it. */
export interface Subject {
  snapshot: Snapshot;
  machine?: MachineView;
  node?: NodeView;
  task?: TaskView;
  container?: ContainerView;
  service?: ServiceView;
}

export type SubjectKind = 'machine' | 'container' | 'service';

export interface Action {
  id: string;
  label(subject: Subject): string;
  /** Single key, upper case as printed; pressed without modifiers. */
  key?: string;
  appliesTo: SubjectKind;
  /** Seldom wanted: in the menu and the palette, not among the buttons. */
  isRare?: true;
  /** Why it cannot be done now, in words; null when it can. */
  disabled(subject: Subject): string | null;
  effects(subject: Subject): Effect[];
}

const hostOf = (subject: Subject) => subject.machine?.name ?? '';
const noPower = (subject: Subject) => (subject.machine?.power ? null : t`${hostOf(subject)} has no power`);
const notInSwarm = (subject: Subject) => (subject.node ? null : t`${hostOf(subject)} is in no swarm`);
/** Docker wants an id where two node objects carry the same host name. */
function nodeArgument(subject: Subject): string {
  const same = subject.snapshot.nodes.filter((node) => node.machine === subject.node?.machine);
  return same.length > 1 ? (subject.node?.id ?? '') : (subject.node?.machine ?? '');
}
const nodeUpdate = (subject: Subject, flags: string): Effect[] => [
  { type: 'command', host: null, command: `docker node update ${flags} ${nodeArgument(subject)}` },
];
const fault = (fault: Fault, note: string): Effect[] => [{ type: 'fault', fault, note }];

const power: Action = {
  id: 'power',
  key: 'K',
  appliesTo: 'machine',
  label: (subject) => (subject.machine?.power ? t`Power off` : t`Power on`),
  disabled: () => null,
  effects: (subject) =>
    subject.machine?.power
      ? fault({ kind: 'power-off', machine: hostOf(subject) }, t`power off: ${hostOf(subject)}`)
      : fault({ kind: 'power-on', machine: hostOf(subject) }, t`power on: ${hostOf(subject)}`),
};

const cable: Action = {
  id: 'cable',
  key: 'C',
  appliesTo: 'machine',
  label: (subject) => (subject.machine?.cable ? t`Cut cable` : t`Mend cable`),
  disabled: () => null,
  effects: (subject) =>
    subject.machine?.cable
      ? fault({ kind: 'cable-cut', machine: hostOf(subject) }, t`cable cut: ${hostOf(subject)}`)
      : fault({ kind: 'cable-mend', machine: hostOf(subject) }, t`cable mended: ${hostOf(subject)}`),
};

const daemon: Action = {
  id: 'daemon',
  key: 'R',
  appliesTo: 'machine',
  label: (subject) => (subject.machine?.daemon === 'stopped' ? t`Start daemon` : t`Restart daemon`),
  disabled: noPower,
  effects: (subject) =>
    subject.machine?.daemon === 'stopped'
      ? fault({ kind: 'daemon-start', machine: hostOf(subject) }, t`daemon start: ${hostOf(subject)}`)
      : fault({ kind: 'daemon-restart', machine: hostOf(subject) }, t`daemon restart: ${hostOf(subject)}`),
};

const drain: Action = {
  id: 'drain',
  key: 'D',
  appliesTo: 'machine',
  label: (subject) => (subject.node?.availability === 'active' || !subject.node ? 'Drain' : t`Activate`),
  disabled: notInSwarm,
  effects: (subject) =>
    nodeUpdate(subject, `--availability ${subject.node?.availability === 'active' ? 'drain' : 'active'}`),
};

const promote: Action = {
  id: 'promote',
  key: 'P',
  appliesTo: 'machine',
  label: (subject) => (subject.node?.role === 'manager' ? t`Demote` : t`Promote`),
  disabled: notInSwarm,
  effects: (subject) => [
    {
      type: 'command',
      host: null,
      command: `docker node ${subject.node?.role === 'manager' ? 'demote' : 'promote'} ${nodeArgument(subject)}`,
    },
  ],
};

const cutOff: Action = {
  id: 'cut-off',
  appliesTo: 'machine',
  isRare: true,
  label: () => t`Cut off from the rest`,
  disabled: () => null,
  effects: (subject) => partitionActs(subject.snapshot, [hostOf(subject)]),
};

const links: Action = {
  id: 'links',
  appliesTo: 'machine',
  isRare: true,
  label: () => t`Links: delay, loss, cuts…`,
  disabled: () => null,
  effects: (subject) => [{ type: 'links', machine: hostOf(subject) }],
};

const stopDaemon: Action = {
  id: 'stop-daemon',
  appliesTo: 'machine',
  isRare: true,
  label: () => t`Stop daemon`,
  disabled: (subject) =>
    noPower(subject) ??
    (subject.machine?.daemon === 'stopped' ? t`the daemon of ${hostOf(subject)} does not run` : null),
  effects: (subject) => fault({ kind: 'daemon-stop', machine: hostOf(subject) }, t`daemon stop: ${hostOf(subject)}`),
};

/** A trouble that comes and goes with the same entry. */
function trouble(
  id: string,
  [begin, end]: readonly [string, string],
  isThere: (machine: MachineView) => boolean,
  faults: (machine: string) => readonly [Fault | Fault[], Fault | Fault[]],
): Action {
  const isOn = ({ machine }: Subject): boolean => (machine ? isThere(machine) : false);
  return {
    id,
    appliesTo: 'machine',
    isRare: true,
    label: (subject) => (isOn(subject) ? end : begin).replace(/^./, (letter) => letter.toUpperCase()),
    disabled: noPower,
    effects: (subject) => {
      const [toBegin, toEnd] = faults(hostOf(subject));
      const [words, chosen] = isOn(subject) ? [end, toEnd] : [begin, toBegin];
      const note = `${words}: ${hostOf(subject)}`;
      return [chosen].flat().flatMap((one) => fault(one, note));
    },
  };
}

const isClosed = (wanted: number) => (machine: MachineView) => machine.closedPorts.some(({ port }) => port === wanted);

/** Managers; gossip; overlay networks. */
const swarmPorts: readonly (readonly [number, ...('tcp' | 'udp')[]])[] = [
  [2377, 'tcp'],
  [7946, 'tcp', 'udp'],
  [4789, 'udp'],
];

const troubles: readonly Action[] = [
  trouble(
    'pause-daemon',
    [t`pause daemon`, t`resume daemon`],
    ({ troubles: has }) => has?.paused === true,
    (machine) => [
      { kind: 'daemon-pause', machine },
      { kind: 'daemon-resume', machine },
    ],
  ),
  trouble(
    'fill-disk',
    [t`fill disk`, t`free disk`],
    ({ troubles: has }) => has?.diskFull === true,
    (machine) => [
      { kind: 'disk-full', machine },
      { kind: 'disk-mend', machine },
    ],
  ),
  trouble(
    'slow-disk',
    [t`slow disk: 500 ms`, t`mend disk`],
    ({ troubles: has }) => has?.diskSync !== undefined,
    (machine) => [
      { kind: 'disk-slow', machine, syncMs: 500 },
      { kind: 'disk-mend', machine },
    ],
  ),
  trouble(
    'fast-clock',
    [t`clock runs double`, t`mend clock`],
    ({ troubles: has }) => has?.clockRate !== undefined,
    (machine) => [
      { kind: 'clock-rate', machine, rate: 2 },
      { kind: 'clock-mend', machine },
    ],
  ),
  trouble(
    'wrong-clock',
    [t`clock an hour ahead`, t`set clock right`],
    ({ troubles: has }) => has?.clockOffset !== undefined,
    (machine) => [
      { kind: 'clock-jump', machine, seconds: 3600 },
      { kind: 'clock-mend', machine },
    ],
  ),
  ...swarmPorts.map(([port, ...protocols]) =>
    trouble(`close-${port}`, [t`close port ${port}`, t`open port ${port}`], isClosed(port), (machine) => [
      protocols.map((protocol) => ({ kind: 'port-close', machine, port, protocol })),
      protocols.map((protocol) => ({ kind: 'port-open', machine, port, protocol })),
    ]),
  ),
  {
    id: 'lose-disk',
    appliesTo: 'machine',
    isRare: true,
    label: () => t`Lose disk`,
    disabled: noPower,
    effects: (subject) =>
      fault({ kind: 'disk-lost', machine: hostOf(subject), what: 'everything' }, t`lose disk: ${hostOf(subject)}`),
  },
];

const kill: Action = {
  id: 'kill',
  key: 'K',
  appliesTo: 'container',
  label: () => t`Kill container`,
  disabled: (subject) => {
    if (subject.container?.state !== 'running') return t`no container is running`;
    return subject.machine?.daemon === 'running' ? null : t`the daemon of ${hostOf(subject)} does not answer`;
  },
  effects: (subject) => [
    { type: 'command', host: hostOf(subject), command: `docker kill ${subject.container?.id.slice(0, 12) ?? ''}` },
  ],
};

const crash: Action = {
  id: 'crash',
  appliesTo: 'container',
  isRare: true,
  label: () => t`Crash with exit code 1`,
  disabled: (subject) => (subject.container?.state === 'running' ? null : t`no container is running`),
  effects: (subject) => {
    const container = subject.container?.id ?? '';
    return fault(
      { kind: 'container-crash', machine: hostOf(subject), container, exitCode: 1 },
      t`container crash: ${container.slice(0, 12)} on ${hostOf(subject)}, exit code 1`,
    );
  },
};

/** A docker command about a service. */
function serviceAction(
  id: string,
  label: string,
  command: (service: ServiceView) => string,
  disabled: (service: ServiceView) => string | null = () => null,
): Action {
  return {
    id,
    appliesTo: 'service',
    label: () => label,
    disabled: ({ service }) => (service ? disabled(service) : t`it is gone`),
    effects: ({ service }) =>
      service ? [{ type: 'command', host: null, command: `docker service ${command(service)}` }] : [],
  };
}

const notScalable = ({ mode }: ServiceView): string | null =>
  mode === 'global' || mode === 'global-job' ? t`a global service has one task per node` : null;

const serviceActions: readonly Action[] = [
  serviceAction('scale-up', t`One task more`, ({ name, desired }) => `scale ${name}=${desired + 1}`, notScalable),
  serviceAction(
    'scale-down',
    t`One task less`,
    ({ name, desired }) => `scale ${name}=${Math.max(0, desired - 1)}`,
    (service) => notScalable(service) ?? (service.desired === 0 ? t`there is none left` : null),
  ),
  serviceAction('replace', t`Replace all tasks`, ({ name }) => `update --force ${name}`),
  serviceAction('rollback', t`Roll back`, ({ name }) => `rollback ${name}`),
  serviceAction('remove', t`Remove`, ({ name }) => `rm ${name}`),
];

/** In the order in which menus and buttons show them. */
export const actions: readonly Action[] = [
  power,
  cable,
  daemon,
  drain,
  promote,
  links,
  cutOff,
  stopDaemon,
  ...troubles,
  kill,
  crash,
  ...serviceActions,
];

/** The rows behind a selected thing; null when it is gone. */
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
      if (!task) return null;
      return {
        snapshot,
        task,
        machine: machineNamed(snapshot, task.machine),
        container: containerOfTask(snapshot, task),
      };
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

function kindOf(subject: Subject): SubjectKind | null {
  if (subject.task || subject.container) return 'container';
  if (subject.service) return 'service';
  return subject.machine ? 'machine' : null;
}

/** What can be done to this thing. */
export function actionsFor(subject: Subject | null): readonly Action[] {
  if (!subject) return [];
  const kind = kindOf(subject);
  return actions.filter((action) => action.appliesTo === kind && isAllowed(action, subject));
}

/** In a real swarm only what a manager's daemon does, and only where the page may change anything. */
function isAllowed(action: Action, subject: Subject): boolean {
  if (subject.snapshot.machines[0]?.known !== 'node') return true;
  if (!watchedNow()?.allowWrite) return false;
  return action.effects(subject).every((effect) => effect.type === 'command' && effect.host === null);
}

/** Those that are offered as buttons, and the rest. */
export function splitActions(subject: Subject | null): { usual: readonly Action[]; rare: readonly Action[] } {
  const all = actionsFor(subject);
  return { usual: all.filter(({ isRare }) => !isRare), rare: all.filter(({ isRare }) => isRare) };
}

/** The action of a pressed key, if it has one for this thing and can be done. */
export function actionForKey(subject: Subject | null, key: string): Action | undefined {
  const wanted = key.toUpperCase();
  return actionsFor(subject).find((action) => action.key === wanted && subject && action.disabled(subject) === null);
}

/** The name of the thing, as menus and headings say it. */
export function subjectName(subject: Subject): string {
  if (subject.task) return taskName(subject.task);
  if (subject.service) return subject.service.name;
  return subject.container?.name ?? subject.machine?.name ?? subject.node?.machine ?? '';
}

/** A manager whose terminal can change the swarm: `preferred` if it can, else the leader, else any that runs. */
export function commandHost(snapshot: Snapshot, preferred: string | null): string | null {
  const watched = watchedNow();
  if (watched) return watched.terminal;
  const usable = snapshot.machines.filter(
    (machine) => machine.power && machine.daemon === 'running' && machine.role === 'manager',
  );
  const chosen =
    usable.find((machine) => machine.name === preferred) ??
    usable.find((machine) => machine.name === snapshot.quorum?.leader) ??
    usable[0];
  return chosen?.name ?? null;
}

/** Where a line can be typed: docker's want a manager, others any machine that has power, `preferred` first. */
export function typingHost(snapshot: Snapshot, preferred: string | null, command: string): string | null {
  const live = snapshot.machines.filter((machine) => machine.power);
  const own = live.find((machine) => machine.name === preferred);
  if (own && !command.startsWith('docker ')) return own.name;
  return commandHost(snapshot, preferred) ?? live[0]?.name ?? null;
}
