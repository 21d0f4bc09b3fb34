/** What Redis remembers of a connection, and how it writes to one. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { type Bytes, bytesOf } from '../../lib/bytes.ts';
import type { Call } from './keyspace.ts';
import type { Lists } from './lists.ts';
import type { Persistent } from './persistence.ts';
import type { Protocol } from './resp.ts';

export interface Client {
  isLoggedIn?: boolean;
  /** Its password was refused, which explains the errors that follow. */
  isRefused?: boolean;
  name?: string;
  /** Set on a stream. `output` collects the replies while its commands run. */
  stream?: { protocol: 2 | 3; unread: Bytes; output: string | null };
  /** The commands since `MULTI`. One that is refused spoils them all. */
  queued?: (readonly string[])[];
  isSpoiled?: boolean;
  /** The keys of `WATCH`, with their values as text. That is null once the key has been written. */
  watched?: [key: string, text: string | null][];
  /** Each begins with `=` for a channel, or `*` for a pattern. */
  subscriptions?: string[];
}

export interface RedisState extends Lists, Persistent {
  /** The connections that have something to remember. */
  clients: Map<number, Client>;
}

export function clientOf({ state, connection }: Pick<Call<RedisState>, 'state' | 'connection'>): Client {
  return state.clients.get(connection) ?? state.clients.set(connection, {}).get(connection)!;
}

export const protocolOf = (client: Client | undefined): Protocol => client?.stream?.protocol ?? 'text';

const SHOWN_CHARACTERS = 1000;

export function writeReplies({ sockets }: ProgramContext, connection: number, replies: string): void {
  sockets.write(connection, bytesOf(replies), replies.slice(0, SHOWN_CHARACTERS));
}
