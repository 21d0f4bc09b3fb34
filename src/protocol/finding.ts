/**
 * A finding is one result of the diagnosis, such as "quorum lost". It exists exactly while its condition holds. The
 * page gets it as a code with parameters (`figures`), and supplies the text. `docs/findings.md` lists the codes.
 */

import type { RequestLines } from './code-lines.ts';
import type { Difference, Misfit } from './command-report.ts';
import type { ContainerRefusal, Workload } from './connection-view.ts';
import type { Decision } from './decision.ts';
import type { SpecChanges } from './event-payloads.ts';
import type { EventId, Micros } from './events.ts';
import type { BlockedBy } from './firewall.ts';
import type { DropDetail } from './hop-rules.ts';
import type {
  AddressMismatch,
  FileMismatch,
  LoginMismatch,
  LoopbackMismatch,
  NameMismatch,
  ProgramMismatch,
  RefusedLogin,
  ScopeMismatch,
  SettingMismatch,
} from './mismatch.ts';
import type { CallFailure } from './network-call.ts';
import type { AddressOwners, DropReason } from './network-view.ts';
import type { Outage, RaftBlock } from './reachability.ts';
import type { AllocationFailure, SchedulerFilter, TaskRequirement } from './reasons.ts';
import type { NodeView } from './snapshot.ts';
import type { Disagreement, LostConnection } from './sockets.ts';
import type { StaleCause } from './stale-cause.ts';
import type { QuietEnd, StoreChange } from './story.ts';
import type { Wait } from './wait.ts';

/** `problem` needs a person, `progress` is being dealt with by Swarm, and a `note` works but will surprise. */
export type Severity = 'problem' | 'progress' | 'note';

export interface Subject {
  kind: 'cluster' | 'node' | 'service' | 'network';
  /** The object's id, or the host name of a machine that has no node. Empty for the cluster. */
  id: string;
  name: string;
}

/** Why a node is out of the swarm. `state-lost`: its swarm directory is gone. `error`: its daemon cannot start it. */
export type NodeOutage = Outage | 'left' | 'state-lost' | 'locked' | 'error' | 'machine-removed';

/** How many managers can reach each other, out of how many, and how many a majority takes. */
export interface QuorumFigures {
  reachable: number;
  total: number;
  needed: number;
}

/** A manager that is out of contact. An `obstacle` keeps it out of Raft even while it runs. */
export interface MissingManager {
  node: string;
  outage: NodeOutage | null;
  obstacle?: 'firewall' | 'no-log' | 'disk-full';
  /** It runs, and this keeps it from a manager that is in contact. */
  block?: RaftBlock;
  /** Its host is another node now. */
  hasRejoined?: true;
  /** One repair is not enough to bring it back. */
  hasSeveralFaults?: true;
  /** The Raft group's members have changed since it failed, so it may not know those that ask for its vote. */
  hasMissedChange?: true;
}

/** A manager without its log has to join again, which takes a quorum. */
export const canReturn = ({ outage, obstacle }: MissingManager): boolean =>
  outage !== 'left' && outage !== 'state-lost' && outage !== 'machine-removed' && obstacle !== 'no-log';

/** Returns true if no repair of the missing managers brings back a majority. */
export const isLostForGood = ({ reachable, needed }: QuorumFigures, missing: readonly MissingManager[]): boolean =>
  missing.length > 0 && reachable + missing.filter(canReturn).length < needed;

export interface NodeFigures {
  role: NodeView['role'];
  /** Null if the cause is unknown, as it always is on a watched swarm. */
  outage: NodeOutage | null;
  /** These would keep it out after its outage has been repaired. */
  also?: ('cable' | 'partition')[];
  /**
   * Without an outage, in the simulator: its daemon runs. `error` is why the managers refuse its certificate, if they
   * do. `cutFrom` is the leader, to which this manager's link is cut.
   */
  agent?: { error: string | null; dropsReplies?: true; cutFrom?: string };
}

/** The latest task that ended by itself. `count` tasks in a row have ended so in its slot. */
export interface ExitFigures {
  task: string;
  taskId: string;
  node: string | null;
  count: number;
  exitCode: number | null;
  /** Docker's error, or empty. */
  error: string;
  /** The line of its log that most likely gives the reason. Empty if it logged nothing, and on a watched swarm. */
  log: string;
  /** The environment variable that its log asks for. */
  variable?: string;
  setting?: SettingMismatch;
  reason:
    | { is: 'error' | 'finished' | 'killed' | 'unhealthy' }
    | { is: 'out-of-memory'; limitBytes: number; neededBytes: number | null }
    | { is: 'wrong-platform'; platform: string; architecture: string };
}

