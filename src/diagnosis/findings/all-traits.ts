// Generated from the folders by `npx vitest run src/diagnosis/findings/tables.test.ts --update`.

export { traits as 'catching-up' } from './catching-up/traits.ts';
export { traits as 'caught-up' } from './caught-up/traits.ts';
export { traits as 'check-needs-own-name' } from './check-needs-own-name/traits.ts';
export { traits as 'command-failed' } from './command-failed/traits.ts';
export { traits as 'command-refused' } from './command-refused/traits.ts';
export { traits as 'command-waiting' } from './command-waiting/traits.ts';
export { traits as 'container-unmanaged' } from './container-unmanaged/traits.ts';
export { traits as 'crash-loop' } from './crash-loop/traits.ts';
export { traits as 'disk-full' } from './disk-full/traits.ts';
export { traits as 'disk-slow' } from './disk-slow/traits.ts';
export { traits as 'env-not-read' } from './env-not-read/traits.ts';
export { traits as 'image-not-shared' } from './image-not-shared/traits.ts';
export { traits as 'image-rebuilt' } from './image-rebuilt/traits.ts';
export { traits as 'job-running' } from './job-running/traits.ts';
export { traits as 'join-pending' } from './join-pending/traits.ts';
export { traits as 'link-degraded' } from './link-degraded/traits.ts';
export { traits as 'mtu-mismatch' } from './mtu-mismatch/traits.ts';
export { traits as 'name-as-image' } from './name-as-image/traits.ts';
export { traits as 'name-shared' } from './name-shared/traits.ts';
export { traits as 'no-eligible-node' } from './no-eligible-node/traits.ts';
export { traits as 'no-leader' } from './no-leader/traits.ts';
export { traits as 'no-manager' } from './no-manager/traits.ts';
export { traits as 'node-down' } from './node-down/traits.ts';
export { traits as 'node-drained' } from './node-drained/traits.ts';
export { traits as 'node-idle' } from './node-idle/traits.ts';
export { traits as 'node-left' } from './node-left/traits.ts';
export { traits as 'node-paused' } from './node-paused/traits.ts';
export { traits as 'node-removed' } from './node-removed/traits.ts';
export { traits as 'node-silent' } from './node-silent/traits.ts';
export { traits as 'not-restarted' } from './not-restarted/traits.ts';
export { traits as 'option-after-image' } from './option-after-image/traits.ts';
export { traits as 'overloaded' } from './overloaded/traits.ts';
export { traits as 'partition' } from './partition/traits.ts';
export { traits as 'port-blocked' } from './port-blocked/traits.ts';
export { traits as 'port-not-published' } from './port-not-published/traits.ts';
export { traits as 'quorum-lost' } from './quorum-lost/traits.ts';
export { traits as 'raft-held' } from './raft-held/traits.ts';
export { traits as 'request-failed' } from './request-failed/traits.ts';
export { traits as 'requests-failing' } from './requests-failing/traits.ts';
export { traits as 'scaled-to-zero' } from './scaled-to-zero/traits.ts';
export { traits as 'separate-databases' } from './separate-databases/traits.ts';
export { traits as 'server-errors' } from './server-errors/traits.ts';
export { traits as 'service-finished' } from './service-finished/traits.ts';
export { traits as 'several-swarms' } from './several-swarms/traits.ts';
export { traits as 'stack-differs' } from './stack-differs/traits.ts';
export { traits as 'stop-waiting' } from './stop-waiting/traits.ts';
export { traits as 'swarm-unreadable' } from './swarm-unreadable/traits.ts';
export { traits as 'task-failed' } from './task-failed/traits.ts';
export { traits as 'task-paused' } from './task-paused/traits.ts';
export { traits as 'task-rejected' } from './task-rejected/traits.ts';
export { traits as 'tasks-missing' } from './tasks-missing/traits.ts';
export {
  DEFAULT_TRAITS as 'address-unreachable',
  DEFAULT_TRAITS as 'clock-wrong',
  DEFAULT_TRAITS as 'demotion-blocked',
  DEFAULT_TRAITS as 'depends-on-ignored',
  DEFAULT_TRAITS as 'idle-timeout',
  DEFAULT_TRAITS as 'manager-stopped',
  DEFAULT_TRAITS as 'node-orphaned',
  DEFAULT_TRAITS as 'node-rejoining',
  DEFAULT_TRAITS as 'port-open-to-all',
  DEFAULT_TRAITS as 'rotation-blocked',
  DEFAULT_TRAITS as 'subnet-overlap',
  DEFAULT_TRAITS as 'volume-not-reused',
} from './traits.ts';
export { traits as 'unallocated' } from './unallocated/traits.ts';
export { traits as 'unhealthy' } from './unhealthy/traits.ts';
export { traits as 'unschedulable' } from './unschedulable/traits.ts';
export { traits as 'update-drops-requests' } from './update-drops-requests/traits.ts';
export { traits as 'update-paused' } from './update-paused/traits.ts';
export { traits as 'update-rolled-back' } from './update-rolled-back/traits.ts';
export { traits as 'update-running' } from './update-running/traits.ts';
export { traits as 'volume-left-behind' } from './volume-left-behind/traits.ts';
export { traits as 'vxlan-blocked' } from './vxlan-blocked/traits.ts';
