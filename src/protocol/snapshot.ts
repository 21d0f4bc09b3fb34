/**
 * The state that the page draws. The worker sends one full `Snapshot`, then `SnapshotDelta`s. Rows are immutable: an
 * unchanged row is the same object in the worker and is not sent again. The page takes its counts from `assess`,
 * which reads these rows. A machine is a host, and a node is the managers' record of it. A watched swarm is a real one
 * that is read through its API, so less is known of it.
 */

import type { CommandsView } from './command-report.ts';
import type { Decision } from './decision.ts';
import type { EarlyCall } from './early-call.ts';
import type { EventId, Micros } from './events.ts';
import type { Execution } from './execution.ts';
import type { ExtraAddress } from './faults.ts';
import type { Finding } from './finding.ts';
import type { ClosedPort, FilteredPort } from './firewall.ts';
import type { Highlight } from './highlight.ts';
import type { InferredCall } from './inferred-call.ts';
import type { LastAction } from './last-action.ts';
import type { FailedRequest, FlowView, LoadView, NetworkView, PublishedPort, RequestView } from './network-view.ts';
import type { ProxyRoute, Upstream } from './proxy-route.ts';
import type { LogEntryView, RaftArrival, RaftFields, RaftHold, UnsafeCommit } from './raft-messages.ts';
import type { LinkFailure, VoteRefusal } from './reasons.ts';
import type { RequestStory, TypedRequest } from './request-story.ts';
import type { StaleCause } from './stale-cause.ts';
import type { StoryView } from './story.ts';
import type { Surprise } from './surprise.ts';
import type { Backlog, TaskLoad } from './task-load.ts';
import type { VisitorsView } from './visitors.ts';
import type { Wait } from './wait.ts';

/** Names of task states, as Docker spells them. */
export const TASK_STATES = [
  'new',
  'allocated',
  'pending',
  'assigned',
  'accepted',
  'preparing',
  'ready',
  'starting',
  'running',
  'complete',
  'shutdown',
  'failed',
  'rejected',
  'remove',
  'orphaned',
] as const;
export type TaskStateName = (typeof TASK_STATES)[number];
export const ENDED_STATES: ReadonlySet<string> = new Set(TASK_STATES.slice(TASK_STATES.indexOf('complete')));

/** Raft role of a manager's process, as it sees itself. */
export type RaftRole = 'follower' | 'candidate' | 'leader';

/** One manager's Raft log. */
export interface RaftLogView {
  commitIndex: number;
  lastApplied: number;
  lastIndex: number;
  firstIndex: number;
  /** The newest entries, oldest first, each with a description. */
  entries: LogEntryView[];
}

/** One manager's view of Raft. Times are virtual. */
export interface RaftView extends RaftLogView {
  raftId: string;
  role: RaftRole;
  /** A candidate that only asks for pre-votes, and has not raised its term. */
  preCandidate?: true;
  term: number;
  votedFor: string | null;
  /** raftId of the leader this member believes in, or null. */
  leader: string | null;
  /** Host name of `leader`, which stays known after that host has stopped. */
  leaderMachine?: string;
  /** Follower or candidate: when the election timer began, and its whole duration (fixed part + random part). */
  electionTimerStarted: Micros;
  electionTimeout: Micros;
  /** Fixed part of `electionTimeout`. */
  electionTimeoutBase: Micros;
  /** While messages are held and its timer stands still: how much of `electionTimeout` has passed. */
  heldAt?: Micros;
  /** The latest messages that it has handled, oldest first. Routine heartbeats count only while messages are held. */
  arrivals?: readonly RaftArrival[];
  /** Candidate: who has said yes and no so far in this term (host names). */
  votesGranted: string[];
  votesRejected: string[];
  /** Why, by host name. */
  refusals: { machine: string; reasonCode: VoteRefusal }[];
  /**
   * The index and time of the last Raft snapshot that it received in place of entries. Absent if there was none since
   * it started.
   */
  restored?: { index: number; at: Micros };
  /** Members of the configuration in force (host names). */
  members: string[];
  /** The same members by Raft id. A host gets a new id whenever it joins or initialises a swarm. */
  memberIds: string[];
  /** Leader only: each member's last contact and match index, by host name. */
  peers: { machine: string; lastHeard: Micros; matchIndex: number; nextIndex: number; active: boolean }[];
}

