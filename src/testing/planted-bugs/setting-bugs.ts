/** Slips that show only where something is not at its default: locks, keys, heartbeats, histories, resources, volumes, templates. */
import type { PlantedBug } from './planted-bug.ts';

const NODE = 'src/engine/swarm-node/swarm-node.ts';
const CLUSTER = 'src/engine/manager/controlapi/cluster.ts';
const DISPATCHER = 'src/engine/manager/dispatcher/dispatcher.ts';
const REAPER = 'src/engine/manager/taskreaper/task-reaper.ts';
const FILTER = 'src/engine/manager/scheduler/filter.ts';
const EXECUTOR = 'src/engine/runtime/task-executor.ts';

const slips: readonly Omit<PlantedBug, 'source' | 'profile'>[] = [
  {
    name: 'any key unlocks',
    file: NODE,
    find: 'if (key !== identity.unlockKey)',
    replace: "if (key === '')",
    invariants: ['K1 locked until the key is shown'],
  },
  {
    name: 'a locked disk is read without its key',
    file: NODE,
    find: "if (identity.unlockKey !== '') {",
    replace: "if (identity.unlockKey === 'none') {",
    invariants: ['K1 locked until the key is shown'],
  },
  {
    name: 'a disk keeps its first key',
    file: NODE,
    find: 'identity.unlockKey === cluster.unlockKey) return;',
    replace: "identity.unlockKey !== '') return;",
    invariants: ['K2 disks have the newest key'],
  },
  {
    name: 'a demoted manager stays locked',
    file: NODE,
    find: "unlockKey: reply.role === 'manager' ? identity.unlockKey : '',",
    replace: '',
    invariants: ['K2 disks have the newest key'],
  },
  {
    name: 'every update of the swarm rotates the unlock key',
    file: CLUSTER,
    find: "cluster.unlockKey === '' || rotateUnlockKey ?",
    replace: 'spec.autoLock || rotateUnlockKey ?',
    invariants: ['K3 keys change when asked'],
  },
  {
    name: "the managers' token is rotated with the workers'",
    file: CLUSTER,
    find: 'manager: request.rotateManagerToken ?',
    replace: 'manager: request.rotateManagerToken || request.rotateWorkerToken ?',
    invariants: ['K3 keys change when asked'],
  },
  {
    name: 'a renewed certificate is never renewed again',
    file: NODE,
    find: 'certificate });\n    this.scheduleRenewal();',
    replace: 'certificate });',
    invariants: ['N8 renewal'],
  },
  {
    name: 'the heartbeat that was set is ignored',
    file: DISPATCHER,
    find: 'this.cluster()?.spec.dispatcherHeartbeat || DEFAULT_HEARTBEAT',
    replace: 'DEFAULT_HEARTBEAT',
    invariants: ['D1 three beats are missed', 'D2 silent nodes are down'],
  },
  {
    name: 'the history limit that was set is ignored',
    file: REAPER,
    find: 'cluster?.spec.taskHistoryLimit ?? DEFAULT_HISTORY_LIMIT',
    replace: 'DEFAULT_HISTORY_LIMIT',
    invariants: ['S10 history'],
  },
  {
    name: 'a negative history limit keeps nothing',
    file: REAPER,
    find: 'if (limit < 0) return true;',
    replace: '',
    invariants: ['S10 history'],
  },
  {
    name: 'an image for another system fits',
    file: FILTER,
    find: "(wanted.os === '' || wanted.os === actual.os)",
    replace: 'true',
    invariants: ['S7 tasks fit their node'],
  },
  {
    name: 'drivers of volumes are not asked for',
    file: FILTER,
    find: "if (name !== '' && name !== 'local') plugins",
    replace: "if (name === 'local') plugins",
    invariants: ['S7 tasks fit their node'],
  },
  {
    name: 'counted resources are never used up',
    file: 'src/engine/manager/genericresource/generic-resource.ts',
    find: 'resource.value > value ? [{ kind, value: resource.value - value }] : []',
    replace: '[resource]',
    invariants: ['S7 tasks fit their node'],
  },
  {
    name: 'named volumes go with their containers',
    file: 'src/engine/runtime/runtime.ts',
    find: "type === 'volume' && ANONYMOUS_NAME.test(source)",
    replace: "type === 'volume'",
    invariants: ['V1 named volumes stay'],
  },
  {
    name: 'templates in mounts are left as they are',
    file: 'src/engine/manager/template/expand.ts',
    find: 'source: source.value, target',
    replace: "source: mount.source.replace(/[{}]/g, ''), target",
    invariants: ['S14 containers are as asked'],
  },
  {
    name: 'owner and group of a secret are swapped',
    file: EXECUTOR,
    find: 'text: text.value, mode, uid, gid }',
    replace: 'text: text.value, mode, uid: gid, gid: uid }',
    invariants: ['S14 containers are as asked'],
  },
  {
    name: 'the stop signal is not passed on',
    file: EXECUTOR,
    find: 'stopSignal: container.stopSignal,',
    replace: "stopSignal: '',",
    invariants: ['S14 containers are as asked'],
  },
];

export const settingBugs: readonly PlantedBug[] = slips.map((slip) => ({
  ...slip,
  source: 'invented, settings',
  profile: 'settings',
}));
