/** Remembers the latest `swarm init`, join, leave, promotion or demotion, and how far it has come. */
import type { TraceEvent } from '../../../protocol/events.ts';
import type { MemberChange } from '../../../protocol/story.ts';
import { type EventRef, objectId, refOf, SECOND } from './event-ref.ts';

/**
 * - `accepted`: the leader has accepted its token, or has changed its role in the store.
 * - `certified`: it has received a certificate for its new role.
 * - `admitted`, `copied`: it is a member of the Raft group, and has read that in its own log.
 */
export type Milestone = 'accepted' | 'certified' | 'admitted' | 'copied' | 'ready';

export interface MemberTransition extends EventRef {
  change: MemberChange;
  host: string;
  /** Undefined until the leader has accepted its token. */
  nodeId: string | undefined;
  /** The event at which each milestone was first reached. */
  reached: Partial<Record<Milestone, EventRef>>;
}

export class MemberHistory {
  /** The latest transition, or several of one kind in quick succession, as in `docker node promote node2 node3`. */
  latest: MemberTransition[] = [];

  note(event: TraceEvent): void {
    const host = event.machine ?? '';
    switch (event.kind) {
      case 'swarm.init':
        return this.#begin('init', host, event);
      case 'swarm.join':
        return this.#begin('join', host, event);
      case 'swarm.leave':
        return this.#begin('leave', host, event);
      case 'node.updated': {
        const { role, hostname } = event.data;
        return role && this.#begin(role.to === 'manager' ? 'promote' : 'demote', hostname, event);
      }
      case 'node.joined': {
        const transition = this.latest.find((one) => one.change === 'join' && one.host === event.data.hostname);
        if (transition) transition.nodeId = objectId(event, 'node');
        return this.#reach('accepted', event);
      }
      case 'node.role':
        return this.#reach('accepted', event);
      case 'node.role.changed':
        return this.#reach('certified', event);
      case 'node.state':
        return event.data.state === 'ready' ? this.#reach('ready', event) : undefined;
      case 'raft.member.add': {
        const transition = this.latest.find(({ nodeId }) => nodeId === event.data.nodeId);
        if (transition) transition.reached[transition.host === host ? 'copied' : 'admitted'] ??= refOf(event);
        return;
      }
      case 'raft.snapshot.restored': {
        const transition = this.latest.find((one) => one.host === host);
        if (transition) transition.reached.copied ??= refOf(event);
      }
    }
  }

  #begin(change: MemberChange, host: string, event: TraceEvent): void {
    const last = this.latest.at(-1);
    const isSameBatch = change !== 'init' && last?.change === change && event.at - last.at < SECOND;
    const batch = isSameBatch ? this.latest.filter((one) => one.host !== host) : [];
    this.latest = [...batch, { ...refOf(event), change, host, nodeId: objectId(event, 'node'), reached: {} }];
  }

  #reach(milestone: Milestone, event: TraceEvent): void {
    const transition = this.latest.find(({ nodeId }) => nodeId === objectId(event, 'node'));
    if (transition) transition.reached[milestone] ??= refOf(event);
  }
}