/** A physical host and what its daemon is doing. */
export interface MachineView {
  /** Host name: key of the machine everywhere. */
  name: string;
  /**
   * `node` marks a machine of a real swarm, of which only its node object is known. Its power, daemon, connection and
   * containers are unknown and have the values of a healthy machine. Absent if everything is known.
   */
  known?: 'node';
  address: string;
  power: boolean;
  daemon: 'running' | 'starting' | 'stopped';
  /** True if the machine is connected to the network. */
  cable: boolean;
  closedPorts: ClosedPort[];
  /** Absent if there are none. */
  filteredPorts?: FilteredPort[];
  /** The UDP port of its overlay traffic. Absent if it is the default. */
  dataPathPort?: number;
  /** Its firewall also drops the replies to the connections that it opens to other hosts. */
  dropsReplies?: true;
  /** Absent if it has only its main address. */
  extraAddresses?: readonly ExtraAddress[];
  /** The MTU of `eth0`. Absent if it is 1500. */
  mtu?: number;
  /**
   * Other active faults; absent if there are none. `clockOffset` is the seconds that its clock is ahead, and is left
   * out while the clock runs at a wrong rate. `diskSync` is the milliseconds that a write takes.
   */
  troubles?: { paused?: boolean; diskFull?: boolean; diskSync?: number; clockRate?: number; clockOffset?: number };
  /** Its manager has failed on the full disk. It restarts in vain, because it cannot store a vote. */
  failsOnDisk?: true;
  cpus: number;
  memoryBytes: number;
  /** As `uname -m` prints it. Absent means `x86_64`. */
  architecture?: string;
  /** Swarm membership as the daemon itself sees it. */
  swarm: 'inactive' | 'pending' | 'active' | 'error' | 'locked';
  /** Its daemon is starting, and will find its keys locked. */
  startsLocked?: true;
  /** It is a manager, and the keys on its disk need the unlock key. */
  hasLockedKeys?: true;
  nodeId: string | null;
  /** Role by certificate; null outside a swarm. */
  role: 'manager' | 'worker' | null;
  /** True if this machine is the Raft leader and its subsystems are running. */
  isLeader: boolean;
  raft: RaftView | null;
  /** The Raft log on the disk of a manager that is not running. */
  storedLog?: RaftLogView;
  /** The services in a running manager's own store, which can lag behind the leader's. */
  storedServices?: readonly StoredService[];
  /** The agent's session with a manager (host name), or null. */
  sessionWith: string | null;
  containers: ContainerView[];
  /** The desired states that its agent knows, by task id, except for tasks that run and should. Absent: none. */
  desiredStates?: Readonly<Record<string, TaskStateName>>;
  /** The volumes on this machine's disk. A volume of the same name on another machine is separate. */
  volumes?: readonly VolumeView[];
  /** Secrets and configs that the node holds, because a task here needs them: names. */
  secrets?: readonly string[];
  configs?: readonly string[];
  /** The images on its disk that were built in this cluster. Absent: none. */
  builtImages?: readonly ImageView[];
  /** When the machine was powered off, for display. */
  downSince: Micros | null;
}

export interface StoredService {
  name: string;
  /** Null unless the service is replicated. */
  replicas: number | null;
}

export interface ImageView {
  name: string;
  createdAt: Micros;
  /** Absent until it has been pushed. */
  digest?: string;
}

