/** What a host knows of its part in a swarm: on its disk, and while its daemon runs. */
import type { AgentState } from '../agent/agent.ts';
import type { ManagerState } from '../manager/manager-state.ts';
import type { RemoteManager } from '../manager/messages.ts';
import type { Availability, NodeRole, RootCertificate } from '../store/objects.ts';
import type { OwnCertificate } from './node-certificate.ts';

/** What a node keeps on its disk. */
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
  /** What the disk is locked with; empty: it is not. Only managers' disks are. */
  readonly unlockKey: string;
}

export interface SwarmNodeState {
  identity: Identity | null;
  localState: 'inactive' | 'pending' | 'active' | 'error' | 'locked';
  error: string;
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
    /** How often it was refused. */
    refusals: number;
  } | null;
  renewing: boolean;
  /** The role that the managers last said it has. */
  reportedRole: NodeRole | null;
  /** Renewals that have failed in a row. */
  renewalFailures: number;
  /** The manager's control API: not there, being set up, answering. */
  control: 'absent' | 'starting' | 'ready';
  attempt: number;
  /** As `attempt`, of requests for a certificate. */
  certificateAttempt: number;
  /** The attempt after which a renewal that has failed waits before it is tried again. */
  failedRenewal: number;
  /** Tells the requests to join the raft group of one life of the node from those of another. */
  joinIncarnation: string;
}

/** In no swarm. */
export function initialSwarmNode(): SwarmNodeState {
  return {
    identity: null,
    localState: 'inactive',
    error: '',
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
