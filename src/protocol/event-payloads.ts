/**
 * Every kind of event with its payload. A kind is dotted and lower case, with the broad area first. Payloads hold ids,
 * numbers and words, never whole objects, and are not part of the event hash. A field is optional if it cannot be known
 * for a watched swarm, which is a real one that is read through its API.
 */

import type { ApiMethod } from './api.ts';
import type { EventId, Micros } from './events.ts';
import type { Fault } from './faults.ts';
import type { DropDetail } from './hop-rules.ts';
import type { MissingData } from './missing-data.ts';
import type { DropReason, FlowFailureReason, FlowGoal, Hop } from './network-view.ts';
import type {
  AllocationFailure,
  LinkFailure,
  NodeRejection,
  SchedulerFilter,
  SessionEnd,
  TaskReason,
  TaskRequirement,
  VoteRefusal,
} from './reasons.ts';
import type { ClusterSettings, NodeView, RaftRole, ServiceView, TaskStateName } from './snapshot.ts';
import type { StaleCause } from './stale-cause.ts';

type Empty = Record<never, never>;
type Named = { name: string };
/** `fault` is the event of the fault to blame, such as a cut link. The event's own cause is only what ran into it. */
type Hindered = { fault?: EventId };
type NodeRole = NodeView['role'];
type Availability = NodeView['availability'];

export type Change<Value> = { from: Value; to: Value };

/** The inputs of the simulation, and the daemon's refusal of one. */
export interface InputPayloads {
  'input.request': { method: ApiMethod; path: string };
  'input.fault': Fault;
  /** `closed` lists the ports of Docker that the change has blocked, as `2377/tcp`. */
  'input.firewall': { closed: readonly string[]; filtered?: readonly string[] };
  'input.connection': { target: string; protocol: FlowGoal['protocol']; method: string; path: string };
  'request.refused': { method: ApiMethod; path: string; status: number; message: string };
  /** The daemon refused an object of the scenario. */
  'start.refused': { path: string; name: string; message: string };
  'watch.began': { nodes: number; services: number };
  'watch.lost': { reason: string; cause?: StaleCause };
  'watch.returned': Empty;
}

/** Raft and the manager process. Members are given by host name. */
export interface RaftPayloads {
  /**
   * `silentFor`: seconds since it heard from any other manager; 0 if it never has since it started. `isHandover`: the
   * leader asked it to stand.
   */
  'raft.election.started': Hindered & {
    term: number;
    silentFor: number;
    lastLeader: string | null;
    members: number;
    isHandover?: true;
    /** The user has ended its timer with `raft-timeout`. */
    isForced?: true;
  };
  /** Emitted on the voter. */
  'raft.vote.asked': { candidate: string; term: number; lastIndex: number; lastTerm: number };
  /** Emitted on the candidate, when the reply arrives. */
  'raft.vote': {
    voter: string;
    candidate: string;
    term: number;
    granted: boolean;
    reasonCode: VoteRefusal | null;
  };
  'raft.leader': { term: number; votes: readonly string[]; members: number };
  /** `lostMajority`: the leader heard from no majority for an election timeout. Only then can there be a `fault`. */
  'raft.stepped-down': Hindered & { term: number; was: RaftRole | 'pre-candidate'; lostMajority?: true };
  'raft.term': { term: number };
  /** Only after `raft-commit-rule off`. `term` is the entry's, and `leader` had committed it. */
  'raft.experiment.committed': { index: number; term: number };
  'raft.experiment.lost': { index: number; term: number; leader: string };
  'raft.snapshot': { index: number; first: number };
  'raft.snapshot.restored': { index: number };
  'raft.member.add': RaftMemberChange;
  'raft.member.remove': RaftMemberChange;
  'raft.member.update': RaftMemberChange;
  'raft.log-lost': Empty;
  'store.commit': { index: number; term: number; writer: string; changes: number };
  /**
   * `inherited` are the events behind the last change in its log, which is committed now if it was not before. The only
   * manager of a swarm also gives `knownUpTo`, the newest event behind any change in its log. A watched swarm gives
   * only `hostname`.
   */
  'manager.leader.started': {
    term?: number;
    inherited?: readonly number[];
    knownUpTo?: number;
    hostname?: string;
    /** On a watched swarm: the node id of the leader that was seen before. */
    predecessor?: string;
  };
  'manager.leader.stopped': Empty;
  'manager.started': Empty;
  'manager.stopped': Empty;
  'manager.removed': Empty;
  'manager.failed': Hindered & { error: string };
}