/** A container as the machine's runtime has it: the actual state, known or not to the managers. */
export interface ContainerView {
  id: string;
  name: string;
  image: string;
  state: 'created' | 'running' | 'restarting' | 'exited' | 'removing' | 'dead' | 'paused';
  exitCode: number;
  taskId: string | null;
  startedAt: Micros | null;
  finishedAt: Micros | null;
  /** A task's container that was started again by hand. The task ended with its first run. */
  isRerun?: true;
  /** It has never started, because another container had this port of the host. */
  takenPort?: number;
  /** In bytes. Absent if it has none. */
  memoryLimit?: number;
  /** In cores. Absent if it has none. */
  cpuLimit?: number;
  /** The kernel has killed it for lack of memory. */
  isOutOfMemory?: true;
  /** It ended with a long queue for its CPU, or just after one. */
  wasOverloaded?: true;
  /** The result of its health check. Absent if it has none. */
  health?: 'starting' | 'healthy' | 'unhealthy';
  /** Its latest health checks, oldest first. Absent if it has no health check. */
  probes?: readonly ProbeResult[];
  /** Present while its health checks fail: when the first of them ended, and the output of the latest. */
  failedCheck?: { since: Micros; output: string };
  /** Present from its stop signal until it exits. */
  stopping?: { readonly signal: string; readonly since: Micros; readonly killAt: Micros };
  /** True while its server accepts no connection and finishes its requests, after a signal to stop gracefully. */
  isFinishing?: true;
  /** If it runs a proxy: a request for each of its sites. */
  routes?: readonly ProxyRoute[];
  /** If it runs nginx: the addresses that its configuration forwards to. */
  upstreams?: readonly Upstream[];
  /** Whether its code runs, is imitated or has a stand-in, and why. It stays after an exit. */
  execution?: Execution;
  /** True while a generic stand-in runs in place of the image's software. */
  standIn?: true;
  /** The ports on which that stand-in listens. */
  standInPorts?: readonly number[];
  /** The source file of the user's own page, while the container serves it. */
  ownPage?: string;
  /** True while the user's own program really runs. */
  ownCode?: true;
  /** The data of a running database or queue. */
  holds?: HeldData;
  /** The settings that define its behaviour, as `name: value`. Absent if it has none. */
  behaviour?: readonly string[];
  /** An option of Docker's own among its arguments. A task leaves this to its service. */
  strayOption?: string;
  /** The Compose service that it belongs to, and its number there. Absent if Compose did not create it. */
  compose?: { readonly service: string; readonly number: number };
}

/** `ignored`: it failed within the start period, and does not count. */
export type ProbeResult = 'passed' | 'failed' | 'ignored';
export const SHOWN_PROBES = 3;

/** The user's data in a volume. A database that has no rows counts its tables. */
export interface VolumeContents {
  unit: 'row' | 'table' | 'key' | 'file';
  count: number;
}

/** `queued`: elements of lists that wait to be taken. `item`: elements of lists that are only read. */
export interface HeldData {
  unit: 'row' | 'queued' | 'item' | 'key';
  count: number;
  /** Absent if its workers have always kept up. */
  backlog?: Backlog;
}

/** A volume. Its contents outlive containers and stay on its machine. */
export interface VolumeView {
  name: string;
  /** An anonymous volume is removed with its container. */
  anonymous: boolean;
  createdAt: Micros;
  /** Nothing has been written to it. */
  empty: boolean;
  /** Absent if it is empty. */
  contents?: VolumeContents;
  /** Set if its options mount something. The files of `bind` and `nfs` outlive it, and all nodes share `nfs`. */
  mounts?: 'bind' | 'nfs' | 'tmpfs' | 'other';
  /** Set if all nodes see the same files: by NFS or another file server, a plugin, or a shared folder. */
  shared?: true;
  /** Containers that mount it. */
  containers: readonly string[];
}

/** A node object of the swarm, as the store of the leading (else most advanced) manager has it. */
export interface NodeView {
  id: string;
  machine: string;
  role: 'manager' | 'worker';
  availability: 'active' | 'pause' | 'drain';
  state: 'unknown' | 'down' | 'ready' | 'disconnected';
  message: string;
  address: string;
  labels: Readonly<Record<string, string>>;
  /** The daemon's own labels. Absent if it has none. */
  engineLabels?: Readonly<Record<string, string>>;
  genericResources?: readonly { readonly kind: string; readonly value: number | string }[];
  /**
   * Its certificate as the managers know it. `renewing` means that it has been asked to renew. Absent for a watched
   * swarm.
   */
  certificate?: { issuedAt: Micros; expiresAt: Micros; renewing: boolean };
  /**
   * Present while its heartbeat is overdue: when the leader last received one (or, after an election, began to wait),
   * and when the node will be marked Down, that many heartbeat periods later. Absent while heartbeats arrive, and once
   * it is Down.
   */
  silence?: { heardAt: Micros; downAt: Micros; periods: number };
  /** Its desired role, while that differs from its current one. */
  becomes?: 'manager' | 'worker';
  manager: { leader: boolean; reachability: 'unknown' | 'unreachable' | 'reachable'; address: string } | null;
}

