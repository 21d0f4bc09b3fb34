/**
 * What the page sees of the world. The worker sends one full `Snapshot`, then `SnapshotDelta`s.
 * Rows are immutable: a row that did not change is the same object in the worker and is not sent again.
 * Facts only: everything the page shows is stated here, nothing is worked out in the page.
 */

import type { EventId, Micros } from './events.ts';
import type { NetworkView } from './network-view.ts';
import type { LinkFailure, VoteRefusal } from './reasons.ts';
import type { StoryView } from './story.ts';

/** Names of task states, as Docker spells them. */
export type TaskStateName =
  | 'new'
  | 'allocated'
  | 'pending'
  | 'assigned'
  | 'accepted'
  | 'preparing'
  | 'ready'
  | 'starting'
  | 'running'
  | 'complete'
  | 'shutdown'
  | 'failed'
  | 'rejected'
  | 'remove'
  | 'orphaned';

/** Raft role of a manager's process, as it sees itself. */
export type RaftRole = 'follower' | 'candidate' | 'leader';

/** One manager's view of Raft. Times are virtual. */
export interface RaftView {
  raftId: string;
  role: RaftRole;
  term: number;
  votedFor: string | null;
  /** raftId of the leader this member believes in, or null. */
  leader: string | null;
  /** Host name of `leader`, which stays known after that host has stopped. */
  leaderMachine?: string;
  commitIndex: number;
  lastApplied: number;
  lastIndex: number;
  firstIndex: number;
  /** The newest entries of its log, oldest first, with what each says. */
  entries: { index: number; term: number; note: string }[];
  /** Follower or candidate: when the running election timer began, and how long it runs in all (fixed part + random part). */
  electionTimerStarted: Micros;
  electionTimeout: Micros;
  /** Fixed part of `electionTimeout`. */
  electionTimeoutBase: Micros;
  /** Candidate: who has said yes and no so far in this term (host names). */
  votesGranted: string[];
  votesRejected: string[];
  /** Why, in words, by host name: `log behind: (6,41) < (6,44)`. */
  refusals: { machine: string; reason: string; reasonCode?: VoteRefusal }[];
  /** It was away for so long that it got a snapshot up to this entry in place of the entries, and when. Absent: never, since it was started. */
  restored?: { index: number; at: Micros };
  /** Members of the configuration in force (host names). */
  members: string[];
  /** The same members by Raft id. A host gets a new id whenever it joins or initialises a swarm. */
  memberIds: string[];
  /** Leader: per member host name, when it was last heard of and how far its log matches. */
  peers: { machine: string; lastHeard: Micros; matchIndex: number; nextIndex: number; active: boolean }[];
}

/** A physical host and what its daemon is doing. */
export interface MachineView {
  /** Host name: key of the machine everywhere. */
  name: string;
  /**
   * `node`: a machine of a real swarm, of which only that is known what a manager says of its node. Its power, daemon, cable and containers
   * are not; they have the values of a machine in order. Absent: everything is known.
   */
  known?: 'node';
  address: string;
  power: boolean;
  daemon: 'running' | 'starting' | 'stopped';
  /** Cable plugged in. */
  cable: boolean;
  closedPorts: { port: number; protocol: 'tcp' | 'udp' }[];
  /** What else is wrong with it; absent while nothing is. `clockOffset`: seconds that its clock is ahead; while it runs at a wrong rate only that is told. `diskSync`: milliseconds that a write takes. */
  troubles?: { paused?: boolean; diskFull?: boolean; diskSync?: number; clockRate?: number; clockOffset?: number };
  cpus: number;
  memoryBytes: number;
  /** Swarm membership as the daemon itself sees it. */
  swarm: 'inactive' | 'pending' | 'active' | 'error' | 'locked';
  nodeId: string | null;
  /** Role by certificate; null outside a swarm. */
  role: 'manager' | 'worker' | null;
  /** Is this machine the Raft leader with its subsystems running. */
  isLeader: boolean;
  raft: RaftView | null;
  /** The agent's session with a manager (host name), or null. */
  sessionWith: string | null;
  containers: ContainerView[];
  /** Volumes on this machine's disk. One of the same name elsewhere is another one, with other contents. */
  volumes?: readonly VolumeView[];
  /** Secrets and configs that the node holds, because a task here needs them: names. */
  secrets?: readonly string[];
  configs?: readonly string[];
  /** Since when the machine is without power (for its trace on the stage). */
  downSince: Micros | null;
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
  /** What its health check has found; absent: it has none. */
  health?: 'starting' | 'healthy' | 'unhealthy';
  /** Docker Compose has made it for this service of a project, as the so manieth; absent: it has not. */
  compose?: { readonly service: string; readonly number: number };
}