/** A request to `unreached` failed just before the task did. `isReached`: one has succeeded since. */
export interface Unreached {
  unreached?: string;
  isReached?: true;
  /** That request failed for a wrong name, address or port. */
  mismatch?: NameMismatch | AddressMismatch;
}

/** The well-known reasons for which a command fails. */
export type Refusal =
  | 'worker'
  | 'no-manager-here'
  | 'no-swarm'
  | 'nothing-to-leave'
  | 'in-swarm'
  | 'joining'
  | 'locked'
  | 'bad-token'
  | 'no-manager-there'
  | 'join-at-loopback'
  | 'joiner-unreachable'
  | 'no-ingress'
  | 'second-ingress'
  | 'no-leader'
  | 'timed-out'
  | 'lost-leadership'
  | 'manager-stopped'
  | 'out-of-contact'
  | 'out-of-sequence'
  | 'service-name'
  | 'container-name'
  | 'network-name'
  | 'file-name'
  | 'service-port'
  | 'host-port'
  | 'host-address'
  | 'not-attachable'
  | 'local-network'
  | 'external-network'
  | 'network-going'
  | 'no-network'
  | 'no-service'
  | 'no-node'
  | 'no-machine'
  | 'machine-name'
  | 'ambiguous-node'
  | 'no-stack'
  | 'empty-stack'
  | 'has-role'
  | 'nothing-to-prune'
  | 'empty-list'
  | 'swarm-object'
  | 'has-state'
  | 'no-project'
  | 'no-secret'
  | 'no-config'
  | 'no-container'
  | 'service-as-container'
  | 'no-volume'
  | 'no-image'
  | 'no-registry'
  | 'unknown-network'
  | 'network-in-use'
  | 'immutable'
  | 'file-in-use'
  | 'volume-in-use'
  | 'not-down'
  | 'not-demoted'
  | 'last-manager'
  | 'costs-quorum'
  | 'last-manager-leaves'
  | 'manager-leaves'
  | 'needed-manager-leaves'
  | 'cut-off-manager-leaves'
  | 'removed-manager-leaves'
  | 'mode-change'
  | 'not-replicated'
  | 'no-previous-spec'
  | 'misplaced-option'
  | 'option-after-image'
  | 'outside-deploy'
  | 'build-only'
  | 'push-denied'
  | 'container-verb'
  | 'port-twice'
  | 'dnsrr-with-mesh'
  | 'depends-on-condition'
  | 'env-not-read'
  | 'misfit'
  | 'no-daemon'
  | 'no-file'
  | 'no-command'
  | 'no-program'
  | 'no-name'
  | 'not-simulated'
  | 'shell-syntax'
  | 'yaml-syntax'
  | 'wrong-type'
  | 'undeclared';

/** A constraint that no node meets, and a node's label that resembles the one that it asks for. */
export interface LabelNearMiss {
  /**
   * - `prefixed`: the label's own key begins with `node.labels.` or the like.
   * - `scope`: it is a node label and the constraint reads the daemon's, or the reverse.
   * - `unscoped`: the constraint lacks `node.labels.` or `engine.labels.`, or misspells that.
   * - `case`, `key`: the keys differ in letter case, or in their spelling.
   */
  is: 'prefixed' | 'scope' | 'unscoped' | 'case' | 'key' | 'value';
  constraint: string;
  /** The label's key and value that the constraint asks for. */
  wanted: { key: string; value: string };
  node: string;
  label: { scope: 'node' | 'engine'; key: string; value: string };
}

/** A container's full name, and its node. */
export interface ContainerAt {
  readonly container: string;
  readonly machine: string;
}

/** Why a request ended where it did. `service` is the one that has the dialled name. */
export type RequestEnd =
  | { is: 'answered'; status: number; server: string; log: string }
  | { is: 'name-outside' | 'name-apart' | 'name-without-tasks'; service: string }
  | { is: 'name-unknown'; similar: string | null; mismatch: NameMismatch }
  | { is: 'default-bridge' }
  | { is: 'loopback'; mismatch?: LoopbackMismatch }
  | { is: 'refused'; refusal: ContainerRefusal }
  | ({ is: 'unpublished'; node: string } & FindingFigures['port-not-published'])
  | { is: 'no-task'; service: string }
  /** The service had no task then, and the one that runs now is the next attempt of a loop. */
  | { is: 'between-attempts'; service: string }
  | { is: 'dropped'; node: string; reason: DropReason | CallFailure; detail: DropDetail | null };