/** A service, with its desired and actual state. */
export interface ServiceView {
  id: string;
  name: string;
  mode: 'replicated' | 'global' | 'replicated-job' | 'global-job';
  image: string;
  /** Absent if it has none. */
  labels?: Readonly<Record<string, string>>;
  /** The stack that it was deployed with, if any. */
  stack?: string;
  /** Desired tasks, and those that the managers rely on. `docker service ls` also counts stopping and Down ones. */
  desired: number;
  running: number;
  /**
   * Watched swarms only: the running tasks whose node is in the swarm and not Down. Docker keeps counting the others in
   * `running`, because their node can no longer report that they have ended.
   */
  live?: number;
  /** Jobs: their latest run. Each update begins another. */
  jobIteration?: number;
  /** Jobs: tasks that have completed, of `desired` in all. */
  completed?: number;
  /** Jobs: tasks that exist and do not run yet, which `--max-concurrent` limits. Absent: none. */
  starting?: number;
  /** Slots whose task has ended and is not started again, because the restart policy allows no more. Absent: none. */
  left?: number;
  /** Watched swarms only: slots in which no task has run since one failed or was rejected. Absent: none. */
  failed?: number;
  /** The number of tasks for which the scheduler has found no node. Absent: none. */
  unfit?: number;
  ports: { published: number; target: number; protocol: 'tcp' | 'udp' | 'sctp'; mode: 'ingress' | 'host' }[];
  /** The networks of its spec, by id; never the ingress network. Absent: none. */
  networks?: readonly { readonly id: string; readonly aliases: readonly string[] }[];
  /** Absent: none. `source` is empty for anonymous volumes and tmpfs. */
  mounts?: readonly {
    readonly type: string;
    readonly source: string;
    readonly target: string;
    /** On a watched swarm: it is a writable named volume, for which the spec names no shared storage. */
    readonly mayHoldLocalData?: true;
  }[];
  /** The data folder of a database without replication. Absent for a single task, and on a watched swarm. */
  unreplicatedData?: string;
  /** The hosts that its variables name, and nothing else of their values. Absent: none, or a watched swarm. */
  hostVariables?: readonly { readonly variable: string; readonly host: string; readonly port: number | null }[];
  /** The port on which a data store of its image's name usually listens. Absent for others, and on a watched swarm. */
  storePort?: number;
  /** The names of the secrets in its spec. Absent: none, or a watched swarm. */
  secrets?: readonly string[];
  /** The paths of those secrets in its containers. */
  secretFiles?: readonly string[];
  /** The names of the variables that its spec assigns. Absent on a watched swarm. */
  variables?: readonly string[];
  /** An option of Docker's own among its arguments. */
  strayOption?: string;
  /** Its argument, if it has exactly one and that is written like an official image. */
  soleArgument?: string;
  /** The health check's command, if the spec has one. The image may have its own. */
  healthCheck?: string;
  /** Its updates pause between slots. Absent if they do not, and on a watched swarm. */
  hasUpdateDelay?: true;
  /** How its tasks are updated. Absent for Docker's defaults, and on a watched swarm. */
  updatePolicy?: UpdatePolicy;
  /** Its limit of replicas per node. Absent: none. */
  maxPerNode?: number;
  /** It has placement constraints. */
  isConstrained?: true;
  constraints?: readonly string[];
  /** Its restart policy allows no restart, or only some. Absent if a failed task is always replaced. */
  restarts?: 'never' | 'limited';
  updateStatus: { state: string; message: string } | null;
  /** The index of its colour. It follows from the name unless that hue is taken, and no two services share one. */
  hueIndex: number;
}

export interface UpdatePolicy {
  /** 0 means all tasks at once. */
  parallelism: number;
  delay: Micros;
  order: 'stop-first' | 'start-first';
}

export const DEFAULT_UPDATE_POLICY: UpdatePolicy = { parallelism: 1, delay: 0, order: 'stop-first' };

/** A network in the managers' store, whether or not any node has it yet. */
export interface SwarmNetworkView {
  id: string;
  name: string;
  driver: string;
  /** Empty until one is allocated. */
  subnet: string;
  ingress: boolean;
  internal: boolean;
  /** Absent if it is not, and on a watched swarm. */
  encrypted?: true;
  /** The stack that created it. */
  stack: string | null;
}

