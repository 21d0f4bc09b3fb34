/**
 * The agent's client of the resource API, which attaches standalone containers to networks and detaches them. Calls
 * wait for a session, and a call sent on a session that broke is repeated on the next one. `swarmkit:
 * agent/resource.go, agent.go withSession`
 *
 * Invariant: every call is answered at most once, by its token.
 */
import type { EventId } from '../../protocol/events.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { ResourceReply } from '../manager/messages.ts';

/** A call without the fields that the agent adds. */
export type ResourceCall =
  | {
      readonly kind: 'resource.attach';
      readonly containerId: string;
      readonly target: string;
      readonly addresses: readonly string[];
    }
  | { readonly kind: 'resource.detach'; readonly attachmentId: string };

/** Unanswered calls, by token. Plain data. */
export interface ResourceClientState {
  calls: Record<string, { call: ResourceCall; sent: boolean; cause: EventId }>;
}

export interface ResourceClientHost {
  /** Sends the call on the open session. Returns false if there is none. */
  send(call: ResourceCall, token: string): boolean;
  done(token: string, result: ResourceReply['result']): void;
}

export class ResourceClient {
  readonly state: ResourceClientState;
  private readonly kernel: Kernel;
  private readonly host: ResourceClientHost;

  constructor(kernel: Kernel, state: ResourceClientState, host: ResourceClientHost) {
    this.kernel = kernel;
    this.state = state;
    this.host = host;
  }

  ask(token: string, call: ResourceCall): void {
    this.state.calls[token] = { call, sent: this.host.send(call, token), cause: this.kernel.cause };
  }

  /** Cancels a call. If it has not been sent yet, it never will be. */
  forget(token: string): void {
    if (this.state.calls[token]?.sent === false) delete this.state.calls[token];
  }

  /** Sends the calls that were waiting for a session. */
  sessionOpened(): void {
    for (const [token, asked] of Object.entries(this.state.calls)) {
      if (asked.sent) continue;
      this.kernel.because(asked.cause, () => {
        asked.sent = this.host.send(asked.call, token);
      });
    }
  }

  sessionClosed(): void {
    for (const asked of Object.values(this.state.calls)) asked.sent = false;
  }

  receive({ token, result }: ResourceReply): void {
    if (!this.state.calls[token]) return;
    delete this.state.calls[token];
    this.host.done(token, result);
  }
}
