/** The user's latest fault or change. It stays in the snapshot after the narration of its effects has ended. */
import type { Micros } from './events.ts';

export interface LastAction {
  at: Micros;
  /** The service that it has created, changed or removed. */
  serviceId?: string;
  /** The services whose tasks it replaces, or whose update was still running. `image` is set if that changes. */
  rollouts: readonly { readonly serviceId: string; readonly image?: string }[];
  /** A manager has become the leader since. */
  hasElected?: true;
}