/** Returns the fields of a `ServiceView` that say where and whether its tasks are replaced. */
export function policyFields(
  constraints: readonly string[],
  { condition, maxAttempts }: { condition: string; maxAttempts: number },
): Pick<ServiceView, 'isConstrained' | 'constraints' | 'restarts'> {
  const restarts = condition === 'none' ? 'never' : maxAttempts > 0 ? 'limited' : null;
  return { ...(constraints.length > 0 && { isConstrained: true, constraints }), ...(restarts && { restarts }) };
}

/** Returns the fields of a `ServiceView` that come from the service's labels. */
export function labelFields(labels: Readonly<Record<string, string>>): Pick<ServiceView, 'labels' | 'stack'> {
  const stack = labels['com.docker.stack.namespace'];
  return { ...(Object.keys(labels).length > 0 && { labels }), ...(stack && { stack }) };
}

/** A task as the managers' store has it. */
export interface TaskView {
  id: string;
  serviceId: string | null;
  serviceName: string;
  slot: number;
  /** It is in slot 0 of a replicated job. For any other task, 0 means that it has no slot. */
  isSlotZero?: true;
  /** For a job's task, the run that it belongs to. */
  jobIteration?: number;
  nodeId: string | null;
  /** Host name of `nodeId`. */
  machine: string | null;
  state: TaskStateName;
  desiredState: TaskStateName;
  message: string;
  err: string;
  image: string;
  /** When `state` was last set. */
  since: Micros;
  createdAt: Micros;
  containerId: string | null;
  exitCode: number | null;
  /** Trace event that last changed this task. */
  lastEvent: EventId;
  /** Task that took this one's place, if one did (same slot, newer). */
  successor: string | null;
  /** The reservations in its spec. Absent if it has neither. */
  reservations?: ResourcesView;
  /** The ports that its node reported as published in host mode. They stay after it has ended. Absent: none. */
  hostPorts?: readonly HostPortView[];
  /** While it runs: its secrets' names, and the templates in its spec. Absent: none, or a watched swarm. */
  secrets?: readonly string[];
  templates?: readonly { readonly text: string; readonly value: string }[];
}

export interface ResourcesView {
  nanoCpus: number;
  memoryBytes: number;
}

export type HostPortView = PublishedPort;

/** A message on its way between machines: the page moves it between `departs` and `arrives`. */
export interface MessageView {
  id: number;
  from: string;
  to: string;
  departs: Micros;
  arrives: Micros;
  /**
   * The type of the message, which decides its shape: `raft.vote-request`, `raft.vote-reply`, `raft.heartbeat`,
   * `raft.heartbeat-reply`, `raft.append`, `raft.append-reply`, `raft.snapshot`, `raft.timeout-now`, `raft.forward`,
   * `dispatcher.session`, `dispatcher.heartbeat`, `dispatcher.assignments`, `dispatcher.status`, `control.request`,
   * `control.reply`, `ca.request`, `ca.reply`, ...
   */
  kind: string;
  /** Raft messages: term. */
  term?: number;
  raft?: RaftFields;
  /** The receiver's decision about a recent Raft message. Absent for a routine heartbeat. */
  arrival?: RaftArrival;
  /** A Raft message that has neither arrived nor been lost. During `raft-hold` it waits for the user. */
  isPending?: true;
  /** Entries carried, votes granted and so on, ready to read. */
  note?: string;
  /** Replies: yes or no. */
  ok?: boolean;
  /** Between a follower and the leader: the node for which the follower relays it. */
  agent?: string;
  /** Certificate requests and replies: it belongs to a join, and not to a renewal. */
  isJoin?: true;
  /** Assignments: the ids of the tasks that are new to the node, and of those that it must stop. */
  newTasks?: readonly string[];
  stoppedTasks?: readonly string[];
  /** Assignments: the names of the secrets that it brings. Absent: none. */
  secrets?: readonly string[];
  /** Set once the message is known to be lost, with when and why it is dropped. */
  dropped?: { at: Micros; reasonCode: LinkFailure };
}

/** An invariant of the swarm, and its current result. */
export interface CheckView {
  id: string;
  /** The invariant, as a sentence. */
  words: string;
  /** `lags`: it will hold again once gossip has spread. `idle`: there is nothing to check. */
  state: 'holds' | 'lags' | 'broken' | 'idle';
  /** A description of what was checked, or of the violation. */
  told: string;
  /** The user's experiment explains the violation, so it is no bug. */
  isExpected?: true;
}

