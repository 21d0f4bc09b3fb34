import type { Bytes } from '../../lib/bytes.ts';
import type { CodeLine, OpenRequestLines } from '../../protocol/code-lines.ts';
import type { Micros } from '../../protocol/events.ts';
import type { GuestEvent, HostCalls, Message } from './bridge.ts';
import type { Plan } from './command-line.ts';
import type { Memory } from './machine/machine-pool.ts';

type Noticed =
  | 'respond'
  | 'writeBack'
  | 'reportLines'
  | 'reportCaller'
  | 'hangUp'
  | 'connect'
  | 'send'
  | 'writeOut'
  | 'awaitDrain'
  | 'end'
  | 'keepAlive'
  | 'close'
  | 'lookUp'
  | 'exit';

/** A call that others can notice. It is made when the computation before it has had its time. */
export type Effect = { [Name in Noticed]: [Name, ...Parameters<HostCalls[Name]>] }[Noticed];

/** A connection that a run has opened. */
export interface Opened {
  readonly connection: number;
  readonly isHeld: boolean;
  /** The messages that wait for their turn. Null unless an answer is due. */
  queue: Message[] | null;
  /** Set on a stream: the bytes that wait for their turn, and whether a FIN follows them. */
  readonly stream?: { unsent: Bytes; isEnding: boolean; isOpen: boolean; awaitsDrain?: boolean };
}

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
  /** How long its past events have computed. */
  cpuTime: Micros;
  /** Set while it is busy: the events that wait for it, and its own effects. */
  waiting: { events: GuestEvent[]; effects: Effect[] } | null;
  ports: number[];
  /** By port, the user's line that has opened it. */
  listeners: Record<number, CodeLine>;
  /** The ports at which it has ever read bytes, and not HTTP messages. */
  socketPorts: number[];
  /** The connections of its clients. True if one stays open after the answer. */
  served: Record<number, boolean>;
  /** Those of them that are no streams, by the protocol in which their client expects a socket's bytes. */
  awaited: Record<number, Message['protocol']>;
  /** Where the user's code is with each request that it has not answered, by connection. */
  lines: Record<number, OpenRequestLines>;
  /** Identify the user's files that it has loaded. */
  digests: number[];
  /** Its own connections, by the guest's ID. */
  opened: Record<number, Opened>;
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
  ...{
    listens: [],
    notes: [],
    busyUntil: 0,
    cpuTime: 0,
    waiting: null,
    ports: [],
    listeners: {},
    socketPorts: [],
    served: {},
    awaited: {},
    lines: {},
    digests: [],
    opened: {},
  },
  ...{ drainsAt: { stdout: 0, stderr: 0 }, stored: 0, unsent: 0 },
});

export interface NodeState extends Plan {
  run: Run | null;
  /** As in the step that runs. */
  isShielded?: true | undefined;
  /** Input that has come before the program listens for it. */
  input: (string | null)[];
}
