/**
 * The leader's resource API, through which a node attaches a standalone container to a network and detaches it.
 * An attachment is a task without a service that is assigned to the node from the start: the allocator gives it an
 * address, and the scheduler only checks the node. Source: `swarmkit: manager/resourceapi/allocator.go`.
 */
import type { Network, Task, TaskSpec } from '../../store/objects.ts';
import type { StoreReader, Transaction } from '../../store/store.ts';
import { type ControlFailure, LOST_LEADERSHIP, refuse } from '../controlapi/control-errors.ts';
import { DEFAULT_RESTART, emptyContainerSpec, NO_PLACEMENT, NO_RESOURCES } from '../controlapi/defaults.ts';
import type { ManagerContext } from '../manager-context.ts';
import type { AttachNetworkRequest, DetachNetworkRequest, ManagerMessageKind, ResourceReply } from '../messages.ts';
import { bareTask } from '../orchestrator/task.ts';
import type { Subsystem } from '../subsystem.ts';

type Request =
  | { readonly kind: 'resource.attach'; readonly request: AttachNetworkRequest }
  | { readonly kind: 'resource.detach'; readonly request: DetachNetworkRequest };

/** The replies of turns in progress, by token. */
interface ResourceApiState {
  answers: Record<string, ResourceReply['result']>;
}

export class ResourceApi implements Subsystem<ResourceApiState> {
  readonly name = 'resourceapi';
  readonly state: ResourceApiState;
  private readonly context: ManagerContext;

  constructor(context: ManagerContext, state?: ResourceApiState) {
    this.context = context;
    this.state = state ?? { answers: {} };
  }

  receive(kind: ManagerMessageKind, request: unknown): void {
    this.context.requestWrite(this.name, { kind, request });
  }

  write(transaction: Transaction, data: unknown): void {
    const asked = data as Request;
    this.state.answers[asked.request.token] =
      asked.kind === 'resource.attach'
        ? this.attach(transaction, asked.request)
        : this.detach(transaction, asked.request);
  }

  written(data: unknown, ok: boolean): void {
    const { request } = data as Request;
    const { token } = request;
    const result = this.state.answers[token];
    delete this.state.answers[token];
    this.context.answer(request, 'resource.reply', { token, result: ok && result ? result : LOST }, { ok });
  }

  private attach(transaction: Transaction, request: AttachNetworkRequest): ResourceReply['result'] {
    const { target } = request;
    const network = transaction.get('network', target) ?? transaction.byName('network', target);
    if (!network) return refuse('NotFound', `network ${target} not found`);
    if (!network.spec.attachable) return refuse('PermissionDenied', `network ${target} not manually attachable`);
    const task = this.attachment(network, request);
    transaction.create(task);
    this.context.begin('attachment.created', [`task:${task.id}`, `network:${network.id}`, `node:${task.nodeId}`], {
      network: network.spec.annotations.name,
      container: request.containerId,
      hostname: hostnameOf(transaction, task.nodeId),
    });
    return { ok: true, attachmentId: task.id };
  }

  private attachment(network: Network, { nodeId, containerId, addresses }: AttachNetworkRequest): Task {
    const spec: TaskSpec = {
      container: emptyContainerSpec(''),
      limits: NO_RESOURCES,
      pidsLimit: 0,
      reservations: NO_RESOURCES,
      restart: DEFAULT_RESTART,
      placement: NO_PLACEMENT,
      networks: [{ target: network.id, aliases: [], driverOptions: {}, addresses }],
      forceUpdate: 0,
      logDriver: null,
      present: [],
      attachment: { containerId },
    };
    return { ...bareTask(this.context.newId(), spec, this.context.wallClock), nodeId };
  }

  private detach(transaction: Transaction, request: DetachNetworkRequest): ResourceReply['result'] {
    const { attachmentId, nodeId } = request;
    const task = transaction.get('task', attachmentId);
    if (!task) return refuse('NotFound', `attachment ${attachmentId} not found`);
    if (task.nodeId !== nodeId)
      return refuse('PermissionDenied', `attachment ${attachmentId} doesn't belong to this node`);
    transaction.remove('task', attachmentId);
    this.context.begin('attachment.removed', [`task:${attachmentId}`, `node:${nodeId}`], {
      container: task.spec.attachment?.containerId ?? '',
      hostname: hostnameOf(transaction, nodeId),
    });
    return { ok: true, attachmentId };
  }
}

const LOST: ControlFailure = { ok: false, error: LOST_LEADERSHIP };

function hostnameOf(reader: StoreReader, nodeId: string): string {
  return reader.get('node', nodeId)?.description?.hostname ?? '';
}