/** The reason why a command hangs. `cut-off`: there is a leader, but not on this manager's side of a partition. */
export type Obstacle =
  | { is: 'election' | 'quorum' | 'cut-off' }
  | { is: 'logs' | 'node'; service: string; node: string }
  | { is: 'tasks'; service: string };

/** The change that ends an overload. `spread` replaces the tasks, so that they use all nodes. `limit` is in cores. */
export type ServiceRelief =
  | { is: 'scale'; replicas: number }
  | { is: 'limit'; limit: number; replicas?: number }
  | { is: 'spread'; replicas?: number };

/** `next` is the change with which the service uses the new nodes. Absent: it does so by itself. */
export type Relief = ServiceRelief | { is: 'nodes'; count: number; next?: ServiceRelief };

export interface OverloadFigures {
  /** Requests or items a second. With `isLocal`, both are of its tasks on `node`; the service has enough in all. */
  arriving: number;
  capacity: number;
  isLocal?: true;
  tasks: number;
  /**
   * What holds back its slowest task, which is on `node`. `core`: it computes one request at a time. `cluster`: its
   * node is full, and the others have too little to spare. `uneven`: it gets more than its share.
   */
  bound: 'core' | 'limit' | 'node' | 'cluster' | 'uneven';
  node: string;
  limit: number;
  /** Why it cannot be given more replicas. */
  fixed?: 'data' | 'global';
  /** The services in front of it that keep up themselves. */
  callers: string[];
  /** It is a worker, whose items wait in this service. */
  queue?: string;
  /** It has been scaled up since it fell behind. */
  isScaled?: true;
  relief: Relief | null;
  /** The numbers of replicas to pass on the way to those of `relief`, so that empty nodes are filled evenly. */
  via: number[];
}

/** The codes under which a long wait is reported. */
export type WaitCode = 'long-wait' | 'stop-waiting' | 'rotation-blocked' | 'demotion-blocked';

/**
 * Why a server's task ended. `update`, `scale` and `removal` are changes of the service `name`, and `drain`, `power`
 * and `daemon` befell the node `name`. Otherwise `name` is the task.
 */
export interface TaskEnd {
  is: 'update' | 'scale' | 'removal' | 'drain' | 'power' | 'daemon' | 'kill' | 'exit' | 'unhealthy' | 'stop';
  name: string;
}

/** The cause of a program's failure, from its connections. `peer` is the task or container at their other end. */
export type ProgramCause =
  /** A lasting connection has ended, and no other has replaced it. */
  | { is: 'lost'; peer: ContainerAt; how: LostConnection['how']; end?: TaskEnd; drop?: DropDetail }
  /** It waits on a connection whose other end is gone. `taskAddress`: it has dialled that task's own address. */
  | { is: 'broken'; peer: ContainerAt; end?: TaskEnd; taskAddress?: string }
  /** It waits for an answer, for a packet to be resent, or for a connection to be accepted. */
  | { is: 'awaits'; peer: ContainerAt | null; address: string; for: 'answer' | 'resend' | 'connection' }
  | {
      is: 'calls-fail';
      address: string;
      reason: CallFailure;
      end?: TaskEnd;
      loopback?: LoopbackMismatch;
      mismatch?: NameMismatch;
    }
  /** It has used none of its open connections. `isLeak`: it went on opening more while others were idle. */
  | { is: 'unused'; host: string; count: number; isLeak: boolean }
  /** Swarm has told it to stop, and it has exited with so many requests unanswered. */
  | { is: 'quit'; count: number; end: TaskEnd }
  /** No connection is involved. `threw`: its code has met this error. */
  | { is: 'no-call' }
  | { is: 'threw'; error: string };

interface Explaining {
  /** The ids of the findings for which this one gives the reason. */
  explains: string[];
}

/**
 * The parameters of each finding, by its code. In the comments, "it" is the finding's subject. A watched swarm is a
 * real one that is read through its API, and of which less is known than of a simulated one.
 */