type RaftMemberChange = { raftId: string; nodeId: string | null };

export type NodeChanges = { availability?: Change<Availability>; role?: Change<NodeRole>; labels?: EntryChanges };

/** Hosts, daemons, node objects and agents. */
export interface NodePayloads {
  'machine.power-on': Empty;
  'machine.power-off': Empty;
  'daemon.started': Empty;
  'daemon.stopped': Empty;
  'daemon.paused': Empty;
  'daemon.resumed': Empty;
  'disk.swarm-deleted': { part: 'identity' | 'raft' };
  'disk.swarm-restored': { part: 'identity' | 'raft' };
  'disk.lost': { what: 'everything' | 'raft' };
  'node.joined': { hostname: string; role: NodeRole };
  'node.updated': { hostname: string } & NodeChanges;
  'node.removed': { hostname: string | null };
  'node.state': { hostname: string | null; state: NodeView['state']; from: NodeView['state']; message: string };
  'node.availability': { hostname: string | null; availability: Availability; from: Availability };
  /**
   * The dispatcher gave up on a node after `periods` heartbeat periods of `period` each. `afterElection`: the node
   * never registered with the new leader, which waits twice as long. `waited` is the actual wait, with the periods'
   * jitter.
   */
  'node.silent': Hindered & {
    hostname: string;
    periods: number;
    period: Micros;
    waited: Micros;
    afterElection: boolean;
    isClockWrong?: true;
  };
  /** The leader changed the role in the store. A watched swarm repeats `to` as `role`. */
  'node.role': { hostname: string; from: NodeRole; to: NodeRole; role?: NodeRole };
  /** The node itself took the new role. */
  'node.role.changed': { role: NodeRole };
  'agent.session': { manager: string };
  /** `isAttempt`: the manager had not opened the session. */
  /** `reason` is the error as the daemon logs it. */
  'agent.session.closed': Hindered & { manager: string; reason: string; reasonCode: SessionEnd; isAttempt?: true };
}

export type SwarmCredential = 'worker token' | 'manager token' | 'unlock key';
export type SettingChanges = { [Key in keyof ClusterSettings]?: Change<ClusterSettings[Key]> };

/** Membership, settings, certificates, keys, secrets and configs. */
export interface SwarmPayloads {
  'swarm.init': { address: string };
  'swarm.join': { remotes: readonly string[] };
  /** `isRefused`: it has given up its join, because the managers did not admit it to their Raft group. */
  'swarm.leave': { isRefused?: true };
  'swarm.force-new-cluster': { raftId: string };
  'swarm.locked': Empty;
  'swarm.unlock': Empty;
  'swarm.expired': Empty;
  'manager.unlock-key': { locks: boolean };
  'cluster.updated': { rotated: readonly SwarmCredential[] } & SettingChanges;
  'ca.rotation.started': { digest: string };
  'ca.rotation.asked': { nodes: number; left: number };
  'ca.rotation.completed': { digest: string };
  'certificate.due': { expiresAt: Micros };
  'certificate.root': { digest: string };
  'node.certificate': { hostname: string; role: NodeRole; expiresAt: Micros; newRoot: boolean };
  'keys.created': NetworkKeys;
  'keys.rotated': NetworkKeys;
  'secret.created': Named;
  'secret.updated': Named;
  'secret.removed': Named;
  'secret.delivered': Named;
  'secret.withdrawn': Named;
  'config.created': Named;
  'config.updated': Named;
  'config.removed': Named;
  'config.delivered': Named;
  'config.withdrawn': Named;
}

type NetworkKeys = { keys: readonly string[]; dropped: readonly number[]; primary: readonly string[] };

export type UpdateStateName =
  'updating' | 'paused' | 'completed' | 'rollback_started' | 'rollback_paused' | 'rollback_completed';

export type SpecChanges = {
  replicas?: Change<number>;
  /** A watched swarm always reports the current image as a string, and `previousImage` if it changed. */
  image?: Change<string> | string;
  previousImage?: string;
  forced?: boolean;
  /** The other settings that changed. */
  settings?: SettingChange[];
  /** The task template changed, which usually starts a rolling update. */
  newTemplate?: true;
  /** Watched swarms only: a rollback has restored this spec. */
  rollback?: true;
};

