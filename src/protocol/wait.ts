/**
 * What the cluster is waiting for now. Each wait is reported by the component that waits, and is in the snapshot for
 * exactly as long as it lasts. Raft's timers are in `RaftView`, and a watched swarm reports no waits.
 */
import type { Micros } from './events.ts';
import type { Subject } from './finding.ts';
import type { Setting } from './settings.ts';

/** The most tasks that a wait or a decision lists. */
export const LISTED_TASKS = 32;

/** The objects that a wait or a decision is about. */
export interface Concerned {
  subject: Subject;
  /** The ids of its tasks, or of some of them. */
  tasks: readonly string[];
  /** The name of one of these tasks, as in `web.3`, or of a container. Empty if there is none. */
  name: string;
  /** The host of that task or container, or the one that is waited for. */
  node: string | null;
}

type Plain = Record<never, never>;

/** The reasons for waiting, each with its further fields. */
export interface WaitDetails {
  // The restart supervisor holds back a new task until its delay is over, and until its predecessor has stopped.
  'restart-delay': Plain;
  'old-task': Plain;
  // The updater waits for a new task to run, sleeps after each batch, and monitors the tasks at the end.
  'new-task': { isRollback: boolean };
  'update-turn': { isRollback: boolean };
  'update-delay': { isRollback: boolean };
  'update-monitor': { isRollback: boolean };
  /** A job's tasks are not created until others have completed. */
  'job-turn': Plain;
  /** The allocator has no address or port for a task. */
  allocation: Plain;
  'eligible-node': Plain;
  /** The dispatcher marks the node Down at the deadline. */
  heartbeat: Plain;
  /** The node is Down, and has no certificate from the new root. */
  'root-rotation': Plain;
  /** The managers that would remain have no quorum, because these are Unreachable. */
  demotion: { unreachable: readonly string[] };
  'last-manager': Plain;
  /**
   * The link from the subject to the manager `node` works again, and TCP sends the lost data at the deadline. The wait
   * began with the attempt before that.
   */
  'tcp-backoff': Plain;
  'image-pull': Plain;
  'first-check': Plain;
  /** A health check is running. */
  'check-result': Plain;
  /** Health checks fail, and do not count yet. */
  'start-period': Plain;
  /** Too few health checks have failed so far. The deadline assumes that the next ones fail at once. */
  'health-retries': Plain;
  /**
   * `isRemoved`: the swarm has given up the task with its service. `isFinishing`: it is finishing its requests.
   * `hasShellInFront`: the signal went to the shell that has started the server.
   */
  'stop-grace': { signal: string; isRemoved?: true; isFinishing?: true; hasShellInFront?: true };
  // The client waits for a service's tasks, for one of them on a node that is Down, or to verify that they are stable.
  convergence: { command: string };
  'down-node': { command: string };
  verification: { command: string };
}

export type WaitReason = keyof WaitDetails;

/** Tasks of one service that wait for the same reason share a wait, which has the times of the one that began first. */
export type Wait<Reason extends WaitReason = WaitReason> = {
  [One in Reason]: Concerned &
    WaitDetails[One] & {
      reason: One;
      /** How many tasks, slots or containers wait. */
      count: number;
      since: Micros;
      /** When it ends at the latest. Null if it has no deadline. */
      until: Micros | null;
      /** Null if no setting has a say. */
      setting: Setting | null;
    };
}[Reason];

/** Identifies a wait for as long as it lasts. The tasks of a removed service have their node as the subject. */
export function waitKey({ reason, subject, tasks, name, node }: Wait): string {
  const key = `${reason} ${subject.id}`;
  if (reason === 'tcp-backoff') return `${key} ${node}`;
  return subject.kind === 'node' && tasks.length > 0 ? `${key} ${name.split('.')[0]}` : key;
}