export interface FindingFigures extends Record<WaitCode, Explaining & { wait: Wait }> {
  /** `failsRequests`: it is why the service answers with errors. */
  'setting-decided': Explaining & { decision: Decision; failsRequests?: true };
  /** The subject is the client's service, or else its host. */
  'login-refused': Explaining & { mismatch: LoginMismatch; by: RefusedLogin['by']; server: Workload['kind'] };
  /** `isTyped`: a request of the user has met it. `isUncaught`: Node.js ended the program for an error. */
  'program-failing': Explaining & {
    task: ContainerAt;
    symptom:
      | { is: 'hangs' | 'not-listening' }
      | { is: 'error'; status: number; log: string }
      | { is: 'exit'; exitCode: number; log: string; isUncaught: boolean; isRepeating: boolean; isRecent: boolean };
    /** The line at which the request waits, threw or was answered, or else the `last` that it reached. */
    place?: { is: keyof RequestLines; file: string; line: number };
    cause: ProgramCause;
    isTyped: boolean;
  };
  /** `isReplaced`: `other` no longer runs. */
  'replicas-disagree': Explaining &
    Pick<Disagreement, 'about' | 'request' | 'status' | 'isTyped'> & {
      task: ContainerAt;
      other: ContainerAt;
      isReplaced: boolean;
    };
  'swarm-unreadable': { cause: Exclude<StaleCause, 'lost-quorum'>; reason: string; manager: string; wasRead: boolean };
  /** `quorum` is null if no manager can tell the figures. `containers` is null on a watched swarm. */
  'quorum-lost': {
    quorum: QuorumFigures | null;
    missing: MissingManager[];
    /** The only manager that is counted as reachable, if its own cable is out. */
    disconnected?: string;
    /** The same, if its firewall drops the managers' port. */
    firewalled?: string;
    /** A new cluster has been forced on this manager, which has not started it yet. */
    forcing?: string;
    /** The removal of a member from the Raft group left too few. */
    wasReduced?: true;
    /** The counts are those of this manager, which has missed a promotion or a demotion. */
    outdated?: string;
    /** No new cluster can be forced. */
    hasAutolock?: true;
    containers: number | null;
  };
  'raft-held': Record<never, never>;
  /** No machine is a manager any more. `last` is the one that was, if that is known. */
  'no-manager': { workers: number; last: { node: string; outage: 'left' | 'state-lost' | 'machine-removed' } | null };
  /**
   * Each of these managers leads a swarm of its own. The snapshot is of `shown`'s. `forced` split from the others'
   * swarm. `isLeaderless`: the last of them is only a manager of its swarm, which has no leader now.
   */
  'several-swarms': { leaders: string[]; shown: string | null; forced: string | null; isLeaderless?: true };
  /**
   * `staleLeader` has lost its majority, and has not stepped down yet. `isAfterRepair`: it is timed from a repair, and
   * not from the leader's loss. `elected` has won, and has yet to take over.
   */
  'no-leader': {
    quorum: QuorumFigures;
    containers: number | null;
    staleLeader?: string;
    elected?: string;
    isAfterRepair?: true;
    /** TCP keeps a majority apart, although the links work again. */
    isBackedOff?: true;
    /** The others cannot win without this manager, which has missed their promotion. */
    outdated?: { node: string; unknown: string[] };
  };
  /** The node runs, but its manager does not. */
  'manager-stopped': { error: string };

  /**
   * `remotes` are the addresses that the command named. `isManager`: it has a manager's certificate, and otherwise
   * none. `isAlone`: no other host is a manager.
   */
  'join-pending': { remotes: string[]; isManager: boolean; isAlone?: true; owners?: (AddressOwners | null)[] };
  /** The node is not Down yet. `tasks` is how many the managers count as running on it. */
  'node-silent': NodeFigures & { state: NodeView['state']; tasks: number; hasLeader: boolean; isUnreachable?: true };
  /**
   * `stillRunning` counts the task containers that run on it all the same. `docker service ls` still counts its
   * `listed` tasks as running. `otherLeader` leads the separate swarm in which it works. `isVoting`: only its agent is
   * missed, and its manager takes part in Raft. `isRepaired`: nothing is known against it, and the node, a port or a
   * link has been repaired since it was marked Down.
   */
  'node-down': NodeFigures &
    WatchedLoss & {
      stillRunning: number;
      listed: number;
      otherLeader?: string;
      isVoting?: true;
      isRepaired?: true;
    };
  'node-left': {
    role: NodeView['role'];
    outage: 'left' | 'state-lost';
    isDown: boolean;
    /** No host is a manager any more. */
    hasNoManager?: true;
    hasRejoined: boolean;
    /** The entry is that of a refused join. */
    isRefused?: true;
    /** Its demotion is stored, and it is still in the Raft group. */
    isBeingDemoted?: true;
    /** The id of another entry with the same host name: the host's current one, if it has one. */
    twin?: string;
    isOff?: true;
  };
  /** The swarm has removed the node, and the machine does not know. `isManager`: it has missed its demotion too. */
  'node-removed': {
    isManager: boolean;
    stillRunning: number;
    isFrozen?: true;
    isDisconnected?: true;
    isOnlyManager?: true;
  };
  'node-orphaned': Record<never, never>;
  /** `isHealed`: links were restored, which need not be its own. */
  'node-rejoining': { role: NodeView['role']; isHealed?: true; isDown?: true; isBackedOff?: true };
  /** `tasks` have yet to stop. */
  'node-drained': { tasks: number };
  /** The names of the containers that run on the drained node, and belong to no service. */
  'drain-leaves-containers': { containers: string[] };
  /** The subject is the first of the `lost` managers. `added` has become a manager since. */
  'manager-still-counts': { lost: string[]; added: string; quorum: QuorumFigures };
  /** `lacks` are the global services whose task on it has ended. */
  'node-paused': { lacks: string[] };
  /** `service` has several tasks on another node. */
  'node-idle': { service: string };
  /** `hasStoppedManager`: its manager has failed on a write, and fails again whenever it is restarted. */
  'disk-full': { isManager: boolean; hasStoppedManager: boolean };
  'disk-slow': { syncMs: number };
  /** `aheadSeconds` is 0 while the rate is wrong. `silences`: it makes heartbeats come too late for the leader. */
  'clock-wrong': { rate: number; aheadSeconds: number; silences: boolean };

