/**
 * A mismatch holds both sides of a refusal: what was given, what would have worked, and where each came from. The part
 * that refuses reports it, and `diagnosis/words/mismatches` words it. It never holds a password or a secret.
 */
import type { ContainerRefusal, Workload } from './connection-view.ts';
import type { EventId, Micros } from './events.ts';

export type Mismatch = LoginMismatch | NameMismatch | AddressMismatch | ProgramMismatch | FileMismatch | ScopeMismatch;

/** `owner` is a service, a container or a host. `place` is its variable, option or secret that has the value. */
export interface ValueSource {
  owner: string;
  place?: string;
}

export interface LoginMismatch {
  of: 'login';
  part: 'password' | 'user' | 'database';
  given: ValueSource;
  wanted: ValueSource;
  difference: /** That side has a secret's path or name for its content. Its program may read `PLACE_FILE`. */
    | { is: 'path'; side: 'given' | 'wanted'; readsFile: boolean }
    /** The server's data is older than its settings. `volume` is on `node`. */
    | { is: 'kept'; volume: string; node: string }
    /** Only that side has these around the value. */
    | { is: 'line-break' | 'quotes'; side: 'given' | 'wanted' }
    | { is: 'missing' | 'other' };
}

/** The logins that a server keeps refusing to one client. */
export interface RefusedLogin {
  readonly mismatch: LoginMismatch;
  /** Null for a host. */
  readonly client: Workload | null;
  readonly server: Workload;
  /** The client's host. */
  readonly machine: string;
  readonly by: 'user' | 'program' | 'check';
  readonly since: Micros;
  /** The time and the event of the latest. */
  readonly at: Micros;
  readonly event: EventId;
}

export interface NameMismatch {
  of: 'name';
  given: string;
  /** The caller's environment variable that has this name. */
  variable?: string;
  /** The name that resolves, and what `given` is to its service. With `network`, only a common network is missing. */
  meant?: { name: string; by: 'container-name' | 'image' | 'task' | 'spelling' | 'network' };
  /** The names of the other services on the caller's networks. */
  known: string[];
}

/** A program calls `localhost`. `meant` is the service on its networks whose image is known to serve that port. */
export interface LoopbackMismatch {
  variable?: string;
  meant?: string;
}

export interface AddressMismatch {
  of: 'address';
  refusal: ContainerRefusal;
}

/** One word with blanks was taken for a program. Only its first part is kept, because the rest may be a password. */
export interface ProgramMismatch {
  of: 'program';
  first: string;
  /** It has operators or variables, so that splitting it is not enough. */
  needsShell: boolean;
}

/** A program asks for a variable or a secret's file. `given` is its service's similar variable, or all its secrets' files. */
export interface SettingMismatch {
  is: 'variable' | 'secret';
  wanted: string;
  given: string[];
}

/** The kinds of values in a YAML file. */
export const VALUE_TYPES = ['string', 'number', 'integer', 'boolean', 'null', 'object', 'array'] as const;
export type ValueType = (typeof VALUE_TYPES)[number];

/** Slips of the pen. Each is a way in which a line is wrong, whatever its key. */
export const SLIPS = [
  'rich-text',
  'conflict',
  'brace',
  'template',
  'curly-quotes',
  'space-in-item',
  'dash-and-colon',
  'no-space',
  'tab',
  'no-break-space',
  'no-space-after-dash',
  'no-colon',
  'equals-sign',
  'open-quote',
] as const;
export type Slip = (typeof SLIPS)[number];

/** The other changes that can repair a line of a file. */
export const EDITS = [
  'indent',
  'quote',
  'unquote',
  'rewrite',
  'value-only',
  'add-dashes',
  'remove-dashes',
  'remove',
] as const;
export type Edit = (typeof EDITS)[number];

/** The line of a stack or Compose file that was refused. */
export interface FileMismatch {
  of: 'file';
  file: string;
  line: number;
  /** The key that is not allowed, or whose value has the wrong type. */
  key?: string;
  types?: { given: ValueType; wanted: ValueType; isItem?: boolean };
  /** `docker compose` accepts what the stack file's schema refuses. */
  suitsCompose?: boolean;
  /** A stack file's key for the same purpose. */
  counterpart?: string;
  /** With this change, a copy of the file got past the error. `form` is the new text, if that is not private. */
  repair?: { is: Slip | Edit; form?: string; spaces?: number };
}

/** A command acts on one host or on the swarm, and on containers or on services. What the user means is elsewhere. */
export type ScopeMismatch = { of: 'scope' } & (
  | /** It acts on this host's objects, and `nodes` have others. Those may be the tasks of `service`. */
  { is: 'other-hosts'; objects: 'containers' | 'volumes' | 'images'; nodes: string[]; service?: string }
  /** `name` is of another kind than the command's objects. `node` has the container, or one of the service's. */
  | { is: 'service' | 'stack'; name: string; node?: string }
  | { is: 'container'; name: string; node: string }
  /** Compose was asked for an object that only services can have. */
  | { is: 'swarm-object' }
  /** The host that is to join is a member. `outsider` is not. */
  | { is: 'member'; role: 'manager' | 'worker'; outsider?: string }
);
