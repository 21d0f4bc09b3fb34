/** Reasons as codes with parameters, which events and snapshots carry. The page words them in its own language. */
import type { NodeView } from './snapshot.ts';

/** Why an orchestrator created, stopped or removed a task. */
export type TaskReason =
  | {
      code:
        | 'replica-missing'
        | 'scaled-down'
        | 'slot-unused'
        | 'service-gone'
        | 'service-removed'
        | 'marked-for-removal'
        | 'node-unavailable'
        | 'node-ineligible'
        | 'constraints-unmet'
        | 'stopped-on-paused-node'
        | 'global-task-missing'
        | 'global-task-outdated'
        | 'global-task-superseded'
        | 'job-incomplete'
        | 'job-rerun'
        | 'job-not-run-on-node'
        | 'failed'
        | 'failed-during-delay'
        | 'delay-over'
        | 'update'
        | 'rollback';
    }
  /** `node` is absent when the orchestrator of global services gives the reason. */
  | { code: 'node-down' | 'node-drained' | 'node-removed'; node?: string }
  /** The task's `Status.Err` or `Status.Message`, in Docker's words. */
  | { code: 'task-error'; error: string }
  | { code: 'task-stopped'; message: string }
  /** `task` is the id of the slot's task with the new spec. */
  | { code: 'successor-running' | 'successor-exists'; task: string }
  | { code: 'history-limit'; limit: number }
  /** `task` is the id of the task that this one replaces, or that replaces this one. */
  | { code: 'replaces' | 'replaced-by'; task: string; because: TaskReason };

/** Why the allocator cannot give a network, service, task or node its addresses yet. `network` is a name. */
export type AllocationFailure =
  | { code: 'subnet-full'; network: string; subnet: string }
  | { code: 'network-pending'; network: string }
  | {
      code:
        | 'network-removed'
        | 'service-pending'
        | 'port-in-use'
        | 'ingress-missing'
        | 'ingress-exists'
        | 'no-free-subnet'
        | 'subnet-overlaps';
    };

/** The scheduler's filters, in the order in which it applies them. */
export type SchedulerFilter =
  'ready' | 'resources' | 'plugins' | 'constraints' | 'platform' | 'host-ports' | 'max-replicas' | 'volumes';

/** Why a scheduler filter rejected a node. */
export type NodeRejection =
  | { code: 'availability'; availability: NodeView['availability'] }
  | { code: 'not-ready'; state: NodeView['state'] }
  | { code: 'memory'; neededBytes: number; freeBytes: number }
  | { code: 'cpus'; neededNanoCpus: number; freeNanoCpus: number }
  /** `actual` is the node's value for the key; it is empty if the node has none. `expression` is the spec's own spelling, which the trace omits. */
  | { code: 'constraint'; key: string; operator: string; value: string; actual: string; expression?: string }
  | { code: 'platform'; needed: string; actual: string | null }
  | { code: 'host-ports'; ports: string[] }
  | { code: 'max-replicas'; count: number; limit: number }
  | { code: 'generic-resources' | 'constraints' | 'plugin' | 'csi' };

/** A task's requirement of a node. */
export type TaskRequirement =
  | { code: 'memory'; bytes: number }
  | { code: 'cpus'; nanoCpus: number }
  | { code: 'generic'; resource: string }
  | { code: 'constraint'; expression: string }
  | { code: 'host-port'; port: string }
  | { code: 'max-replicas'; limit: number }
  | { code: 'spread'; descriptor: string };

/** The term and index of a Raft log's last entry. */
export interface LogPosition {
  term: number;
  index: number;
}

/** Why a manager refused its vote. `member` is a host name. */
export type VoteRefusal =
  | { code: 'already-voted' | 'has-leader'; member: string; term: number }
  | { code: 'log-behind'; candidate: LogPosition; voter: LogPosition }
  | { code: 'stale-term' | 'term-reached'; term: number; current: number };

/** Why an agent closed its session with a manager. */
export type SessionEnd =
  | {
      code:
        | 'no-answer'
        | 'connection-lost'
        | 'heartbeat-unanswered'
        | 'connection-refused'
        | 'manager-changed'
        | 'certificate-changed'
        | 'root-changed';
    }
  /** The dispatcher's error, in SwarmKit's words. */
  | { code: 'refused'; message: string };

/** Why a message between two nodes was lost. */
export type LinkFailure =
  | { code: 'disconnected' | 'powered-off'; node: string }
  | { code: 'link-cut' | 'link-congested' | 'backoff'; from: string; to: string }
  | { code: 'port-closed'; node: string; port: number; protocol: 'tcp' | 'udp' }
  | { code: 'firewall'; node: string; traffic: 'esp' | 'icmp' | 'replies' }
  | { code: 'packet-loss' | 'dropped-by-hand' };
