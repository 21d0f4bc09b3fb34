/**
 * Chooses and times the steps that are animated when the user follows a request through the cluster. A mechanism such
 * as DNS or load balancing gets its own step only the first time; a later call takes a single step.
 */
import type { Exchange, RequestStep, StepKind } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { failsHandshake, isAnswered, isRejected, isWrite } from './commands.ts';
import { type DraftStep, exchangeSteps } from './exchange-steps.ts';

/** Milliseconds on screen for each kind of step. Calls shrink down to `briefest` to keep the total within `story`. */
const STEP_MS = { explained: 3200, call: 2400, briefest: 1200, drop: 5000, recap: 1500, story: 42_000 } as const;

type ShownStep = DraftStep & { exchange: number };

/** `snapshots` has one for the time of each exchange. */
export function requestSteps(exchanges: readonly Exchange[], snapshots: readonly Snapshot[]): RequestStep[] {
  const explained = new Set<StepKind>();
  const relevant = exchanges.flatMap((exchange, index) =>
    belongsToRequest(exchange, exchanges)
      ? { exchange, index, drafts: exchangeSteps(exchange, snapshots[index]!) }
      : [],
  );
  // Of parallel calls, the first to arrive explains the lookup, so that its own call comes next.
  relevant.sort((a, b) => arrivalOf(a.drafts) - arrivalOf(b.drafts));
  const shown = relevant.flatMap(({ exchange, index, drafts }): ShownStep[] => {
    const hasFailure = drafts.some(({ kind }) => kind === 'drop');
    const isWorthShowing = ({ kind }: DraftStep): boolean => {
      // The first exchange is the user's own request, which is shown in full.
      if (index === 0) return true;
      if (kind === 'reply') return isRejected(exchange);
      return !isMechanism(kind) || !explained.has(kind) || (kind === 'balance' && hasFailure);
    };
    const kept = mergeHiddenSteps(drafts, isWorthShowing);
    for (const { kind } of kept) explained.add(kind);
    return kept.map((step) => ({ ...step, exchange: index }));
  });
  shown.sort((a, b) => a.order - b.order || b.exchange - a.exchange);
  return withTimings([...shown, recapAfter(shown.at(-1)!, exchanges[0]!)]);
}

const isMechanism = (kind: StepKind): boolean => kind === 'enter' || kind === 'lookup' || kind === 'balance';

const arrivalOf = (drafts: readonly DraftStep[]): number => drafts.find(({ kind }) => !isMechanism(kind))?.order ?? 0;

/**
 * Returns true if an exchange is part of the followed request. A real server makes no calls after a failed handshake,
 * and a poll's new answer counts only if the request has written to that server.
 */
function belongsToRequest(exchange: Exchange, all: readonly Exchange[]): boolean {
  const { kind, cause, server, began } = exchange;
  if (cause !== null && (failsHandshake(all[cause]!) || !belongsToRequest(all[cause]!, all))) return false;
  const hasWritten = (one: Exchange): boolean =>
    one.server?.ref === server?.ref && one.began.order < began.order && isWrite(one) && !isRejected(one);
  return kind !== 'poll' || (isAnswered(exchange) && all.some(hasWritten));
}

/** Merges each step that is not shown into the next one. */
function mergeHiddenSteps(drafts: readonly DraftStep[], isShown: (step: DraftStep) => boolean): DraftStep[] {
  const kept: DraftStep[] = [];
  let hidden: DraftStep | null = null;
  for (const draft of drafts) {
    const step: DraftStep = hidden ? mergeSteps(hidden, draft) : draft;
    hidden = isShown(draft) ? null : step;
    if (!hidden) kept.push(step);
  }
  return kept;
}

function mergeSteps(first: DraftStep, second: DraftStep): DraftStep {
  const addresses = first.addresses && second.addresses && { ...second.addresses, before: first.addresses.before };
  return {
    ...second,
    way: [...first.way, ...second.way.slice(1)],
    hops: [...first.hops, ...second.hops],
    addresses: addresses ?? second.addresses ?? first.addresses,
  };
}

const recapAfter = ({ at, order }: ShownStep, { caller, server }: Exchange): ShownStep => ({
  kind: 'recap',
  exchange: 0,
  at,
  order,
  sender: caller,
  receiver: server,
  way: [caller],
  isLost: false,
  network: null,
  tunnel: null,
  addresses: null,
  hops: [],
});

/** Gives each step its time on screen. Plain calls share what the steps of fixed length leave over. */
function withTimings(steps: readonly ShownStep[]): RequestStep[] {
  const firstTunnel = steps.find(({ kind, tunnel }) => kind === 'send' && tunnel);
  const fixed = steps.map((step): number | null => {
    if (step.kind === 'drop' || step.kind === 'recap') return STEP_MS[step.kind];
    return isMechanism(step.kind) || step === firstTunnel ? STEP_MS.explained : null;
  });
  const left = STEP_MS.story - fixed.reduce((sum: number, ms) => sum + (ms ?? 0), 0);
  const callCount = fixed.filter((ms) => ms === null).length;
  const callMs = Math.max(STEP_MS.briefest, Math.min(STEP_MS.call, Math.floor(left / callCount)));
  let endMs = 0;
  let at = 0;
  return steps.map((step, index) => {
    const startMs = endMs;
    endMs += fixed[index] ?? callMs;
    // An exchange that has not ended has no time of its own.
    at = Math.max(at, step.at);
    return { ...step, at, explainsTunnel: step === firstTunnel, startMs, endMs };
  });
}
