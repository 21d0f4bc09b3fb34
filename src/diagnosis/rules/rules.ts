/** All rules. A finding can name only findings of earlier rules as its cause, so causes never form a cycle. */
import type { FindingCode } from '../../protocol/finding.ts';
import { noLeader } from './cluster/no-leader.ts';
import { noManager } from './cluster/no-manager.ts';
import { quorumLost } from './cluster/quorum-lost.ts';
import { severalSwarms } from './cluster/several-swarms.ts';
import { swarmUnreadable } from './cluster/swarm-unreadable.ts';
import { addressUnreachable } from './network/address-unreachable.ts';
import { idleTimeout } from './network/idle-timeout.ts';
import { linkDegraded } from './network/link-degraded.ts';
import { mtuMismatch } from './network/mtu-mismatch.ts';
import { partition } from './network/partition.ts';
import { portBlocked } from './network/port-blocked.ts';
import { requestsFailing } from './network/requests-failing.ts';
import { serverErrors } from './network/server-errors.ts';
import { subnetOverlap } from './network/subnet-overlap.ts';
import { vxlanBlocked } from './network/vxlan-blocked.ts';
import { clockWrong } from './nodes/clock-wrong.ts';
import { demotionBlocked } from './nodes/demotion-blocked.ts';
import { diskFull } from './nodes/disk-full.ts';
import { diskSlow } from './nodes/disk-slow.ts';
import { joinPending } from './nodes/join-pending.ts';
import { managerStopped } from './nodes/manager-stopped.ts';
import { nodeDown } from './nodes/node-down.ts';
import { nodeDrained } from './nodes/node-drained.ts';
import { nodeIdle } from './nodes/node-idle.ts';
import { nodeLeft } from './nodes/node-left.ts';
import { nodeOrphaned } from './nodes/node-orphaned.ts';
import { nodePaused } from './nodes/node-paused.ts';
import { nodeRejoining } from './nodes/node-rejoining.ts';
import { nodeRemoved } from './nodes/node-removed.ts';
import { nodeSilent } from './nodes/node-silent.ts';
import { rotationBlocked } from './nodes/rotation-blocked.ts';
import type { Rule } from './rule.ts';
import { crashLoop } from './services/crash-loop.ts';
import { jobRunning } from './services/job-running.ts';
import { noEligibleNode } from './services/no-eligible-node.ts';
import { notRestarted } from './services/not-restarted.ts';
import { scaledToZero } from './services/scaled-to-zero.ts';
import { serviceFinished } from './services/service-finished.ts';
import { taskFailed } from './services/task-failed.ts';
import { taskPaused } from './services/task-paused.ts';
import { taskRejected } from './services/task-rejected.ts';
import { tasksMissing } from './services/tasks-missing.ts';
import { unallocated } from './services/unallocated.ts';
import { unhealthy } from './services/unhealthy.ts';
import { unschedulable } from './services/unschedulable.ts';
import { updatePaused } from './services/update-paused.ts';
import { updateRolledBack } from './services/update-rolled-back.ts';
import { updateRunning } from './services/update-running.ts';
import { volumeLeftBehind } from './services/volume-left-behind.ts';
import { volumeNotReused } from './services/volume-not-reused.ts';
import { checkNeedsOwnName } from './surprises/check-needs-own-name.ts';
import { commandRefused } from './surprises/command-refused.ts';
import { commandWaiting } from './surprises/command-waiting.ts';
import { dependsOnIgnored } from './surprises/depends-on-ignored.ts';
import { envNotRead } from './surprises/env-not-read.ts';
import { imageRebuilt } from './surprises/image-rebuilt.ts';
import { portOpenToAll } from './surprises/port-open-to-all.ts';
import { stopWaiting } from './surprises/stop-waiting.ts';
import { updateDropsRequests } from './surprises/update-drops-requests.ts';

export const RULES: { [Code in FindingCode]: Rule<Code> } = {
  'swarm-unreadable': swarmUnreadable,
  'quorum-lost': quorumLost,
  'no-manager': noManager,
  'several-swarms': severalSwarms,
  'disk-full': diskFull,
  'disk-slow': diskSlow,
  'clock-wrong': clockWrong,
  'manager-stopped': managerStopped,
  partition: partition,
  'link-degraded': linkDegraded,
  'vxlan-blocked': vxlanBlocked,
  'port-blocked': portBlocked,
  'mtu-mismatch': mtuMismatch,
  'subnet-overlap': subnetOverlap,
  'address-unreachable': addressUnreachable,
  'join-pending': joinPending,
  'node-left': nodeLeft,
  'node-down': nodeDown,
  'node-silent': nodeSilent,
  'node-rejoining': nodeRejoining,
  'node-removed': nodeRemoved,
  'node-orphaned': nodeOrphaned,
  'node-drained': nodeDrained,
  'node-paused': nodePaused,
  'rotation-blocked': rotationBlocked,
  'demotion-blocked': demotionBlocked,
  'no-leader': noLeader,
  'idle-timeout': idleTimeout,
  unschedulable: unschedulable,
  unallocated: unallocated,
  'task-rejected': taskRejected,
  'crash-loop': crashLoop,
  unhealthy: unhealthy,
  'task-paused': taskPaused,
  'task-failed': taskFailed,
  'not-restarted': notRestarted,
  'service-finished': serviceFinished,
  'scaled-to-zero': scaledToZero,
  'no-eligible-node': noEligibleNode,
  'update-running': updateRunning,
  'update-paused': updatePaused,
  'update-rolled-back': updateRolledBack,
  'job-running': jobRunning,
  'tasks-missing': tasksMissing,
  'volume-left-behind': volumeLeftBehind,
  'volume-not-reused': volumeNotReused,
  'requests-failing': requestsFailing,
  'server-errors': serverErrors,
  'node-idle': nodeIdle,
  'check-needs-own-name': checkNeedsOwnName,
  'env-not-read': envNotRead,
  'port-open-to-all': portOpenToAll,
  'depends-on-ignored': dependsOnIgnored,
  'image-rebuilt': imageRebuilt,
  'stop-waiting': stopWaiting,
  'update-drops-requests': updateDropsRequests,
  'command-waiting': commandWaiting,
  'command-refused': commandRefused,
};