/**
 * One direction of a link that is cut, clogged or of non-default quality. Times are milliseconds, and probabilities are
 * 0 to 1.
 */
export interface LinkView {
  from: string;
  to: string;
  cut: boolean;
  clogged: boolean;
  delayMs: number;
  jitterMs: number;
  loss: number;
}

/** The quality of a link without faults: a switched local network. */
export const defaultLink = { cut: false, clogged: false, delayMs: 0.2, jitterMs: 0.2, loss: 0 } as const;

/** The Raft group's members, leader and term, as one manager sees them. */
export interface QuorumView {
  /** `raftId` tells a member from a later manager on the same host. Absent for a watched swarm. */
  members: { machine: string; reachable: boolean; leader: boolean; raftId?: string }[];
  needed: number;
  /** Machine that leads, or null. */
  leader: string | null;
  term: number;
  /** Since when there is no leader; null while there is one or there is no swarm. */
  leaderlessSince: Micros | null;
}

/** The settings of `docker swarm update`. */
export interface ClusterSettings {
  autoLock: boolean;
  /** The validity period of a new certificate. */
  certExpiry: Micros;
  dispatcherHeartbeat: Micros;
  /** Ended tasks kept per slot, the running one included; negative: all. */
  taskHistoryLimit: number;
  /** Entries between two snapshots of the log. */
  snapshotInterval: number;
  keepOldSnapshots: number;
  heartbeatTick: number;
  electionTick: number;
}

/** The swarm's cluster object: its settings and its root CA. */
export interface ClusterView {
  id: string;
  settings: ClusterSettings;
  joinTokens?: { readonly worker: string; readonly manager: string };
  /** Digest of the root certificate, as join tokens have it. */
  rootDigest: string;
  /**
   * During a root rotation, how many of the nodes still lack a certificate from the new root, their ids, and those of
   * them that are Down. Null otherwise.
   */
  rootRotation: { left: number; nodes: number; waiting?: readonly string[]; down: readonly string[] } | null;
  /** The names of the stored secrets. Absent: none. */
  secrets?: readonly string[];
  /** Address pools that networks are cut from, and the length of their masks. */
  addressPools: readonly string[];
  subnetSize: number;
}

/** The whole state at one time. Rows are keyed by their own ids (machines by host name). */
export interface Snapshot {
  now: Micros;
  /** Unix time in milliseconds at virtual time 0. */
  epochMs: number;
  seed: number;
  eventCount: number;
  /** In the order in which the machines were made. */
  machines: MachineView[];
  nodes: NodeView[];
  services: ServiceView[];
  tasks: TaskView[];
  /** The messages in flight, and for a second those that are lost. */
  messages: MessageView[];
  /** The messages and decisions that have a label now; the same object while none has changed. Absent: none. */
  highlights?: readonly Highlight[];
  /** A sample of the messages and requests that have just ended, in no particular order. Only a page gets them. */
  recentMessages?: MessageView[];
  recentRequests?: RequestView[];
  quorum: QuorumView | null;
  /** Absent or null: no manager has it, or a real swarm is watched. */
  cluster?: ClusterView | null;
  /** In order of creation; the same object while none has changed. Absent: none. */
  networks?: readonly SwarmNetworkView[];
  /** Links with a fault, one row per direction; the same object while none has changed. Absent: none. */
  links?: readonly LinkView[];
  /** The built images in the registry; the same object while none has changed. Absent: none. */
  pushedImages?: readonly ImageView[];
  /** Set while Raft messages wait for the user. */
  raftHold?: RaftHold | null;
  /** The value of the latest `raft-write`. Absent or 0: none. */
  lastWritten?: number;
  /** The entries that leaders have committed only because of `raft-commit-rule off`. It outlasts the hold. */
  unsafeCommits?: readonly UnsafeCommit[] | null;
  /** The calls that stand-ins make by inference; the same object while none has changed. Absent: none. */
  inferredCalls?: readonly InferredCall[];
  /** Absent or null: there are no visitors, and no published service has visits. */
  visitors?: VisitorsView | null;
  /** The running containers that have a `cpu` setting. Absent: none. */
  taskLoads?: readonly TaskLoad[];
  /** What the cluster is waiting for; the same object while nothing has changed. Absent for a watched swarm. */
  waits?: readonly Wait[];
  /** What settings have decided, the latest last. Absent for a watched swarm. */
  decisions?: readonly Decision[];
  /** The invariants, checked on this snapshot; the same object while no result has changed. Added by the worker. */
  checks?: readonly CheckView[];
  /** The narration of the latest action, if there is one. Added by the worker, or by the watcher of a real swarm. */
  story?: StoryView | null;
  /** Added by the worker. Absent or null: the user has not acted yet, or a real swarm is watched. */
  lastAction?: LastAction | null;
  /** Set while a request is followed. The snapshot is then that of its current step. Added by the worker. */
  followed?: RequestStory | null;
  /** Set for a while after the user's request has ended. Only a page gets it. */
  typedRequest?: TypedRequest | null;
  /** The current findings, most important first. Added together with `story`. */
  findings?: readonly Finding[];
  /** How and why the latest actions have changed the cluster. Added together with `findings`. Absent: none. */
  surprises?: readonly Surprise[];
  /** The connections that failed only because their target was starting. Added with `findings`. Absent: none. */
  earlyCalls?: readonly EarlyCall[];
  /** The reports of `docker` commands; the same object while nothing in it has changed. Absent for a watched swarm. */
  commands?: CommandsView;
  /** The nodes' network state, and packets; the same object while nothing in it has changed. */
  network?: NetworkView;
  /** Set while a watched swarm cannot be read, so that this snapshot is the last known state. */
  stale?: StaleView | null;
  /** An internal error of the engine, which has stopped the simulation. */
  error: { message: string; at: Micros; event: EventId } | null;
}

