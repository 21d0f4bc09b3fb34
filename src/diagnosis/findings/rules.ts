/** Lists the rules that detect findings, in running order. Causes come from earlier rules, so they form no cycle. */

import type { FindingCode } from '../../protocol/finding.ts';
import { addressUnreachable } from './address-unreachable/rule.ts';
import { catchingUp } from './catching-up/rule.ts';
import { caughtUp } from './caught-up/rule.ts';
import { changeUncommitted } from './change-uncommitted/rule.ts';
import { checkNeedsOwnName } from './check-needs-own-name/rule.ts';
import { clockWrong } from './clock-wrong/rule.ts';
import { commandFailed } from './command-failed/rule.ts';
import { commandRefused } from './command-refused/rule.ts';
import { commandWaiting } from './command-waiting/rule.ts';
import { containerUnmanaged } from './container-unmanaged/rule.ts';
import { crashLoop } from './crash-loop/rule.ts';
import { dependsOnIgnored } from './depends-on-ignored/rule.ts';
import { diskFull } from './disk-full/rule.ts';
import { diskSlow } from './disk-slow/rule.ts';
import { drainLeavesContainers } from './drain-leaves-containers/rule.ts';
import { envNotRead } from './env-not-read/rule.ts';
import { idleTimeout } from './idle-timeout/rule.ts';
import { imageNotShared } from './image-not-shared/rule.ts';
import { imageRebuilt } from './image-rebuilt/rule.ts';
import { internalButPublished } from './internal-but-published/rule.ts';
import { jobRunning } from './job-running/rule.ts';
import { joinPending } from './join-pending/rule.ts';
import { linkDegraded } from './link-degraded/rule.ts';
import { loginRefused } from './login-refused/rule.ts';
import { longWaits } from './long-wait/rule.ts';
import { managerStillCounts } from './manager-still-counts/rule.ts';
import { managerStopped } from './manager-stopped/rule.ts';
import { mtuMismatch } from './mtu-mismatch/rule.ts';
import { nameAsImage } from './name-as-image/rule.ts';
import { nameShared } from './name-shared/rule.ts';
import { noEligibleNode } from './no-eligible-node/rule.ts';
import { noLeader } from './no-leader/rule.ts';
import { noManager } from './no-manager/rule.ts';
import { noSharedNetwork } from './no-shared-network/rule.ts';
import { nodeDown } from './node-down/rule.ts';
import { nodeDrained } from './node-drained/rule.ts';
import { nodeIdle } from './node-idle/rule.ts';
import { nodeLeft } from './node-left/rule.ts';
import { nodeOrphaned } from './node-orphaned/rule.ts';
import { nodePaused } from './node-paused/rule.ts';
import { nodeRejoining } from './node-rejoining/rule.ts';
import { nodeRemoved } from './node-removed/rule.ts';
import { nodeSilent } from './node-silent/rule.ts';
import { notRestarted } from './not-restarted/rule.ts';
import { optionAfterImage } from './option-after-image/rule.ts';
import { overloaded } from './overloaded/rule.ts';
import { partition } from './partition/rule.ts';
import { portBlocked } from './port-blocked/rule.ts';
import { portNotPublished } from './port-not-published/rule.ts';
import { portOpenToAll } from './port-open-to-all/rule.ts';
import { programFailing } from './program-failing/rule.ts';
import { quorumLost } from './quorum-lost/rule.ts';
import { raftHeld } from './raft-held/rule.ts';
import { replicasDisagree } from './replicas-disagree/rule.ts';
import { requestFailed } from './request-failed/rule.ts';
import { requestsFailing } from './requests-failing/rule.ts';
import { rollbackLimited } from './rollback-limited/rule.ts';
import type { Rule } from './rule.ts';
import { scaledToZero } from './scaled-to-zero/rule.ts';
import { separateDatabases } from './separate-databases/rule.ts';
import { serverErrors } from './server-errors/rule.ts';
import { serviceFinished } from './service-finished/rule.ts';
import { settingDecided } from './setting-decided/rule.ts';
import { severalSwarms } from './several-swarms/rule.ts';
import { stackDiffers } from './stack-differs/rule.ts';
import { subnetOverlap } from './subnet-overlap/rule.ts';
import { swarmUnreadable } from './swarm-unreadable/rule.ts';
import { taskFailed } from './task-failed/rule.ts';
import { taskPaused } from './task-paused/rule.ts';
import { taskRejected } from './task-rejected/rule.ts';
import { tasksMissing } from './tasks-missing/rule.ts';
import { unallocated } from './unallocated/rule.ts';
import { unhealthy } from './unhealthy/rule.ts';
import { unschedulable } from './unschedulable/rule.ts';
import { updateDropsRequests } from './update-drops-requests/rule.ts';
import { updatePaused } from './update-paused/rule.ts';
import { updateRolledBack } from './update-rolled-back/rule.ts';
import { updateRunning } from './update-running/rule.ts';
import { volumeLeftBehind } from './volume-left-behind/rule.ts';
import { volumeNotReused } from './volume-not-reused/rule.ts';
import { vxlanBlocked } from './vxlan-blocked/rule.ts';

export const RULES: { [Code in FindingCode]: Rule<Code> } = {
  'swarm-unreadable': swarmUnreadable,
  'raft-held': raftHeld,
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
  'drain-leaves-containers': drainLeavesContainers,
  'manager-still-counts': managerStillCounts,
  'node-paused': nodePaused,
  'rotation-blocked': longWaits('rotation-blocked'),
  'demotion-blocked': longWaits('demotion-blocked'),
  'no-leader': noLeader,
  'idle-timeout': idleTimeout,
  unschedulable: unschedulable,
  unallocated: unallocated,
  'task-rejected': taskRejected,
  'crash-loop': crashLoop,
  overloaded: overloaded,
  'catching-up': catchingUp,
  'caught-up': caughtUp,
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
  'rollback-limited': rollbackLimited,
  'job-running': jobRunning,
  'tasks-missing': tasksMissing,
  'volume-left-behind': volumeLeftBehind,
  'volume-not-reused': volumeNotReused,
  'separate-databases': separateDatabases,
  'name-shared': nameShared,
  'container-unmanaged': containerUnmanaged,
  'requests-failing': requestsFailing,
  'server-errors': serverErrors,
  'node-idle': nodeIdle,
  'option-after-image': optionAfterImage,
  'port-not-published': portNotPublished,
  'image-not-shared': imageNotShared,
  'check-needs-own-name': checkNeedsOwnName,
  'env-not-read': envNotRead,
  'port-open-to-all': portOpenToAll,
  'internal-but-published': internalButPublished,
  'no-shared-network': noSharedNetwork,
  'depends-on-ignored': dependsOnIgnored,
  'image-rebuilt': imageRebuilt,
  'stop-waiting': longWaits('stop-waiting'),
  'update-drops-requests': updateDropsRequests,
  'command-waiting': commandWaiting,
  'change-uncommitted': changeUncommitted,
  'command-refused': commandRefused,
  'command-failed': commandFailed,
  'request-failed': requestFailed,
  'login-refused': loginRefused,
  'program-failing': programFailing,
  'replicas-disagree': replicasDisagree,
  'stack-differs': stackDiffers,
  'name-as-image': nameAsImage,
  'long-wait': longWaits('long-wait'),
  'setting-decided': settingDecided,
};
