/** Remembers the user's latest action: an injected fault, or a change of a service or a node. */
import type { EventId, TraceEvent } from '../../../protocol/events.ts';
import type { LastAction } from '../../../protocol/last-action.ts';
import { objectId } from './event-ref.ts';

export class ActionHistory {
  #id: EventId = 0;
  #last: LastAction | null = null;
  readonly #rollouts = new Map<string, LastAction['rollouts'][number]>();

  /** Returns the latest action if it came after this event. It is the same object until it changes. */
  after(id: EventId): LastAction | null {
    return this.#id > id ? this.#last : null;
  }

  note(event: TraceEvent): void {
    // A case that ends with `break` is an action, and is recorded below.
    switch (event.kind) {
      case 'manager.leader.started':
        this.#last &&= { ...this.#last, hasElected: true };
        return;
      case 'service.update-status':
        if (event.data.state !== 'updating' && event.data.state !== 'rollback_started')
          this.#rollouts.delete(objectId(event, 'service') ?? '');
        return;
      case 'service.updated':
      case 'service.rolled-back': {
        const serviceId = objectId(event, 'service') ?? '';
        const { image, newTemplate, forced } = event.data;
        if (newTemplate || forced)
          this.#rollouts.set(serviceId, {
            serviceId,
            ...(typeof image === 'object' && { image: image.to.split('@')[0] }),
          });
        break;
      }
      case 'service.removed':
        this.#rollouts.delete(objectId(event, 'service') ?? '');
        break;
      case 'service.created':
      case 'node.updated':
      case 'swarm.leave':
      case 'input.fault':
      case 'input.firewall':
        break;
      default:
        return;
    }
    this.#id = event.id;
    const serviceId = objectId(event, 'service');
    this.#last = { at: event.at, ...(serviceId && { serviceId }), rollouts: [...this.#rollouts.values()] };
  }
}
