/**
 * The leader's control API. Reads are answered from the applied store. Each write is validated and made in its own
 * write turn (see `../subsystem.ts`), and answered once its Raft entry is committed.
 * `swarmkit: manager/controlapi/server.go`
 *
 * The manager calls `requestWrite('controlapi', { token, request })` and takes the result by token when the turn is
 * over: at once if nothing was proposed, otherwise on commit.
 */

import type { StoreObjects } from '../../store/objects.ts';
import type { Transaction } from '../../store/store.ts';
import type { LeaderContext, Subsystem } from '../subsystem.ts';
import { clusterInfo, getCluster, updateCluster } from './cluster.ts';
import { LOST_LEADERSHIP } from './control-errors.ts';
import type { ControlRequest, ControlResult, ControlValue, Reference } from './control-request.ts';
import { checkSize } from './limits.ts';
import { find, type ReferredKind } from './lookup.ts';
import { createNetwork, listNetworks, removeNetwork } from './network.ts';
import { listNodes, removeNode, updateNode, withStatus } from './node.ts';
import { createFile, listFiles, readable, removeFile, updateFile } from './secret.ts';
import { createService, listServices, removeService, updateService, withCounts } from './service.ts';
import { listTasks, withNetworks } from './task.ts';
import type { WriteContext } from './write-context.ts';

/** The results of writes that have not been collected yet. Plain data. */
export interface ControlApiState {
  results: Record<string, ControlResult>;
}

/** Data of a write turn. */
export interface ControlWrite {
  readonly token: string;
  readonly request: ControlRequest;
}

type Operation = ControlRequest['op'];
type ReadOperation = Extract<Operation, 'info' | `${string}.${'list' | 'get'}`>;
type Handler<Context, Request = ControlRequest> = (context: Context, request: Request) => ControlResult;
type Handlers<Context, Op extends Operation> = { readonly [O in Op]: Handler<Context, ControlRequest & { op: O }> };

const READS: Handlers<LeaderContext, ReadOperation> = {
  'node.list': (leader, { filters }) => ok(listNodes(leader, filters)),
  'node.get': inspecting('node', (node, leader) => withStatus(node, leader.members())),
  'service.list': ({ store }, { filters }) => ok(listServices(store, filters)),
  'service.get': inspecting('service', (service, { store }) => withCounts(store, service)),
  'task.list': ({ store }, { filters }) => listTasks(store, filters),
  'task.get': inspecting('task', (task, { store }) => withNetworks(store, [task])),
  'network.list': ({ store }, { filters }) => ok(listNetworks(store, filters)),
  'network.get': inspecting('network', (network) => network),
  'secret.list': ({ store }, { filters }) => ok(listFiles(store, 'secret', filters)),
  'secret.get': inspecting('secret', readable),
  'config.list': ({ store }, { filters }) => ok(listFiles(store, 'config', filters)),
  'config.get': inspecting('config', readable),
  'cluster.get': ({ store }) => getCluster(store),
  info: clusterInfo,
};

const WRITES: Handlers<WriteContext, Exclude<Operation, ReadOperation>> = {
  'node.update': changing('node', updateNode),
  'node.remove': changing('node', removeNode),
  'service.create': (context, { spec }) => createService(context, spec),
  'service.update': changing('service', updateService),
  'service.remove': changing('service', removeService),
  'network.create': (context, { spec }) => createNetwork(context, spec),
  'network.remove': changing('network', removeNetwork),
  'secret.create': (context, { spec }) => createFile(context, 'secret', spec),
  'secret.update': changing('secret', updateFile),
  'secret.remove': changing('secret', removeFile),
  'config.create': (context, { spec }) => createFile(context, 'config', spec),
  'config.update': changing('config', updateFile),
  'config.remove': changing('config', removeFile),
  'cluster.update': updateCluster,
};

/** Returns true if the operation is read-only. */
export function isRead(request: ControlRequest): boolean {
  return request.op in READS;
}

export class ControlApi implements Subsystem<ControlApiState> {
  readonly name = 'controlapi';
  readonly state: ControlApiState;
  private readonly context: LeaderContext;

  constructor(context: LeaderContext, state: ControlApiState = { results: {} }) {
    this.context = context;
    this.state = state;
  }

  /** Answers a request that only reads. */
  read(request: ControlRequest): ControlResult {
    if (!isRead(request)) throw new Error(`controlapi: ${request.op} is no read`);
    const handle = READS[request.op as ReadOperation] as Handler<LeaderContext>;
    return handle(this.context, request);
  }

  write(tx: Transaction, data: unknown): void {
    const { token, request } = data as ControlWrite;
    if (isRead(request)) throw new Error(`controlapi: ${request.op} is no write`);
    const handle = WRITES[request.op as keyof typeof WRITES] as Handler<WriteContext>;
    this.state.results[token] = checkSize(request) ?? handle({ tx, leader: this.context }, request);
  }

  /** If the entry was lost with the leadership, it may or may not be committed later, and the user gets an error. */
  written(data: unknown, committed: boolean): void {
    if (committed) return;
    const { token } = data as ControlWrite;
    this.state.results[token] = { ok: false, error: LOST_LEADERSHIP };
  }

  /** Removes and returns the result of the write with this token. */
  takeResult(token: string): ControlResult {
    const result = this.state.results[token];
    if (!result) throw new Error(`controlapi: no result for ${token}`);
    delete this.state.results[token];
    return result;
  }
}

function ok(value: ControlValue): ControlResult {
  return { ok: true, value };
}

/** Makes a read of the one object that the request refers to. */
function inspecting<Kind extends ReferredKind>(
  kind: Kind,
  view: (object: StoreObjects[Kind], leader: LeaderContext) => ControlValue,
): Handler<LeaderContext, { ref: Reference }> {
  return (leader, { ref }) => {
    const found = find(leader.store, kind, ref);
    return found.ok ? ok(view(found.object, leader)) : found;
  };
}

/** Makes a write to the one object that the request refers to. */
function changing<Kind extends ReferredKind, Request extends { ref: Reference }>(
  kind: Kind,
  change: (context: WriteContext, object: StoreObjects[Kind], request: Request) => ControlResult,
): Handler<WriteContext, Request> {
  return (context, request) => {
    const found = find(context.tx, kind, request.ref);
    return found.ok ? change(context, found.object, request) : found;
  };
}
