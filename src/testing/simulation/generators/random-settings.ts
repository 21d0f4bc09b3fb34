/**
 * Generates commands that leave no default alone. They change heartbeats, history limits and certificate lifetimes,
 * lock the swarm and rotate its key, and add or remove engine labels and GPUs. Their services depend on all of that and
 * use volumes and templates.
 */
import type { Random } from '../../../engine/kernel/random.ts';
import type { Machine } from '../../../engine/machine.ts';
import type { Command } from '../commands.ts';
import type { Act } from '../step.ts';
import {
  changeAvailability,
  changeRole,
  createFile,
  createService,
  type Draw,
  type GeneratorContext,
  join,
  labelNode,
  leave,
  ofService,
  pick,
  removeFile,
  updateService,
} from './random-command.ts';

const SECOND = 1_000_000_000;
const DISKS = ['ssd', 'hdd'];
const WRONG_KEY = `SWMKEY-1-${'A'.repeat(43)}`;

export const SETTINGS_DRAWS: readonly (readonly [number, Draw])[] = [
  [14, changeSetting],
  [3, () => ({ op: 'key rotate' })],
  [30, unlockSome],
  [2, ({ rng }) => ({ op: 'token rotate', role: pick(rng, ['Worker', 'Manager'] as const) })],
  [1, () => ({ op: 'root rotate' })],
  [10, createDemanding],
  [10, updateService],
  [2, (context) => ofService(context, (service) => ({ op: 'service rollback', service }))],
  [4, (context) => ofService(context, (service) => ({ op: 'service rm', service }))],
  [2, changeAvailability],
  [3, labelNode],
  [3, changeRole],
  [1, leave],
  [6, join],
  [2, createFile],
  [2, removeFile],
];

/** Restarts a daemon with other labels and resources, or wipes a worker's disk. */
export function drawMachineChange(context: GeneratorContext): Act {
  const { cluster, rng } = context;
  // Any worker that may leave may also lose its disk.
  const worker = rng.chance(0.15) ? leave(context) : null;
  if (worker?.op === 'swarm leave')
    return { kind: 'fault', fault: { kind: 'disk-lost', machine: worker.machine, what: 'everything' } };
  const cards = ['A', 'B', 'C'].filter(() => rng.chance(0.6)).map((value) => ({ kind: 'card', value }));
  const engine = {
    labels: { disk: pick(rng, DISKS) },
    resources: [...cards, { kind: 'licence', value: rng.between(1, 4) }],
  };
  return { kind: 'fault', fault: { kind: 'daemon-restart', machine: pick(rng, cluster.machines).name, engine } };
}

/**
 * Returns the command that unlocks a machine with the key that locked it (operators keep old keys), or null if it is
 * not locked.
 */
export function unlock({ name, swarm }: Machine): Extract<Command, { op: 'swarm unlock' }> | null {
  const { localState, identity } = swarm.state;
  return localState === 'locked' && identity ? { op: 'swarm unlock', machine: name, key: identity.unlockKey } : null;
}

function unlockSome({ cluster, rng }: GeneratorContext): Command | null {
  const commands = cluster.machines.flatMap((machine) => (machine.answers && unlock(machine)) || []);
  return commands.length === 0 ? null : { ...pick(rng, commands), ...(rng.chance(0.2) && { key: WRONG_KEY }) };
}

function changeSetting({ rng }: GeneratorContext): Command {
  const op = 'swarm set';
  return pick<Command>(rng, [
    { op, part: 'Dispatcher', fields: { HeartbeatPeriod: pick(rng, [1, 2, 5, 15]) * SECOND } },
    { op, part: 'Orchestration', fields: { TaskHistoryRetentionLimit: pick(rng, [-1, 0, 1, 2, 8]) } },
    { op, part: 'CAConfig', fields: { NodeCertExpiry: rng.between(1, 100) * 3600 * SECOND } },
    { op, part: 'EncryptionConfig', fields: { AutoLockManagers: rng.chance(0.75) } },
  ]);
}

function createDemanding(context: GeneratorContext): Command | null {
  const { rng } = context;
  const command = createService(context);
  if (command?.op !== 'service create') return command;
  const { spec } = command.wish;
  const template = spec.TaskTemplate as { ContainerSpec: object };
  const generic = { DiscreteResourceSpec: { Kind: pick(rng, ['card', 'licence']), Value: rng.between(1, 2) } };
  const TaskTemplate = {
    ...template,
    ContainerSpec: { ...template.ContainerSpec, ...drawMountsAndTemplates(rng) },
    Placement: drawPlacement(context),
    Resources: {
      Limits: { NanoCPUs: pick(rng, [0, 5e8]), MemoryBytes: pick(rng, [0, 2 ** 27]) },
      ...(rng.chance(0.4) && { Reservations: { GenericResources: [generic] } }),
    },
    ...(rng.chance(0.15) && { LogDriver: { Name: pick(rng, ['json-file', 'none', 'loki']) } }),
  };
  return { ...command, wish: { ...command.wish, spec: { ...spec, TaskTemplate } } };
}

function drawMountsAndTemplates(rng: Random): object {
  const driver = { DriverConfig: { Name: rng.chance(0.15) ? 'rexray' : 'local' } };
  return {
    Hostname: pick(rng, ['', '{{.Node.Hostname}}-{{.Task.Slot}}']),
    Env: ['OF={{.Service.Name}}'],
    User: pick(rng, ['', 'nobody']),
    StopSignal: pick(rng, ['', 'SIGQUIT', 'SIGUSR1']),
    Mounts: [
      { Type: 'volume', Source: 'data-{{.Task.Slot}}', Target: '/data', VolumeOptions: driver },
      { Type: 'volume', Target: '/scratch' },
      { Type: 'bind', Source: '/etc', Target: '/host', ReadOnly: true },
      { Type: 'tmpfs', Target: '/fast' },
    ].filter(() => rng.chance(0.5)),
  };
}

function drawPlacement({ cluster, rng }: GeneratorContext): object {
  const { name, hardwareState } = pick(rng, cluster.machines);
  const is = (): string => pick(rng, ['==', '==', '!=']);
  return {
    Constraints: [
      `engine.labels.disk${is()}${pick(rng, DISKS)}`,
      `node.ip${is()}${hardwareState.address}${pick(rng, ['', '/31'])}`,
      `node.hostname ${is()} ${name.toUpperCase()}`,
      `node.platform.os${is()}linux`,
      `node.platform.arch${is()}x86_64`,
    ].filter(() => rng.chance(0.18)),
    Preferences: ['engine.labels.disk', 'node.labels.zone']
      .filter(() => rng.chance(0.3))
      .map((SpreadDescriptor) => ({ Spread: { SpreadDescriptor } })),
    Platforms: [
      { Architecture: 'amd64', OS: 'linux' },
      pick(rng, [
        { Architecture: 'arm64', OS: 'linux' },
        { Architecture: 'amd64', OS: 'windows' },
      ]),
    ].filter(() => rng.chance(0.2)),
  };
}
