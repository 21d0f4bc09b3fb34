/**
 * The control-plane messages between machines, all on port 2377: payloads by message kind.
 * Sources: `swarmkit: api/raft.proto`, `api/dispatcher.proto`, `api/ca.proto`, `api/control.proto`.
 * Payloads are immutable. A follower forwards dispatcher and CA requests to the leader (`swarmkit:
 * protobuf/plugin/raftproxy`) and relays the replies.
 */
import type { EventId, Micros } from '../../protocol/events.ts';
import type {
  Config,
  Issuer,
  Network,
  NetworkKey,
  Node,
  NodeDescription,
  NodeRole,
  RootCertificate,
  Secret,
  Task,
  TaskStatus,
} from '../store/objects.ts';
import type { ControlError, ControlRequest, ControlResult } from './controlapi/control-request.ts';

/** A manager's id and address, as agents and joining nodes store them. */
export interface RemoteManager {
  readonly nodeId: string;
  /** `ip:port` */
  readonly address: string;
}

/** The return route of a request that a manager may forward. */
export interface Relayed {
  /** The requesting host. */
  readonly origin: string;
  /** The relaying manager, if the request was forwarded. */
  readonly via?: string;
}

/** Asks the leader to make the sender a member of the raft group. `swarmkit: raft.go Join` */
export interface RaftJoinRequest extends Relayed {
  readonly nodeId: string;
  readonly address: string;
  /** Drawn each time the node starts to join. A node that repeats the same value has not been a member in between. */
  readonly incarnation: string;
}
export type RaftJoinOutcome =
  | {
      readonly ok: true;
      readonly raftId: string;
      readonly members: readonly (RemoteManager & { readonly raftId: string })[];
    }
  | { readonly ok: false; readonly message: string };

/** A reply carries the request's `incarnation`. It is ignored if the node has stopped joining or started over. */
export type RaftJoinReply = RaftJoinOutcome & { readonly incarnation: string };

/** Asks for a certificate: with a token to join, or with the node's own identity to renew. `swarmkit: ca/server.go IssueNodeCertificate` */
export interface CertificateRequest extends Relayed {
  /** Identifies a request to join. Empty for a renewal. */
  readonly joinRequest: string;
  readonly token: string;
  /** Empty when joining. */
  readonly nodeId: string;
  readonly hostname: string;
  readonly availability: Node['spec']['availability'];
  /**
   * Why a joining node rejects the manager's certificates. Simplified: the download of the root, the TLS handshake and
   * this request are one exchange, so the manager echoes the node's verdict.
   */
  readonly distrust?: string;
}
/** A reply carries its request's `joinRequest`, so that a later request does not take it for its own. */
export type CertificateReply = CertificateOutcome & Pick<CertificateRequest, 'joinRequest'>;
export type CertificateOutcome =
  | {
      readonly ok: true;
      readonly nodeId: string;
      readonly role: NodeRole;
      readonly issuedAt: Micros;
      readonly expiresAt: Micros;
      /** The signer. During a root rotation this is not yet the trusted root. */
      readonly issuer: Issuer;
      readonly managers: readonly RemoteManager[];
      readonly rootCa: RootCertificate;
    }
  /** `final`: it uses up one of a join's tries; `plain` words stand alone, others behind their gRPC code. */
  | { readonly ok: false; readonly message: string; readonly final?: 'plain' | 'InvalidArgument' | 'Unknown' };

/** Opens a session with the dispatcher. */
export interface SessionRequest extends Relayed {
  readonly nodeId: string;
  readonly address: string;
  readonly description: NodeDescription;
  /** The time of the request, which identifies this attempt. */
  readonly asked: Micros;
}

/** Sent to the agent when a session starts, and whenever its node or the managers change. */
export interface SessionMessage {
  readonly sessionId: string;
  readonly node: Node;
  readonly managers: readonly RemoteManager[];
  /** The root certificate that nodes should trust. */
  readonly rootCa: RootCertificate;
  /** Keys of gossip and of encrypted networks. */
  readonly networkKeys: readonly NetworkKey[];
  /** UDP port of VXLAN. */
  readonly dataPathPort: number;
  /** Networks that the node takes part in. Simplified: real tasks carry them. */
  readonly networks: readonly Network[];
  /** True for the first one. */
  readonly first: boolean;
  /** The `asked` of the request that it answers. */
  readonly asked: Micros;
}

export interface HeartbeatRequest extends Relayed {
  readonly nodeId: string;
  readonly sessionId: string;
}
export interface HeartbeatReply {
  readonly sessionId: string;
  /** Time until the next heartbeat is expected. */
  readonly period: Micros;
}

/** A task's new status and the event that caused it. */
export interface StatusUpdate {
  readonly taskId: string;
  readonly status: TaskStatus;
  readonly cause: EventId;
}

