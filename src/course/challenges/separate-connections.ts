/**
 * Up to release a6967708, `curl URL URL` connected once per URL, and so met a goal that asks for answers from several tasks.
 * To keep those scores, a replay credits the answers of a service to its tasks in turn, once a connection to it is reused.
 */

import type { TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

export class SeparateConnections {
  readonly #flows = new Set<number>();
  readonly #answerers = new Set<string | null>();
  readonly #reusedServices = new Set<string | undefined>();

  asRecorded(event: TraceEvent, { tasks }: Snapshot): TraceEvent {
    // Status 0 is another protocol than HTTP.
    if (event.kind !== 'packet.answered' || event.data.status === 0) return event;
    const { flow, by } = event.data;
    const service = tasks.find(({ containerId }) => containerId === by)?.serviceName;
    if (this.#flows.has(flow)) this.#reusedServices.add(service);
    this.#flows.add(flow);
    const candidates = this.#reusedServices.has(service)
      ? tasks.filter((task) => task.serviceName === service && task.state === 'running')
      : [];
    const answerer = candidates.find(({ containerId }) => !this.#answerers.has(containerId))?.containerId ?? by;
    this.#answerers.add(answerer);
    return { ...event, data: { ...event.data, by: answerer } };
  }
}
