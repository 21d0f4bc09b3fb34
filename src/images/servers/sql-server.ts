/** The state of a SQL server, and how it runs a script. */
import { SIMULATION_EPOCH_MS, seconds } from '../../engine/kernel/time.ts';
import type { ProgramContext, RecordCounts } from '../../engine/runtime/program.ts';
import type { SqlAnswer } from '../../lib/clients/psql.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Connection, Script, ServerData } from '../sql/data.ts';
import type { Session } from '../sql/session.ts';
import type { Flavour } from '../sql/settings.ts';
import { sqlEngine } from '../sql/sql.on-demand.ts';
import type { Wire } from '../sql/wire/backend.ts';
import { type DatabaseImage, isMariaDb } from './database-images.ts';
import { writeServerData } from './sql-files.ts';

export interface SqlServer {
  port: number;
  startedAt: Micros;
  /** The server's flags, by name with underscores. */
  settings: Record<string, string>;
  file: string;
  data: ServerData;
  /** The init files that have not run yet. Null once the data directory is initialized. */
  initFiles: string[] | null;
  /** The records that the init files have created, if the data directory was initialized in this container. */
  seeded?: RecordCounts;
  /** Those that count against `max_connections`. One that has nothing to do is closed at `idleUntil`. */
  connections: Map<number, Connection & { idleUntil?: Micros }>;
  /** The connections that carry the real protocol, with their clients' addresses. */
  streams: Map<number, { readonly wire: Wire; readonly address: string }>;
  /** The requests that have not been answered, oldest first. One that has its `answer` waits until the server is free. */
  pending: { id: number; isHeld: boolean; script: Script; answer?: SqlAnswer; wakesAt?: Micros }[];
  /** A heavy query keeps all others waiting until then. */
  busyUntil: Micros;
  /** When it next looks for idle connections. */
  sweepsAt?: Micros;
}

/** A server while it handles an event. */
export interface Serving {
  readonly context: ProgramContext;
  readonly kind: DatabaseImage;
  readonly server: SqlServer;
}

/** The engine's time 0, as SQL counts. */
export const EPOCH: Micros = SIMULATION_EPOCH_MS * 1000;

export function flavourOf(
  context: ProgramContext,
  kind: DatabaseImage,
  { settings, port }: Pick<SqlServer, 'settings' | 'port'>,
): Flavour {
  return {
    dialect: kind.name,
    isMariaDb: kind.name === 'mysql' && isMariaDb(context),
    settings: { version: kind.version(context), hostname: context.hostname, ...settings, port: String(port) },
  };
}

/** Runs a script as far as it can. It has no answer while it sleeps, or waits for a lock. */
export function execute(
  { context, kind, server }: Serving,
  connection: Connection,
  script: Script,
): { answer: SqlAnswer | null } & Pick<Session, 'steps' | 'signals'> {
  const { data, file, initFiles, connections } = server;
  if (script.text === '') {
    const notes = script.notes.length > 0 && { notes: script.notes };
    return { answer: { ok: true, tag: '', columns: [], rows: [], ...notes }, steps: 0, signals: [] };
  }
  const session: Session = {
    ...flavourOf(context, kind, server),
    flags: server.settings,
    server: context.containerId,
    data,
    connection,
    connections,
    script,
    now: EPOCH + context.now,
    uptime: Math.floor((context.now - server.startedAt) / seconds(1)),
    random: () => context.random('sql').float(),
    isInit: initFiles !== null,
    isLenient: context.earlier.includes('standInCode'),
    skipsGaps: context.earlier.includes('lenientDefaults'),
    hasLooseRules: context.earlier.includes('lenientConnections'),
    calls: [],
    signals: [],
    steps: 0,
    sleep: 0,
  };
  const answer = sqlEngine().runSql(session);
  if (session.hasWritten) writeServerData(context, file, data);
  return { answer, steps: session.steps, signals: session.signals };
}
