/**
 * The leader's log broker. It takes subscriptions to service and task logs, notifies the nodes that run the tasks, and
 * forwards the lines that they publish. `swarmkit: manager/logbroker/broker.go, subscription.go`
 * `close` in a message ends a subscription's stream. `closesAt`, `awaitClose` and the `close` timer are about the TCP
 * connection to a silent node. `context.answer` sends a message, while `answers` tests if a machine is reachable.
 *
 * Simplified: a node counts as connected while it has a dispatcher session or its connection has yet to time out. In
 * SwarmKit the two streams break independently.
 */
import type { Micros } from '../../../protocol/events.ts';
import { seconds } from '../../kernel/time.ts';
import type { Node, Task } from '../../store/objects.ts';
import { TaskState } from '../../store/objects.ts';
import type { StoreEvent } from '../../store/store.ts';
import type { ManagerContext } from '../manager-context.ts';
import type {
  CancelLogsRequest,
  LogSubscription,
  ManagerMessageKind,
  PublishLogsRequest,
  Relayed,
  SubscribeLogsRequest,
} from '../messages.ts';
import type { Subsystem } from '../subsystem.ts';

/** The kernel closes a connection this long after the first write that is not acknowledged. Measured on Docker 28.5. */
const CONNECTION_TIMEOUT: Micros = seconds(20);
const DISCONNECTED = 'disconnected unexpectedly';

interface Subscription {
  readonly request: SubscribeLogsRequest;
  /** The nodes that run its tasks, and whether each has published all its lines. */
  nodes: Record<string, 'waiting' | 'done'>;
  /** Tasks that have no node yet. */
  pending: string[];
  errors: string[];
}

interface LogBrokerState {
  /** By the id that the subscriber chose. */
  subscriptions: Record<string, Subscription>;
  /** By node id, when the connection to a silent node times out. Until then, subscriptions wait for that node. */
  closesAt: Record<string, Micros>;
}

export class LogBroker implements Subsystem<LogBrokerState> {
  readonly name = 'logbroker';
  readonly state: LogBrokerState;
  private readonly context: ManagerContext;

  constructor(context: ManagerContext, state?: LogBrokerState) {
    this.context = context;
    this.state = state ?? { subscriptions: {}, closesAt: {} };
  }

  /** The broker never writes to the store. */
  write(): void {}

  /** `broker.go Stop`: subscribers are notified at once. */
  stop(): void {
    const error = 'rpc error: code = Canceled desc = context canceled';
    for (const subscription of Object.values(this.state.subscriptions))
      this.context.answer(requester(subscription), 'logs.end', { id: subscription.request.id, error });
  }

  receive(kind: ManagerMessageKind, payload: unknown): void {
    if (kind === 'logs.subscribe') this.subscribe(payload as SubscribeLogsRequest);
    else if (kind === 'logs.publish') this.publish(payload as PublishLogsRequest);
    else if (kind === 'logs.cancel') this.remove((payload as CancelLogsRequest).id);
  }

  onCommit(events: readonly StoreEvent[]): void {
    for (const { kind, object, old } of events) if (kind === 'node' && old) this.trackConnection(object, old);
    for (const id in this.state.subscriptions) {
      const subscription = this.state.subscriptions[id]!;
      for (const event of events) {
        if (event.kind === 'node') this.nodeChanged(subscription, event.object, event.old);
        else if (event.kind === 'task' && event.action !== 'remove' && subscription.request.options.follow)
          this.taskChanged(subscription, event.object);
      }
    }
  }

  /** `tell` sends a subscription to a node again. `close` (see `awaitClose`) checks whether a silent node is back. */
  timer(kind: string, data: unknown): void {
    const { id, nodeId } = data as { id: string; nodeId: string };
    const subscription = this.state.subscriptions[id];
    if (kind === 'tell') return subscription && this.notifyNode(subscription, nodeId);
    if (this.context.agentOf(nodeId) && this.answers(nodeId)) delete this.state.closesAt[nodeId];
    else if (subscription?.nodes[nodeId] === 'waiting') this.awaitClose(subscription, nodeId, DISCONNECTED);
  }

  // ---- subscriptions

  private subscribe(request: SubscribeLogsRequest): void {
    const subscription: Subscription = { request, nodes: {}, pending: [], errors: [] };
    this.state.subscriptions[request.id] = subscription;
    for (const task of this.wanted(request)) {
      if (task.nodeId === '') subscription.pending.push(task.id);
      else subscription.nodes[task.nodeId] = 'waiting';
    }
    for (const nodeId in subscription.nodes) this.notifyNode(subscription, nodeId);
    this.maybeEnd(subscription);
  }

  /** Returns the tasks that a request selects. Without `follow`, a service's unstarted tasks are skipped. */
  private wanted({ selector, options }: SubscribeLogsRequest): Task[] {
    const { store } = this.context;
    const tasks = selector.taskIds.flatMap((id) => store.get('task', id) ?? []);
    for (const id of selector.serviceIds)
      for (const task of store.tasksOfService(id))
        if (options.follow || task.status.state >= TaskState.running) tasks.push(task);
    return tasks;
  }

