/**
 * The traits of each kind of finding, which say how it is ranked and shown. `traits.ts` explains each field. This table
 * imports neither rules nor texts, so both the worker and the page can read it.
 */

import type { Finding, FindingCode } from '../../protocol/finding.ts';
import { failingProgramYieldsTo, isRecentCrash, roleOfFailingProgram } from './program-failing/traits.ts';
import {
  answersCommand,
  blamesLoad,
  defersToChange,
  defersWhileOverloaded,
  defersWhileWaiting,
  defersWithCause,
  failsRegardlessOfLoad,
  interruptsStory,
  isUsersOwnFailure,
  judgesRecap,
  namesMistakenLabel,
} from './relations.ts';
import { explainsStory } from './symptoms.ts';
import { type CaptionRole, DEFAULT_TRAITS, type Derived, type Traits, type YieldsTo } from './traits.ts';

/** The traits in which each code differs from `DEFAULT_TRAITS`. */
const OVERRIDES: Record<FindingCode, Partial<Traits>> = {
  'swarm-unreadable': { needs: 'nothing', harm: 'swarm', outage: 'unreadable' },
  'raft-held': { harm: 'requested', outage: 'unknown' },
  'quorum-lost': { needs: 'nothing', harm: 'swarm', outage: 'quorum' },
  'no-manager': { harm: 'swarm', outage: 'no-manager' },
  'several-swarms': { harm: 'swarm', outage: 'several-swarms' },
  'disk-full': { hasExactStart: true, category: 'hardware' },
  'disk-slow': { category: 'hardware' },
  'clock-wrong': {},
  'manager-stopped': {},
  partition: { category: 'link', causesTimeouts: true },
  'link-degraded': { captionRole: 'background', category: 'link' },
  'vxlan-blocked': { hasExactStart: true, category: 'firewall', causesTimeouts: true },
  'port-blocked': { hasExactStart: true, category: 'firewall' },
  'mtu-mismatch': { category: 'hardware', causesTimeouts: true },
  'subnet-overlap': { needs: 'api' },
  'address-unreachable': {},
  'join-pending': { hasExactStart: true },
  'node-left': { hasExactStart: true, harm: 'worked-around', captionRole: 'background', category: 'absence' },
  'node-down': {
    needs: 'api',
    hasExactStart: true,
    harm: 'worked-around',
    outage: 'down',
    category: 'absence',
    causesTimeouts: true,
  },
  'node-silent': { needs: 'api', outage: 'silent', category: 'absence', causesTimeouts: true },
  'node-rejoining': {},
  'node-removed': { harm: 'worked-around', category: 'node' },
  'node-orphaned': {},
  'node-drained': {
    needs: 'api',
    hasExactStart: true,
    harm: 'requested',
    captionRole: 'background',
    category: 'availability',
  },
  'drain-leaves-containers': { harm: 'requested', captionRole: 'warning' },
  'manager-still-counts': { hasExactStart: true, captionRole: 'warning' },
  'node-paused': { needs: 'api', hasExactStart: true, harm: 'requested' },
  'rotation-blocked': {},
  'demotion-blocked': {},
  'no-leader': { needs: 'api', outage: 'leader' },
  'idle-timeout': {},
  unschedulable: {
    needs: 'api',
    hasExactStart: true,
    harm: 'tasks',
    outage: 'tasks',
    failure: 'waiting',
    defersToOther: defersWhileWaiting,
    outranksStory: namesMistakenLabel,
  },
  unallocated: { needs: 'api', harm: 'tasks', outage: 'tasks', failure: 'waiting', defersToOther: defersWhileWaiting },
  'task-rejected': { needs: 'api', hasExactStart: true, harm: 'tasks', outage: 'tasks', failure: 'repeating' },
  'crash-loop': { needs: 'api', hasExactStart: true, harm: 'tasks', outage: 'tasks', failure: 'repeating' },
  overloaded: { harm: 'requests', outranksStory: judgesRecap, defersToOther: defersWhileOverloaded },
  'catching-up': { outranksStory: judgesRecap, defersToOther: failsRegardlessOfLoad },
  'caught-up': { harm: 'requested', captionRole: 'warning', defersToOther: failsRegardlessOfLoad },
  unhealthy: { needs: 'api', harm: 'tasks', outage: 'tasks', failure: 'repeating', outranksStory: blamesLoad },
  'task-paused': { harm: 'tasks', causesTimeouts: true },
  'task-failed': { needs: 'api', harm: 'tasks', isTransient: true, outage: 'tasks' },
  'not-restarted': { needs: 'api', harm: 'tasks', outage: 'tasks', failure: 'final' },
  'service-finished': { needs: 'api', harm: 'requested' },
  'scaled-to-zero': { needs: 'api', harm: 'requested', captionRole: 'background', category: 'replicas' },
  'no-eligible-node': {
    needs: 'api',
    harm: 'requested',
    failure: 'service',
    captionRole: ({ figures }) => ('unmet' in figures ? 'warning' : 'remark'),
  },
  'update-running': { needs: 'api', harm: 'update' },
  'update-paused': { needs: 'api', hasExactStart: true, harm: 'update', failure: 'service', hidesItsCause: true },
  'update-rolled-back': { captionRole: 'background' },
  'rollback-limited': {
    hasExactStart: true,
    explainsFailingTasks: true,
    captionRole: ({ figures }) => ('isFailing' in figures ? 'warning' : 'remark'),
  },
  'job-running': { needs: 'api', harm: 'tasks' },
  'tasks-missing': { needs: 'api', harm: 'tasks', isTransient: true, outage: 'tasks' },
  // In the simulator, the surprise about stored data says more, if the volume holds any of the user's data.
  'volume-left-behind': {
    needs: 'api',
    captionRole: ({ figures }) => ('isPresumed' in figures ? 'warning' : 'remark'),
  },
  'volume-not-reused': {},
  'separate-databases': { captionRole: 'warning' },
  'name-shared': { captionRole: 'warning' },
  'container-unmanaged': { captionRole: 'warning' },
  'requests-failing': {
    harm: 'requests',
    isTransient: true,
    outage: 'requests',
    showsItsCause: true,
    defersToOther: defersWithCause,
  },
  // The user's own failed request quotes the server's log.
  'server-errors': {
    harm: 'requests',
    outage: 'requests',
    defersToOther: (_, findings) => findings.some(({ code }) => code === 'request-failed'),
  },
  'node-idle': { needs: 'api', captionRole: 'background' },
  'option-after-image': { captionRole: 'warning', explainsFailingTasks: true },
  'port-not-published': { captionRole: 'answer' },
  'image-not-shared': { captionRole: 'warning', explainsFailingTasks: true },
  'check-needs-own-name': { captionRole: 'warning', explainsFailingTasks: true },
  'env-not-read': { captionRole: 'warning', explainsFailingTasks: true },
  'port-open-to-all': {},
  'internal-but-published': { needs: 'api', captionRole: 'warning' },
  'no-shared-network': { captionRole: 'warning', explainsFailingTasks: true },
  'depends-on-ignored': {},
  'image-rebuilt': { captionRole: 'warning', outranksStory: interruptsStory },
  'stop-waiting': { captionRole: 'warning', outranksStory: interruptsStory },
  'update-drops-requests': { captionRole: 'warning', outranksStory: interruptsStory },
  // A command that waits for failing tasks is listed under their problem.
  'command-waiting': {
    defersToOther: defersToChange,
    isTransient: true,
    captionRole: ({ figures }) => ('obstacle' in figures && figures.obstacle.is === 'tasks' ? 'background' : 'answer'),
    yieldsTo: 'story',
  },
  'change-uncommitted': {
    hasExactStart: true,
    captionRole: ({ figures }) => ('state' in figures && figures.state === 'undecided' ? 'remark' : 'answer'),
    yieldsTo: 'story',
    outranksStory: answersCommand,
  },
  'command-refused': { captionRole: 'answer', defersToOther: defersToChange },
  'command-failed': { captionRole: 'answer', yieldsTo: 'problems' },
  'request-failed': {
    captionRole: 'answer',
    yieldsTo: (finding, findings) => (isUsersOwnFailure(finding, findings) ? 'nothing' : 'problems'),
  },
  'login-refused': {
    captionRole: ({ figures }) => ('by' in figures && figures.by === 'user' ? 'answer' : 'warning'),
  },
  'program-failing': {
    captionRole: roleOfFailingProgram,
    yieldsTo: failingProgramYieldsTo,
    outranksStory: isRecentCrash,
  },
  'replicas-disagree': { captionRole: 'answer' },
  // An unset variable may be why tasks fail. Any other difference only follows the change's summary.
  'stack-differs': {
    captionRole: ({ figures }) => ('is' in figures && figures.is === 'unset' ? 'warning' : 'remark'),
    explainsFailingTasks: true,
  },
  'long-wait': { captionRole: 'warning', outranksStory: explainsStory },
  'setting-decided': { hasExactStart: true, captionRole: 'warning', outranksStory: explainsStory },
  'name-as-image': { captionRole: 'warning', explainsFailingTasks: true },
};

export const TRAITS = Object.fromEntries(
  Object.entries(OVERRIDES).map(([code, overrides]) => [code, { ...DEFAULT_TRAITS, ...overrides }]),
) as Readonly<Record<FindingCode, Traits>>;

const derive = <Value extends string>(trait: Derived<Value>, finding: Finding, findings: readonly Finding[]): Value =>
  typeof trait === 'function' ? trait(finding, findings) : trait;

export const captionRoleOf = (finding: Finding, findings: readonly Finding[] = []): CaptionRole =>
  derive(TRAITS[finding.code].captionRole, finding, findings);

export const yieldsToOf = (finding: Finding, findings: readonly Finding[]): YieldsTo =>
  derive(TRAITS[finding.code].yieldsTo, finding, findings);

/**
 * Returns true if the swarm may be called recovered despite this finding. It needs its tasks and its data, but lost
 * nodes may stay away, and failed requests are listed for some seconds more.
 */
export const allowsRecovery = ({ code, severity }: Pick<Finding, 'code' | 'severity'>): boolean =>
  severity === 'note'
    ? code !== 'volume-left-behind' && TRAITS[code].failure === null
    : TRAITS[code].category === 'absence' || (code === 'requests-failing' && severity === 'progress');
