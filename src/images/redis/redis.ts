/** The Redis server. */

import type { Program } from '../../engine/runtime/program.ts';
import type { FlowFailureReason, FlowTarget } from '../../engine/runtime/sockets.ts';
import { listenAt } from '../servers/bind-address.ts';
import { noteOptions } from '../servers/data-file.ts';
import { imageVersion } from '../servers/http-server.ts';
import { keyCounts } from '../servers/stored-data.ts';
import type { RedisState } from './clients.ts';
import { receiveBytes, receiveText, serveBlocked } from './connections.ts';
import { dropExpired } from './keyspace.ts';
import { load, persist, saveAtShutdown, saveIfDue } from './persistence.ts';
import { noteEmpty } from './queue-meter.ts';
import { ignoredIn, isInGroup, keepAliveIn, NEWEST, settingsOf } from './settings.ts';

const stopped = (): RedisState => ({
  settings: {},
  values: {},
  expires: {},
  changes: 0,
  savedAt: 0,
  dataFile: '',
  blocked: [],
  clients: new Map(),
});

export const redis: Program<RedisState> = {
  name: 'redis',
  start(context, argv) {
    const version = imageVersion(context, NEWEST);
    const settings = settingsOf(context, argv);
    if (typeof settings === 'string' || argv[1] === '--version' || argv[1] === '-v') {
      context.log('stdout', typeof settings === 'string' ? settings : `Redis server v=${version} bits=64`);
      context.exit(typeof settings === 'string' ? 1 : 0);
      return stopped();
    }
    const saved = load(context, settings);
    if (typeof saved === 'string') {
      context.log('stdout', saved);
      context.exit(1);
      return stopped();
    }
    if (isInGroup(settings))
      context.log(
        'stdout',
        'swarmscope: replication, Sentinel and clusters are not simulated. This server keeps its own keys.',
      );
    noteOptions(context, ignoredIn(settings));
    context.log('stdout', `1:M # Redis version=${version}, bits=64, just started`);
    context.log('stdout', '1:M * Ready to accept connections tcp');
    listenAt(context, Number(settings.port), settings.bind, keepAliveIn(settings));
    return { ...saved, blocked: [], clients: new Map() };
  },
  request(context, state, incoming) {
    const { bytes } = incoming.request;
    dropExpired(context, state);
    if (bytes === undefined) receiveText(context, state, incoming);
    else receiveBytes(context, state, incoming.connection, bytes);
    // The queue meter, which measures the workers' backlog, has to learn that all lists are empty again.
    if (state.filling && !Object.values(state.values).some((value) => Array.isArray(value) && value.length > 0))
      noteEmpty(state, context.now);
    persist(context, state);
  },
  holds({ values, lists, backlog }) {
    const { key: keys, item: count } = keyCounts(Object.values(values));
    if (count > 0 || lists === 'popped')
      return { unit: lists === 'read' ? 'item' : 'queued', count, ...(backlog && { backlog }) };
    return keys > 0 ? { unit: 'key', count: keys } : undefined;
  },
  records: ({ values, lists, dataFile }) => ({
    counts: keyCounts(Object.values(values)),
    path: dataFile,
    isQueue: lists !== 'read',
  }),
  hungUp(_context, state, connection) {
    state.blocked = state.blocked.filter((one) => one.connection !== connection);
    state.clients.delete(connection);
  },
  timer(context, state) {
    dropExpired(context, state);
    serveBlocked(context, state);
    persist(context, state);
    saveIfDue(context, state);
  },
  signal(context, state, signal) {
    if (signal !== 'TERM' && signal !== 'INT') return false;
    context.log('stdout', '1:M # User requested shutdown...');
    saveAtShutdown(context, state);
    context.log('stdout', '1:M # Redis is now ready to exit, bye bye...');
    context.exit(0);
    return true;
  },
};

/** Returns the Python client's error for an unreachable redis. Source: `redis-py: redis/connection.py`. */
export function redisProblem({ host, port }: FlowTarget, reason: FlowFailureReason): string {
  if (reason === 'name not found') return `Error -2 connecting to ${host}:${port}. Name or service not known.`;
  if (reason === 'connection refused') return `Error 111 connecting to ${host}:${port}. Connection refused.`;
  return `Error 110 connecting to ${host}:${port}. Connection timed out.`;
}