  /**
   * `cutOff` are the nodes that reach no majority of the managers. `link` is one of the `pairs` that are cut.
   * `disconnected` is the swarm's only manager, if its cable is what cuts them. `unrelated` pairs include none of
   * `cutOff`. `isOneWay`: only that direction of `link` is cut. `unreachable` are the other managers that the leader
   * has marked so, and to which its link is cut.
   */
  partition: {
    cutOff: string[];
    link: [string, string];
    pairs: number;
    disconnected?: string;
    unrelated?: number;
    unreachable?: string[];
    isOneWay?: true;
  };
  /** `link` is the worst of the `pairs`, and `nodes` are the ends of all. */
  'link-degraded': {
    link: [string, string];
    pairs: number;
    nodes: string[];
    isClogged: boolean;
    loss: number;
    delayMs: number;
    /** The most that is added to the delay at random. Absent if that is little. */
    jitterMs?: number;
    /** The other direction has another quality. */
    isOneWay?: true;
  };
  /** `from` names the nodes, or the clients' address, whose packets are dropped. It is absent if all are. */
  'vxlan-blocked': { port: number; by?: BlockedBy; from?: string[] };
  'port-blocked': {
    port: number;
    protocol: 'tcp' | 'udp';
    carries: 'management' | 'gossip' | 'published';
    /** Gossip's other protocol is blocked too, and has a finding of its own. */
    also?: 'tcp' | 'udp';
    /** The node has a manager's certificate, and is not in the Raft group yet. */
    isJoining?: true;
    by?: BlockedBy;
    from?: string[];
  };
  'mtu-mismatch': { mtu: number; network: string; needed: number };
  'subnet-overlap': { subnet: string; host: string; address: string; isIngress: boolean };
  'address-unreachable': { address: string };
  /** The subject opened the connection. */
  'idle-timeout': { target: string; idleSeconds: number };
  overloaded: OverloadFigures;
  /** `hasNewTasks`: some have started since it fell behind. */
  'catching-up': Pick<OverloadFigures, 'tasks' | 'queue'> & { hasNewTasks: boolean };
  'caught-up': Pick<OverloadFigures, 'tasks' | 'queue'>;
  'server-errors': { port: number; status: number };
  /** `from` is the calling service, or null for clients. `target` is the name that it dialled. */
  'requests-failing': {
    from: string | null;
    target: string;
    port: number;
    count: number;
    reason: DropReason | CallFailure;
    detail: DropDetail | null;
    refusal?: ContainerRefusal;
    /** If the name was not found: those that would have been. */
    mismatch?: NameMismatch;
    /** Those of `target`, if that is an address. */
    owners?: AddressOwners;
    /** The name is that of a running service on a network of the caller, and is not found all the same. */
    isUnlearned?: true;
    /** A service of the dialled name has been removed, and none has taken its place. */
    isRemoved?: true;
    /** A firewall drops the port on one node. Its own requests pass, so this is another host from which to try it. */
    tryFrom?: string;
    /** All of these client requests entered at this node. */
    via?: string;
    /** The caller dialled the service's name, and not a host. */
    isByName?: true;
    /** In place of `isByName`, if the service does not publish the port that was dialled. */
    isUnpublished?: true;
    /** The target waits for a request between services, which the cause makes fail. */
    isPassedOn?: true;
    /** Tasks run, but all were started before the port was published. */
    hasOnlyOldTasks?: true;
    /** The target had no task then, and the one that runs now is the next attempt of a loop. */
    hasNewAttempt?: true;
    /** Unwanted tasks of the target may still run on nodes that do not answer. */
    hasStaleTasks?: true;
  };