export interface StatusRequest extends Relayed {
  readonly nodeId: string;
  readonly sessionId: string;
  readonly updates: readonly StatusUpdate[];
}

/** The dispatcher rejects a request, which ends the session. */
export interface DispatcherError {
  /** Empty if there was none yet. */
  readonly sessionId: string;
  readonly message: string;
}

/** One change to an agent's assignments. */
export type Assignment =
  /** `cause` is the event behind the task's latest change. */
  | { readonly action: 'update'; readonly task: Task; readonly cause: EventId }
  | { readonly action: 'update'; readonly secret: Secret }
  | { readonly action: 'update'; readonly config: Config }
  | { readonly action: 'remove'; readonly taskId: string }
  | { readonly action: 'remove'; readonly secretId: string }
  | { readonly action: 'remove'; readonly configId: string };

/** COMPLETE replaces everything the agent knows; INCREMENTAL changes it. */
export interface Assignments {
  readonly sessionId: string;
  readonly type: 'complete' | 'incremental';
  readonly changes: readonly Assignment[];
}

/** A node asks for an address on a network for a container of its own. `swarmkit: api/resource.proto AttachNetworkRequest` */
export interface AttachNetworkRequest extends Relayed {
  readonly token: string;
  readonly nodeId: string;
  readonly containerId: string;
  /** Name or id of the network. */
  readonly target: string;
  /** The requested addresses. Empty means any. */
  readonly addresses: readonly string[];
}

/** A node releases such an attachment. */
export interface DetachNetworkRequest extends Relayed {
  readonly token: string;
  readonly nodeId: string;
  readonly attachmentId: string;
}

/** `attachmentId`: the task that holds the address. */
export interface ResourceReply {
  readonly token: string;
  readonly result:
    | { readonly ok: true; readonly attachmentId: string }
    | { readonly ok: false; readonly error: ControlError };
}

// ---- logs of tasks. `swarmkit: api/logbroker.proto`

/** Selects the services and tasks whose logs are requested. */
export interface LogSelector {
  readonly serviceIds: readonly string[];
  readonly taskIds: readonly string[];
}

/** Selects which log lines are requested. */
export interface LogOptions {
  readonly follow: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  /** Newest lines of each task; null for all. */
  readonly tail: number | null;
  readonly since: Micros | null;
}

/** A line on its way from the node that wrote it. */
export interface LogMessage {
  readonly nodeId: string;
  readonly serviceId: string;
  readonly taskId: string;
  readonly at: Micros;
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
  readonly details?: readonly string[];
}

/** A manager's daemon subscribes at the leader's log broker, under an id that it chooses. */
export interface SubscribeLogsRequest extends Relayed {
  readonly id: string;
  readonly selector: LogSelector;
  readonly options: LogOptions;
}
export interface CancelLogsRequest extends Relayed {
  readonly id: string;
}

/** The broker tells a node that a subscription to its tasks' logs has started or ended. */
export interface LogSubscription {
  readonly id: string;
  readonly selector: LogSelector;
  readonly options: LogOptions;
  readonly close: boolean;
}

/** A node publishes log lines. `close` means that it has no more. */
export interface PublishLogsRequest extends Relayed {
  readonly id: string;
  readonly nodeId: string;
  readonly messages: readonly LogMessage[];
  readonly close: boolean;
}

/** The lines that the broker forwards to the subscriber. */
export interface LogMessages {
  readonly id: string;
  readonly messages: readonly LogMessage[];
}

/** Ends a subscription. `error` says why lines are missing. */
export interface LogsEnd {
  readonly id: string;
  readonly error: string | null;
}

export interface ControlCall extends Relayed {
  readonly token: string;
  readonly request: ControlRequest;
}
export interface ControlReply {
  readonly token: string;
  readonly result: ControlResult;
}

/** Payload by message kind. */
export interface ManagerMessages {
  'raft.join': RaftJoinRequest;
  'raft.join-reply': RaftJoinReply;
  'ca.request': CertificateRequest;
  'ca.reply': CertificateReply;
  'dispatcher.session': SessionRequest;
  'dispatcher.session-message': SessionMessage;
  'dispatcher.heartbeat': HeartbeatRequest;
  'dispatcher.heartbeat-reply': HeartbeatReply;
  'dispatcher.status': StatusRequest;
  'dispatcher.assignments': Assignments;
  'dispatcher.refusal': DispatcherError;
  'resource.attach': AttachNetworkRequest;
  'resource.detach': DetachNetworkRequest;
  'resource.reply': ResourceReply;
  'logs.subscribe': SubscribeLogsRequest;
  'logs.cancel': CancelLogsRequest;
  'logs.subscription': LogSubscription;
  'logs.publish': PublishLogsRequest;
  'logs.messages': LogMessages;
  'logs.end': LogsEnd;
  'control.request': ControlCall;
  'control.reply': ControlReply;
}
export type ManagerMessageKind = keyof ManagerMessages;
