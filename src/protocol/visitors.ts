/**
 * What the visitors have noticed. Visitors are background clients that use an application, and all that they know
 * comes from the answers to their own requests. See docs/visitors.md.
 */
import type { Micros } from './events.ts';
import type { FlowFailureReason } from './network-view.ts';

export interface VisitorsView {
  /** `available`: a published service has visits, but the clients only send `GET /`. `stopped`: they send nothing. */
  readonly mode: 'available' | 'visiting' | 'stopped';
  /** When they began, or came back after a break. They know nothing of the time before. */
  readonly since?: Micros;
  /** Empty unless they are visiting. Those with visits of their own come first. */
  readonly applications: readonly VisitedApplication[];
  /** The summed weights of each published service's visits, by its id. Absent while they are only `available`. */
  readonly weights?: Readonly<Record<string, number>>;
  /** The latest ones, in the order in which they began. */
  readonly troubles: readonly VisitorTrouble[];
}

/** A published service, or several of which one shows what another takes in, such as result and vote. */
export interface VisitedApplication {
  readonly id: string;
  /** Empty outside a stack. */
  readonly stack: string;
  /** It has no visits of its own, and gets `GET /` under its service's name. */
  readonly isPlain: boolean;
  readonly visits: readonly VisitView[];
  readonly tallies: readonly TallyView[];
  /** The newest answer to a visit that fails, or else to the visit that has something to show. */
  readonly answer: SeenAnswer | null;
  /** The versions that the latest answers named, by name. Their shares add up to 1. */
  readonly versions: readonly { readonly name: string; readonly share: number }[];
}

/**
 * `slow`: requests take `LONG_WAIT` or longer, or still wait. `unreliable`: some have failed in the last seconds.
 * `setup`: the application has never worked, and redirects to its installer.
 */
export type VisitState = 'unknown' | 'works' | 'slow' | 'unreliable' | 'fails' | 'setup';

export interface VisitView {
  /** Such as `Voting`. */
  readonly name: string;
  /** The name of the service that gets it. */
  readonly service: string;
  readonly state: VisitState;
  /** Since the visitors began. */
  readonly succeeded: number;
  readonly failed: number;
}

/** Compares the acknowledged writes with the count that was read back. */
export interface TallyView {
  /** A plural noun, such as `votes`. */
  readonly items: string;
  readonly acknowledged: number;
  /** The newest count, which includes what others have written. */
  readonly counted: number;
  /** Acknowledged, but not in the count yet. They may still arrive. */
  readonly uncounted: number;
  /** Gone from the count, which may be stale or come from another database. */
  readonly missing: number;
  /** Still not in the count, although it follows newer writes. It falls if the data comes back. */
  readonly lost: number;
}

/** The parts of one answer that its visit picks out. All texts are plain, and must never be read as HTML. */
export interface SeenAnswer {
  readonly at: Micros;
  /** The id of the request's flow. */
  readonly flow: number;
  /** The page for a browser: the request's address, or after a write the front page. */
  readonly url: string;
  readonly outcome: 'good' | 'bad' | 'setup';
  /** An HTTP status, 0 for another protocol, or the reason why no answer came. */
  readonly status: number | FlowFailureReason;
  /** The text that `show` captures, or the page's error message, title or first line. */
  readonly text: string;
  /** The pattern that a bad answer should have contained. */
  readonly lacks?: string;
  readonly bar?: readonly { readonly label: string; readonly value: number }[];
  readonly count?: { readonly items: string; readonly value: number };
  readonly version?: string;
}

/** A period in which something was wrong for the visitors. */
export interface VisitorTrouble {
  readonly application: string;
  readonly kind: 'failed' | 'uncounted' | 'missing' | 'lost';
  /** A visit's name if it `failed`, and otherwise a tally's items. */
  readonly subject: string;
  /** The failed requests, or the greatest shortfall. */
  readonly count: number;
  /** When the first failed request was sent, or the shortfall was noticed. */
  readonly from: Micros;
  /** When the last failed request was sent, or the shortfall last grew. */
  readonly worsenedAt: Micros;
  /** Null while it lasts. Items that turn out to be lost end their time as uncounted or missing. */
  readonly endedAt: Micros | null;
}

/** Returns true if the background clients are visitors, even while they send nothing. */
export const hasVisitors = (view: VisitorsView | null | undefined): boolean => !!view && view.mode !== 'available';