export type SettingName =
  | 'image-digest'
  | 'environment'
  | 'command'
  | 'ports'
  | 'networks'
  | 'mounts'
  | 'secrets'
  | 'configs'
  | 'constraints'
  | 'placement'
  | 'endpoint-mode'
  | 'container-options'
  | 'resources'
  | 'health-check'
  | 'restart-policy'
  | 'update-policy'
  | 'labels'
  | 'container-labels';

/** The names of the entries that differ, such as variables. Their values are left out, because they may be secret. */
export type EntryChanges = { added?: string[]; removed?: string[]; changed?: string[] };
export type SettingChange = { setting: SettingName } & EntryChanges;

type UpdateStep = { name: string; state: UpdateStateName; message: string };

export interface ServicePayloads {
  'service.created': { name: string; mode: ServiceView['mode']; image: string; replicas?: number };
  'service.updated': Named & SpecChanges;
  /** The user asked for a rollback. */
  'service.rolled-back': Named & SpecChanges;
  'service.removed': Named;
  'service.allocated': { name: string; ports: readonly string[]; addresses: readonly string[] };
  /**
   * The committed update status. `failedTask` is the id of the task that paused the update or rolled it back.
   * `took` is the duration that a watched swarm reports for a completed update.
   */
  'service.update-status': {
    service: string;
    state: UpdateStateName;
    message: string;
    failedTask?: string;
    took?: Micros;
  };
  /** The updater's decisions, before they are committed. */
  'service.update.started': UpdateStep;
  'service.update.paused': UpdateStep;
  'service.update.completed': UpdateStep;
  'service.update.rolled-back': { message: string };
}

/** `service` is a name. `slot` is 0 for a task of a global service. */
type OfTask = { service: string; slot: number };
type WithReason = { reasonCode: TaskReason };

/** A node that the scheduler rejected: the first filter that did so, then the others that would have. */
export type RejectedNode = [
  hostname: string,
  filter: SchedulerFilter,
  text: string,
  also: [filter: SchedulerFilter, text: string][],
  /** One code for the first filter and one for each of `also`. */
  codes: NodeRejection[],
];

/** The scheduler's ranking keys, in order of precedence. Lower is better. */
export type RankedNode = [hostname: string, recentFailures: number, serviceTasks: number, allTasks: number];

/** The details of a scheduling decision. They are left out once a batch has used up its tracing budget. */
export type SchedulerDetail = {
  gates?: readonly SchedulerFilter[];
  demands?: readonly string[];
  requirements?: readonly TaskRequirement[];
  refused?: readonly RejectedNode[];
};

export interface TaskPayloads {
  'task.created': OfTask & Partial<WithReason> & { desired: TaskStateName; hostname?: string | null };
  /** A watched swarm repeats `to` as `desired`. */
  'task.desired': OfTask &
    Partial<WithReason> &
    Change<TaskStateName> & { desired?: TaskStateName; hostname?: string | null };
  /** The committed state. `since`, from a watched swarm only, is when the task entered `from`. */
  'task.state': OfTask & {
    hostname: string | null;
    state: TaskStateName;
    from: TaskStateName;
    message: string;
    err: string;
    exitCode: number | null;
    since?: Micros;
  };
  /** The constraint enforcer rejected the task. `why` is Docker's message. */
  'task.rejected': { why: string };
  /** The restart policy allows no replacement. */
  'task.left': OfTask & { state: TaskStateName; condition: 'none' | 'on-failure' | 'any'; maxAttempts: number };
  'task.reaped': Partial<OfTask> & WithReason;
  'task.removed': OfTask & { hostname: string | null };
  'task.allocated': { service: string; addresses: readonly string[] };
  /** The state on the node, before the leader knows it. */
  'agent.task': OfTask & { state: TaskStateName; err: string };
  /** `why` is the allocator's error, as SwarmKit logs it. */
  'allocator.waiting': { why: string; reasonCode: AllocationFailure };
  'scheduler.decision': SchedulerDetail & {
    /** A host name. */
    node: string;
    candidates: number;
    preassigned?: boolean;
    /** How many nodes each filter rejected. */
    filters?: Readonly<Partial<Record<SchedulerFilter, number>>>;
    ranking?: readonly RankedNode[];
    tie?: boolean;
  };
  /** `explanation` is Docker's message. */
  'scheduler.unfit': SchedulerDetail & { explanation: string };
  /** The task was shut down before the scheduler found it a node. */
  'scheduler.dropped': Empty;
}

