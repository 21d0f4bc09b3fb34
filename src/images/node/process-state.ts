import type { Micros } from '../../protocol/events.ts';
import type { GuestEvent, HostCalls, Message } from './bridge.ts';
import type { Plan } from './command-line.ts';
import type { Memory } from './machine/machine-pool.ts';

/** A call that others can notice. It is made when the computation before it has had its time. */
export type Effect = {
  [Name in 'respond' | 'hangUp' | 'connect' | 'send' | 'close' | 'lookUp' | 'exit']: [
    Name,
    ...Parameters<HostCalls[Name]>,
  ];
}['respond' | 'hangUp' | 'connect' | 'send' | 'close' | 'lookUp' | 'exit'];

/** One run of `node`. */
export interface Run {
  /** Begins its timers and tokens, so that a later run of the same process ignores them. */
  readonly prefix: string;
  /** Null once it hangs or has exited. */
  memory: Memory | null;
  /** The signals that it handles, and `stdin`. */
  listens: string[];
  /** The notes that have been logged. */
  notes: string[];
  /** When its computations so far are paid for. */
  busyUntil: Micros;
  /** Set while it is busy: the events that wait for it, and its own effects. */
  waiting: { events: GuestEvent[]; effects: Effect[] } | null;
  ports: number[];
  /** The connections of its clients. True if one stays open after the answer. */
  served: Record<number, boolean>;
  /** Its own connections, by the guest's ID. `queue` is null unless an answer is due. */
  opened: Record<number, { connection: number; isHeld: boolean; queue: Message[] | null }>;
  /** The bytes in those queues. */
  unsent: number;
  /** By stream, when the output so far will have drained. */
  drainsAt: { stdout: Micros; stderr: Micros };
  /** The bytes by which its files have grown. */
  stored: number;
  hasNotedPermissions?: true;
}

export const newRun = (prefix: string, memory: Memory): Run => ({
  prefix,
  memory,
  ...{ listens: [], notes: [], busyUntil: 0, waiting: null, ports: [], served: {}, opened: {} },
  ...{ drainsAt: { stdout: 0, stderr: 0 }, stored: 0, unsent: 0 },
});

export interface NodeState extends Plan {
  run: Run | null;
  /** Input that has come before the program listens for it. */
  input: (string | null)[];
}