  /** `running` tasks really run; the managers count `counted`. `limit` may keep a lost task from being replaced. */
  'tasks-missing': {
    running: number;
    counted: number;
    desired: number;
    waitsFor: 'leader' | 'node' | 'start' | 'health' | null;
    /** The new tasks wait for the restart delay. */
    isDelayed?: true;
    /** A failed node with one of the missing tasks, which the leader has not marked Down. */
    awaited?: string;
    /** Tasks run that the managers have never heard of, because their store is older than the last leader's. */
    isOutdated?: true;
    /** `docker service ls` may count more than `counted`. */
    hasStaleCount?: true;
    /** The failed or drained nodes that had the missing tasks, if there are several. */
    lostOn?: string[];
    /** Another finding accounts for some of the missing tasks. */
    hasOtherReason?: true;
    /** A task that is being replaced still runs. */
    isStopping?: true;
    limit?: 'global' | 'never' | 'limited';
  };
  /** `unavailable` are the nodes that only their state or availability rules out. */
  unschedulable: {
    task: string;
    /** The node of a global task. */
    node?: string;
    taskId: string;
    count: number;
    error: string;
    filters: SchedulerFilter[];
    requirements: TaskRequirement[];
    isConstrained?: true;
    unavailable: { node: string; is: 'drain' | 'pause' | 'down' }[];
    /** If there are none of those: the unavailable nodes that also lacked room when the scheduler last looked. */
    crowded?: string[];
    /** No node meets its constraints. Docker's message omits that, as it names only each node's first obstacle. */
    isRuledOut?: true;
    nearMiss?: LabelNearMiss;
    /** Every node that lacks resources has also reached the limit of replicas per node. */
    isAtLimit?: true;
    /** The task has the spec from before an unfinished update, which may be paused. */
    isOutdated?: true;
    isPaused?: true;
    /** If `task` has the current spec: how many of the others do not. */
    outdated?: number;
    /** Further tasks that the scheduler has refused, too recently to count as stuck. */
    recent?: number;
    /** The task that it replaces holds its port or place, and is stopped only after it has started. */
    isBehindOld?: true;
    /** Another service that publishes one of its host-mode ports. */
    portRival?: string;
    /** Each task was created for one node, and can go to no other. */
    isGlobal?: true;
  };
  unallocated: {
    task: string;
    /** The node of the task, if it has one. */
    node?: string;
    taskId: string;
    count: number;
    reason: AllocationFailure | null;
    ofNetwork?: AllocationFailure;
    /** The tasks have addresses, and their nodes have none. */
    isOfNode?: true;
  };
  /** `isJob`: its attempts move between slots, so `task` is only the latest. */
  'task-rejected': {
    isJob?: true;
    task: string;
    taskId: string;
    node: string | null;
    count: number;
    error: string;
    image: string;
    reason:
      | 'no-image'
      | 'no-registry'
      | 'no-login'
      | 'wrong-login'
      | 'platform'
      | 'bind-source'
      | 'nfs-mount'
      | 'no-address'
      | 'volume-mount'
      | 'disk-full'
      | 'port-taken'
      | 'network-name'
      | null;
    /** The well-known image that a missing one may be a typo of. */
    similar?: string;
  };
  /** `others` slots of the service have lost a task too. */
  'task-failed': ExitFigures & { others?: number; isStartedAgain?: true };
  /**
   * `slots` of the service are in such a loop, and `others` in one with another exit code. In `nearly` of them two
   * tasks have exited, which is no loop yet. Tasks of the `regained` services had ended just before the latest exit,
   * and the running task reaches those services. It uses the service `lacks`, which runs no task.
   */
  'crash-loop': ExitFigures &
    Unreached & {
      /** Its log has a refused call to `localhost`. */
      loopback?: LoopbackMismatch;
      slots: number;
      others?: number;
      nearly?: number;
      regained?: string[];
      /** A host to which its last request has failed. */
      stillFailing?: string;
      lacks?: string;
      /** The slot's new task runs and does better than the last, but has not yet run for long enough to end the loop. */
      isRecovering?: true;
      isJob?: true;
      isGlobal?: true;
    };
  /** `others` of its tasks are paused too. */
  'task-paused': { task: string; node: string; container: string; others: number };
  /**
   * `stopped` tasks in a row were stopped as unhealthy, and some in `others` slots. `output` is the check's; it is
   * empty on a watched swarm.
   */
  unhealthy: Unreached & {
    task: string;
    taskId: string;
    node: string | null;
    stopped: number;
    others?: number;
    output: string;
    /** The check had to wait in a long queue of requests. */
    isOverloaded?: true;
  };
  /** `policy` is null on a watched swarm. `exit` is null if the task was lost with its node. */
  'not-restarted': {
    task: string;
    /** The node of the task, if it had one. */
    node?: string;
    count: number;
    policy: { condition: 'none' | 'on-failure' | 'any'; maxAttempts: number } | null;
    exit: ExitFigures | null;
    /** The tasks did not all end in the same way, so no exit is given. */
    isMixed?: true;
    /** Their containers never ran. */
    isRejected?: true;
    /** The service has another spec by now. */
    isOutdated?: true;
  };
  /** Tasks exited with code 0, and the restart policy asks for no more. */
  'service-finished': { count: number; isGlobal?: true };
  /**
   * A global service has no task, because no node is eligible. A job looks for nodes only when it starts. `unavailable`
   * meets its constraints, and is not Ready and Active.
   */
  /** `unmet` are constraints that no node meets: each by itself if there are such, and else all together. */
  'no-eligible-node': { isJob?: true; unavailable?: string; unmet?: readonly string[]; nearMiss?: LabelNearMiss };
  'scaled-to-zero': Record<never, never>;
  /**
   * `awaits` is a new task that the updater waits for, on a node that is not heard. `isUnreported`: a later command has
   * cleared its status.
   */
  'update-running': {
    isRollback: boolean;
    hasLeader: boolean;
    isUnreported?: true;
    /** A global service had no task when its rollback began, so no updater ends it. */
    isIdle?: true;
    awaits: { task: string; node: string } | null;
  };
  /** `error` is that of the task that failed, or empty if it is not known. */
  'update-paused': { isRollback: boolean; error: string; end?: QuietEnd; similar?: string };
  /** `image` is the one from before the update that is still in effect. It is given only if `isFailing`. */
  'rollback-limited': { changes: SpecChanges; undoesRollback: boolean; isFailing?: true; image?: string };
  /**
   * `host` has proposed the change as leader. It still waits in the states `replicating` and `no-majority`, and no longer
   * leads in `undecided`. In the other two, the log of a later `leader` has decided.
   */
  'change-uncommitted': {
    change: StoreChange;
    isRollback?: true;
    host: string;
    state: 'replicating' | 'no-majority' | 'undecided' | 'failed' | 'committed';
    leader?: string;
  };
  /** `isKept`: the rollback has undone a later command instead. */
  'update-rolled-back': { error: string; end?: QuietEnd; isKept?: true };
  /** `awaits` is an unfinished task on a node that is Down. Its node is null if it has been removed from the swarm. */
  'job-running': {
    completed: number;
    running: number;
    total: number;
    awaits: { task: string; node: string | null } | null;
  };
  /**
   * `also` are further nodes of its slot whose volume has data, the oldest first. `isLost`: the first volume was
   * destroyed with its disk or its host.
   */
  'volume-left-behind': {
    task: string;
    volume: string;
    from: string;
    to: string;
    also?: string[];
    isConstrained?: true;
    isInStack?: true;
    isLost?: true;
    /** The swarm is watched, so the volumes themselves are unknown. */
    isPresumed?: true;
    /** The second node had its volume before the task came. */
    hadOwn?: true;
    /** The service has several replicas. */
    hasSeveral?: true;
    /** Its spec has changed since the task ran on the first node. */
    isUpdated?: true;
  };
  /** `from` has a volume of that name which is older than the service. */
  'volume-not-reused': Pick<
    FindingFigures['volume-left-behind'],
    'task' | 'volume' | 'from' | 'to' | 'isConstrained' | 'isInStack'
  >;