/** A volume: what is in it outlives containers, and stays on its machine. */
export interface VolumeView {
  name: string;
  /** Nobody has named it: it goes with its container. */
  anonymous: boolean;
  createdAt: Micros;
  /** Nothing has been written to it. */
  empty: boolean;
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
  /** What its daemon was told of the machine; absent: nothing. */
  engineLabels?: Readonly<Record<string, string>>;
  genericResources?: readonly { readonly kind: string; readonly value: number | string }[];
  /** What the managers know of its certificate; `renewing`: it has been asked to get a new one. Absent: a real swarm is watched. */
  certificate?: { issuedAt: Micros; expiresAt: Micros; renewing: boolean };
  /**
   * Its agent's heartbeat is overdue: when the leader last heard it (or, after a change of leaders, began to wait), and when it counts as Down
   * unless it is heard, so many heartbeat periods later. Absent while beats come, and when it is Down.
   */
  silence?: { heardAt: Micros; downAt: Micros; periods: number };
  /** Role that it is to have, while it still has the other one. */
  becomes?: 'manager' | 'worker';
  manager: { leader: boolean; reachability: 'unknown' | 'unreachable' | 'reachable'; address: string } | null;
}

/** A service: what is wanted, what runs. */
export interface ServiceView {
  id: string;
  name: string;
  mode: 'replicated' | 'global' | 'replicated-job' | 'global-job';
  image: string;
  /** Absent if it has none. */
  labels?: Readonly<Record<string, string>>;
  /** The stack that it was deployed with, if any. */
  stack?: string;
  /** Tasks wanted and running, as `docker service ls` counts them. */
  desired: number;
  running: number;
  /** Jobs: tasks that have completed, of `desired` in all. */
  completed?: number;
  /** Slots whose task has ended and is not started again, because the restart policy allows no more. Absent: none. */
  left?: number;
  /** Tasks that are wanted, and for which the scheduler has found no node. Absent: none. */
  unfit?: number;
  ports: { published: number; target: number; protocol: 'tcp' | 'udp' | 'sctp'; mode: 'ingress' | 'host' }[];
  /** The networks of its spec, by id; never the ingress network. Absent: none. */
  networks?: readonly { readonly id: string; readonly aliases: readonly string[] }[];
  /** Absent: none. `source` is empty for anonymous volumes and tmpfs. */
  mounts?: readonly { readonly type: string; readonly source: string; readonly target: string }[];
  updateStatus: { state: string; message: string } | null;
  /** Order of creation, from 0: the page draws hues from it, so that a service keeps its hue. */
  hueIndex: number;
}

/** A network in the managers' store, whether or not any node has it yet. */
export interface SwarmNetworkView {
  id: string;
  name: string;
  driver: string;
  /** Empty until one is allocated. */
  subnet: string;
  ingress: boolean;
  internal: boolean;
  /** The stack that created it. */
  stack: string | null;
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
}

/** A message on its way between machines: the page moves it between `departs` and `arrives`. */
export interface MessageView {
  id: number;
  from: string;
  to: string;
  departs: Micros;
  arrives: Micros;
  /**
   * Shapes on the stage go by this: `raft.vote-request`, `raft.vote-reply`, `raft.heartbeat`, `raft.heartbeat-reply`,
   * `raft.append`, `raft.append-reply`, `raft.snapshot`, `raft.timeout-now`, `raft.forward`, `dispatcher.session`, `dispatcher.heartbeat`,
   * `dispatcher.assignments`, `dispatcher.status`, `control.request`, `control.reply`, `ca.request`, `ca.reply`, ...
   */
  kind: string;
  /** Raft messages: term. */
  term?: number;
  /** Entries carried, votes granted and so on, ready to read. */
  note?: string;
  /** Replies: yes or no. */
  ok?: boolean;
  /** It will never arrive: where and why it is dropped is known when it meets the cut. */
  dropped?: { at: Micros; reason: string; reasonCode?: LinkFailure };
}

/** Something that must hold of the swarm, and what is seen of it. */
export interface CheckView {
  id: string;
  /** What must hold, as a sentence. */
  words: string;
  /** `lags`: true again when news has got around; `idle`: there is nothing to look at. */
  state: 'holds' | 'lags' | 'broken' | 'idle';
  /** What was looked at, or what is wrong. */
  told: string;
}