export interface StaleView {
  cause: StaleCause;
  /** The error, in English. */
  reason: string;
  /** When the watcher noticed. */
  since: Micros;
  /** When the swarm last answered, which gives the age of the data. Null if it has never been read. */
  lastGoodAt: Micros | null;
  /** The address of the daemon that `cause` and `reason` are about. */
  manager: string;
}

/** Lists of the network whose rows are sent one by one, by their row's own id (`networkKeys`). */
export type NetworkTable =
  'gossip' | 'overlays' | 'endpoints' | 'formerAddresses' | 'balancers' | 'pointers' | 'connections';

/** The key of a row in each of these lists. */
export const networkKeys: { [Table in NetworkTable]: (row: NetworkView[Table][number]) => string } = {
  gossip: ({ machine }) => machine,
  overlays: ({ key }) => key,
  endpoints: ({ container }) => container,
  formerAddresses: ({ key }) => key,
  balancers: ({ key }) => key,
  pointers: ({ balancer }) => balancer,
  connections: ({ key }) => key,
};

/** Rows of a list that are new or replaced, and keys of those that are gone. */
export interface RowChanges<Row, Key> {
  changed: Row[];
  removed: Key[];
}

/**
 * Changes to the network. Long lists are sent row by row. Flows, loads and traces are sent whole, because their order
 * matters.
 */
export type NetworkDelta = { [Table in NetworkTable]?: RowChanges<NetworkView[Table][number], string> } & Partial<
  Pick<NetworkView, 'flows' | 'traces' | 'requests'> & {
    loads: readonly LoadDelta[];
    /** Null: an earlier moment is shown, which has none. */
    sample: FlowView | null;
    failedSample: FlowView | null;
    failedRequest: FailedRequest | null;
    refusedLogins: NonNullable<NetworkView['refusedLogins']> | null;
    programs: NonNullable<NetworkView['programs']> | null;
  }
>;

/** Unchanged targets are left out, because the clients of a large cluster have one for each node and port. */
export type LoadDelta = Omit<LoadView, 'targets'> & Partial<Pick<LoadView, 'targets'>>;

/** The rows that were changed or removed since the last snapshot. */
export interface SnapshotDelta extends Partial<Omit<Snapshot, 'epochMs' | 'seed' | 'network'>> {
  now: Micros;
  eventCount: number;
  removedMachines?: string[];
  removedNodes?: string[];
  removedServices?: string[];
  removedTasks?: string[];
  removedMessages?: number[];
  removedRecentMessages?: number[];
  removedRecentRequests?: number[];
  network?: NetworkDelta;
}