  /**
   * The subject is the daemon's node. `names` are what the error is about, and `user` is what holds on to that.
   * `similar` is an existing name that may have been meant.
   */
  'command-refused': {
    command: string;
    reason: Refusal;
    names: readonly string[];
    user: string;
    similar?: string;
    /** If its host is in no swarm: the manager of one. */
    manager?: string;
    isOnLaptop?: true;
    hasAutolock?: true;
    /** TCP keeps its host from a leader, although the links work again. */
    isBackedOff?: true;
    /** Its host is in another swarm than the one that is shown. */
    isElsewhere?: true;
    /** The command succeeded without doing anything. This is what it printed about that, and may be empty. */
    noEffect?: string;
    /** The name that it took for a stack's is that of a service. */
    isService?: true;
    /** The daemon accepted one of its changes. */
    isPartial?: true;
    /** `message` is the first line of the error. */
    misfit?: Misfit & { message: string };
    mismatch?: FileMismatch | ProgramMismatch | ScopeMismatch;
  };
  /** `command` and `message` are empty if only the shell has reported it. */
  'command-failed': { command: string; message: string; exit: number | null };
  /** If the server's own request failed, `call` names that, and `end` is its end. `log` is that of `server`. */
  'request-failed': {
    address: string;
    result: CallFailure | number;
    server: { name: string; container: string; node: string; log: string } | null;
    call: { from: string; address: string; caller?: ContainerAt } | null;
    end: RequestEnd;
    /** Those of the address at which it ended, which is that of `call` if there is one. Absent: a name was dialled. */
    owners?: AddressOwners;
    /** The error is the answer of `backend`, which these proxies passed on. */
    relay?: { proxies: ContainerAt[]; backend: ContainerAt };
  };
  /** The subject is the first of `services`. */
  'stack-differs': Pick<Difference, 'is' | 'names'> & { stack: string; services: string[] };
  'name-as-image': { image: string; argument: string };
  'command-waiting': { command: string; obstacle: Obstacle };
  /** The subject is the service, or else the node of `container`. */
  'option-after-image': { option: string; container: string | null };
  /** A container publishes the port on the node `elsewhere`. The service `inner` publishes it as another port. */
  'port-not-published': {
    port: number;
    elsewhere: string | null;
    inner: { service: string; published: number } | null;
    /** The host is in no swarm. `entry` is a node on which the routing mesh has that port. */
    outside?: { host: string; isLaptop: boolean; entry: string | null };
  };
  /** A task runs on `holder`, and the `lacking` nodes have rejected theirs. */
  'image-not-shared': { image: string; holder: string; lacking: string[]; lacksRegistry?: true };
  'check-needs-own-name': { name: string };
  'env-not-read': { variables: readonly string[] };
  'port-open-to-all': { address: string; port: number };
  /** `networks` are all the networks of the service. */
  'internal-but-published': { networks: string[]; port: number; target: number; protocol: string };
  /** `network` is one of the dependency's. `isDefault`: it is the stack's default network. */
  'no-shared-network': { dependency: string; network: string; isDefault: boolean };
  /** `isAhead`: one of the dependencies has no running task. */
  'depends-on-ignored': { dependencies: readonly string[]; isAhead: boolean };
  /** `isRetried`: the service has been updated since, with the same task template. */
  'image-rebuilt': { image: string; node: string; isRetried: boolean };
  'update-drops-requests': Record<never, never>;
  /** `count` is the number of data folders. It is 1 if all tasks use the same one. */
  'separate-databases': { count: number; corrupts?: true };
  /** The subject is the last of `services` to have got the name. */
  'name-shared': { name: string; network: string; services: string[] };
  /** The subject is the container's node. `container` is its ID. */
  'container-unmanaged': { container: string; name: string };
}