/** One direction of a pair of machines whose link is cut, clogged or of another quality than usual. Milliseconds; 0..1. */
export interface LinkView {
  from: string;
  to: string;
  cut: boolean;
  clogged: boolean;
  delayMs: number;
  jitterMs: number;
  loss: number;
}

/** Quality of a link that nobody has touched: a switched local network. */
export const defaultLink = { cut: false, clogged: false, delayMs: 0.2, jitterMs: 0.2, loss: 0 } as const;

/** Quorum, in words and numbers. */
export interface QuorumView {
  members: { machine: string; reachable: boolean; leader: boolean }[];
  needed: number;
  /** Machine that leads, or null. */
  leader: string | null;
  term: number;
  /** Since when there is no leader; null while there is one or there is no swarm. */
  leaderlessSince: Micros | null;
}

/** What `docker swarm update` sets. */
export interface ClusterSettings {
  autoLock: boolean;
  /** How long a new certificate is good. */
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

/** The swarm's own object: its settings, and what its certificates hang on. */
export interface ClusterView {
  id: string;
  settings: ClusterSettings;
  /** Digest of the root certificate, as join tokens have it. */
  rootDigest: string;
  /** A new root certificate is on its way: how many of the nodes do not have a certificate by it yet. Null: none is. */
  rootRotation: { left: number; nodes: number } | null;
  /** Address pools that networks are cut from, and the length of their masks. */
  addressPools: readonly string[];
  subnetSize: number;
}

/** One whole picture. Keys of the maps are the rows' own ids (machines: host name). */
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
  messages: MessageView[];
  quorum: QuorumView | null;
  /** Absent or null: no manager has it, or a real swarm is watched. */
  cluster?: ClusterView | null;
  /** In order of creation; the same object while none has changed. Absent: none. */
  networks?: readonly SwarmNetworkView[];
  /** Links that are not as they were made, one row per direction; the same object while none has changed. Absent: none. */
  links?: readonly LinkView[];
  /** What must hold, looked at in this very picture; the same object while nothing else is said. Added by the worker. */
  checks?: readonly CheckView[];
  /** The story of this moment, if there is one. Added by the worker. */
  story?: StoryView | null;
  /** What nodes know of their networks, and packets; the same object while nothing of it has changed. */
  network?: NetworkView;
  /** A real swarm is watched and its daemon does not answer: this is the last that was heard. Absent or null: it does. */
  stale?: { since: Micros; reason: string } | null;
  /** A broken engine: the world has stopped. */
  error: { message: string; at: Micros; event: EventId } | null;
}

/** Lists of the network whose rows are sent one by one, by their row's own id (`networkKeys`). */
export type NetworkTable = 'gossip' | 'overlays' | 'endpoints' | 'balancers' | 'pointers' | 'connections';

/** What identifies a row of each of these lists. */
export const networkKeys: { [Table in NetworkTable]: (row: NetworkView[Table][number]) => string } = {
  gossip: ({ machine }) => machine,
  overlays: ({ key }) => key,
  endpoints: ({ container }) => container,
  balancers: ({ key }) => key,
  pointers: ({ balancer }) => balancer,
  connections: ({ key }) => key,
};

/** Rows of a list that are new or replaced, and keys of those that are gone. */
export interface RowChanges<Row, Key> {
  changed: Row[];
  removed: Key[];
}

/** Changes of the network's part: rows of the long lists; flows, loads and traces, whose order means something, each whole. */
export type NetworkDelta = { [Table in NetworkTable]?: RowChanges<NetworkView[Table][number], string> } & Partial<
  Pick<NetworkView, 'flows' | 'loads' | 'sample' | 'traces' | 'requests'>
>;

/**
 * Changed and removed rows since the last picture. A message that came and went between two pictures is in one of them, so that it can
 * be shown.
 */
export interface SnapshotDelta {
  now: Micros;
  eventCount: number;
  machines?: MachineView[];
  removedMachines?: string[];
  nodes?: NodeView[];
  removedNodes?: string[];
  services?: ServiceView[];
  removedServices?: string[];
  tasks?: TaskView[];
  removedTasks?: string[];
  messages?: MessageView[];
  removedMessages?: number[];
  quorum?: QuorumView | null;
  cluster?: ClusterView | null;
  networks?: readonly SwarmNetworkView[];
  links?: readonly LinkView[];
  checks?: readonly CheckView[];
  network?: NetworkDelta;
  story?: StoryView | null;
  stale?: Snapshot['stale'];
  error?: Snapshot['error'];
}