export type PullRefusal = 'no-registry' | 'no-login' | 'wrong-login' | 'platform';

/** The container runtime of one host. `name` is the container's full name. */
export interface RuntimePayloads {
  /** `missing` is the data that the previous container of its task's slot held, and that this one lacks. */
  'container.started': { name: string; image: string; missing?: MissingData };
  /** `log` has its last lines. `failedCheck` is the output of the health check that made it unhealthy. */
  'container.exited': {
    name: string;
    exitCode: number;
    serviceId?: string;
    log?: readonly string[];
    failedCheck?: string;
  };
  'container.health': { name: string; status: 'none' | 'starting' | 'healthy' | 'unhealthy' };
  'container.removed': Named;
  /**
   * `neededBytes` is null for a program that allocates without end. Without a limit, `limitBytes` is 0. The container
   * survives the kill of an exec.
   */
  'container.out-of-memory': { name: string; limitBytes: number; neededBytes: number | null; isExec?: true };
  /** `platform` is the image's and `architecture` is the host's. */
  'container.wrong-platform': { name: string; platform: string; architecture: string };
  /** `platform` is the host's. */
  'image.refused': { image: string; reason: PullRefusal; platform: string };
  'image.pulling': { image: string };
  'image.pulled': { image: string };
  'volume.created': { volume: string; empty: boolean; anonymous: boolean; shared?: boolean };
  'volume.removed': { volume: string };
}

type GossipMember = Hindered & {
  name: string;
  machine: string;
  before: 'alive' | 'suspect' | 'failed' | 'left' | 'unknown';
};
type Endpoint = { name: string; addresses: readonly string[] };
type Attachment = { container: string; hostname: string };

/** Networks, gossip and lost control messages. */
export interface NetworkPayloads {
  'network.created': { name: string; driver: string; isIngress?: true };
  'network.removed': Named;
  'network.allocated': { name: string; subnet: string; vni: number | null };
  'network.present': { name: string; vni: number; balancer: string };
  'network.absent': Named;
  'network.keys': { gossip: number; ipsec: number; added: readonly number[]; dropped: readonly number[] };
  'node.attached': { addresses: readonly string[] };
  'attachment.created': Attachment & { network: string };
  'attachment.removed': Attachment;
  'endpoint.enabled': Endpoint;
  'endpoint.disabled': Endpoint;
  'gossip.member.alive': GossipMember;
  'gossip.member.suspect': GossipMember;
  'gossip.member.failed': GossipMember;
  'gossip.member.left': GossipMember;
  /** `own`: the endpoint is on the node that emits the event. */
  'gossip.endpoint': {
    what: 'new' | 'changed' | 'disabled' | 'gone';
    own: boolean;
    /** The host that the endpoint is on. */
    owner?: string;
    name: string;
    service: string;
    address: string;
    network: string;
  };
  'gossip.unreadable': { from: string; key: number; keyring: readonly number[] };
  /** Emitted on the sender. `message` is the kind of the lost message. */
  'net.dropped': Hindered & { message: string; to: string; reasonCode: LinkFailure };
}

/** Traced requests and load generators. */
export interface TrafficPayloads {
  'packet.opened': { flow: number; target: string; from: string; what: string };
  'packet.hop': Omit<Hop, 'event'>;
  /** `by` is a container id, or empty if no container answered. */
  'packet.answered': { flow: number; status: number; took: Micros; by: string };
  /** `where` is `HOST STAGE`. It is absent, like `why` and `detailCode`, if no packet was dropped. */
  'packet.failed': Hindered & {
    flow: number;
    reason: FlowFailureReason;
    where?: string;
    why?: DropReason;
    detailCode?: DropDetail;
  };
  /** `target` lists `HOST:PORT`, separated by spaces. */
  'load.started': { perSecond: number; target: string };
  'load.stopped': { sent: number; failed: number };
}

export interface EventPayloads
  extends InputPayloads,
    RaftPayloads,
    NodePayloads,
    SwarmPayloads,
    ServicePayloads,
    TaskPayloads,
    RuntimePayloads,
    NetworkPayloads,
    TrafficPayloads {}