export type FindingCode = keyof FindingFigures;

/** A finding of one code, or the union of several. Narrow by `code` to read `figures`. */
export type FindingOf<Code extends FindingCode> = {
  [One in Code]: {
    /** Stays the same while the finding lasts. */
    id: string;
    code: One;
    severity: Severity;
    subject: Subject;
    since: Micros;
    /** Another finding, or the event of a command or fault. Null if the cause is unknown, or lies in the figures. */
    cause: { finding: string } | { event: EventId } | null;
    /** The event that shows it best, which "Why?" opens. 0 if there is none. */
    event: EventId;
    /** No command or fault has followed its beginning. */
    isNew: boolean;
    /** Its beginning is unknown, and `since` only orders it. */
    isUndated?: true;
    /** Its subject is a service of a stack, so advice names the file's keys. */
    isInStack?: true;
    figures: FindingFigures[One];
  };
}[Code];

export type Finding = FindingOf<FindingCode>;

/** These are set only for the lost nodes of a watched swarm. */
export interface WatchedLoss {
  /** Tasks there were last reported as Running. */
  mayStillRun?: true;
  /** The manager that has taken over from one of them. */
  newLeader?: string;
}

/** Returns true if the finding says that its service has long queues. */
export const isBehind = ({ code }: Pick<Finding, 'code'>): boolean => code === 'overloaded' || code === 'catching-up';