  private notifyNode(subscription: Subscription, nodeId: string, endsStream = false): void {
    const { id, selector, options } = subscription.request;
    const agent = this.context.agentOf(nodeId);
    const message: LogSubscription = { id, selector, options, close: endsStream };
    if (agent) this.context.answer(agent, 'logs.subscription', message, { note: endsStream ? 'close' : undefined });
    if (endsStream || (agent && this.answers(nodeId))) return;
    if (agent) this.state.closesAt[nodeId] ??= this.context.now + CONNECTION_TIMEOUT;
    this.awaitClose(subscription, nodeId, 'is not available');
  }

  /** Gives up on a silent node if its connection is closed, and otherwise looks again when it will be. */
  private awaitClose(subscription: Subscription, nodeId: string, reason: string): void {
    const left = (this.state.closesAt[nodeId] ?? 0) - this.context.now;
    if (left > 0) this.context.schedule(this.name, left, 'close', { id: subscription.request.id, nodeId });
    else this.done(subscription, nodeId, `node ${nodeId} ${reason}`);
  }

  /** Returns true if the node's machine responds on the network. */
  private answers(nodeId: string): boolean {
    const hostname = this.context.store.get('node', nodeId)?.description?.hostname;
    return hostname !== undefined && this.context.answersArp(hostname);
  }

  private publish({ id, nodeId, messages, close: isLastBatch }: PublishLogsRequest): void {
    const subscription = this.state.subscriptions[id];
    if (!subscription) return;
    if (messages.length > 0) this.context.answer(requester(subscription), 'logs.messages', { id, messages });
    if (isLastBatch) this.done(subscription, nodeId, null);
  }

  private done(subscription: Subscription, nodeId: string, error: string | null): void {
    if (error !== null) subscription.errors.push(error);
    subscription.nodes[nodeId] = 'done';
    this.maybeEnd(subscription);
  }

  /** A subscription with `follow` never ends by itself. */
  private maybeEnd(subscription: Subscription): void {
    const { id, options } = subscription.request;
    if (options.follow || this.state.subscriptions[id] !== subscription) return;
    if (Object.values(subscription.nodes).includes('waiting')) return;
    this.remove(id);
    const { errors, pending } = subscription;
    const reasons = [...errors, ...pending.map((task) => `task ${task} has not been scheduled`)];
    const error =
      reasons.length === 0
        ? null
        : `rpc error: code = Unknown desc = warning: incomplete log stream. some logs could not be retrieved for the following reasons: ${reasons.join(', ')}`;
    this.context.answer(requester(subscription), 'logs.end', { id, error });
  }

  private remove(id: string): void {
    const subscription = this.state.subscriptions[id];
    delete this.state.subscriptions[id];
    if (!subscription) return;
    for (const nodeId in subscription.nodes) this.notifyNode(subscription, nodeId, true);
  }

  // ---- store changes

  /**
   * Updates `closesAt` when a node registers or goes down. The dispatcher writes to a node when it ends its session,
   * which starts the connection timeout unless a subscription has started it already.
   */
  private trackConnection(node: Node, old: Node): void {
    if (hasRegistered(node, old)) delete this.state.closesAt[node.id];
    else if (old.status.state === 'ready' && node.status.state === 'down' && !this.answers(node.id))
      this.state.closesAt[node.id] ??= this.context.now + CONNECTION_TIMEOUT;
  }

  /**
   * A removed node publishes nothing more. Nor does one with a new session, because its stream ended with the old one;
   * but subscriptions with `follow` are sent to it again. `broker.go ListenSubscriptions`
   */
  private nodeChanged(subscription: Subscription, node: Node, old: Node | undefined): void {
    const state = subscription.nodes[node.id];
    if (state === undefined || !old) return;
    const isNewSession = hasRegistered(node, old);
    const isGone = node.status.state === 'down' && old.status.state !== 'down';
    const { id, options } = subscription.request;
    // This waits until the dispatcher has sent the node its session.
    if (isNewSession && options.follow) this.context.schedule(this.name, 0, 'tell', { id, nodeId: node.id });
    else if (state === 'waiting' && (isNewSession || isGone)) this.awaitClose(subscription, node.id, DISCONNECTED);
  }

  private taskChanged(subscription: Subscription, task: Task): void {
    const { serviceIds, taskIds } = subscription.request.selector;
    if (!serviceIds.includes(task.serviceId) && !taskIds.includes(task.id)) return;
    if (task.nodeId === '' || subscription.nodes[task.nodeId] !== undefined) return;
    subscription.nodes[task.nodeId] = 'waiting';
    this.notifyNode(subscription, task.nodeId);
  }
}

/** Every registration brings a new description object, even if the node was never marked down. */
function hasRegistered(node: Node, old: Node): boolean {
  return node.description !== old.description;
}

function requester({ request }: Subscription): Relayed {
  return { origin: request.origin };
}
