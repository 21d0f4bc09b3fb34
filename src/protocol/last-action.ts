/** The user's latest fault or change. It outlasts the stories that follow from it. */
import type { Micros } from './events.ts';

export interface LastAction {
  at: Micros;
  /** The service that it has created, changed or removed. */
  serviceId?: string;
  /** The services whose tasks it replaces, and those whose update was still running then. `image` is set if that changes. */
  rollouts: readonly { readonly serviceId: string; readonly image?: string }[];
  /** A manager has become the leader since. */
  hasElected?: true;
}
