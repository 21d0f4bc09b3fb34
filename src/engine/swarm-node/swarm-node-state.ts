/** A host's swarm state: the identity on its disk, and what its daemon holds in memory. */
import type { AgentState } from '../agent/agent.ts';
import type { ManagerState } from '../manager/manager-state.ts';
import type { RemoteManager } from '../manager/messages.ts';
import type { Availability, NodeRole, RootCertificate } from '../store/objects.ts';
import type { OwnCertificate } from './node-certificate.ts';

/** The identity that a node stores on its disk. */
export interface Identity {
  readonly nodeId: string;
  readonly role: NodeRole;
  /** `ip:port` */
  readonly advertise: string;
  /** Empty until the node has joined the raft group. */
  readonly raftId: string;
  readonly managers: readonly RemoteManager[];
  /** The root certificate that the node trusts. */
  readonly rootCa: RootCertificate;
  readonly certificate: OwnCertificate;
  /** The key that locks the disk, or empty if it is not locked. Only managers' disks are ever locked. */
  readonly unlockKey: string;
}

export interface SwarmNodeState {
  identity: Identity | null;
  localState: 'inactive' | 'pending' | 'active' | 'error' | 'locked';
  error: string;
  /** Empty unless the manager of a promoted node cannot start. Simplified: only `docker info` shows it, and the agent works on. */
  promotionError: string;
  manager: ManagerState | null;
  agent: AgentState | null;
  /** An API call that waits for init or join to end. */
  pending: { kind: 'init' | 'join' | 'unlock'; token: string } | null;
  /** A join whose certificate has not come yet. */
  joining: {
    addresses: readonly string[];
    token: string;
    availability: Availability;
    advertise: string;
    /** How often the request was rejected. */
    refusals: number;
    /** The latest certificate request. Only its reply counts. */
    request?: string;
  } | null;
  renewing: boolean;
  /** The role that the managers last reported for this node. */
  reportedRole: NodeRole | null;
  /** Renewals that have failed in a row. */
  renewalFailures: number;
  /** The state of the manager's control API. */
  control: 'absent' | 'starting' | 'ready';
  /** Numbers the Raft join requests, so that the timeout of an earlier one is ignored. */
  attempt: number;
  /** Like `attempt`, for certificate requests. */
  certificateAttempt: number;
  /** The attempt whose failure the renewal is currently backing off from. */
  failedRenewal: number;
  /** Distinguishes the Raft join requests of one incarnation of the node from those of another. */
  joinIncarnation: string;
}

/** Returns the state of a host that is in no swarm. */
export function initialSwarmNode(): SwarmNodeState {
  return {
    identity: null,
    localState: 'inactive',
    error: '',
    promotionError: '',
    manager: null,
    agent: null,
    pending: null,
    joining: null,
    renewing: false,
    reportedRole: null,
    renewalFailures: 0,
    control: 'absent',
    attempt: 0,
    certificateAttempt: 0,
    failedRenewal: -1,
    joinIncarnation: '',
  };
}
