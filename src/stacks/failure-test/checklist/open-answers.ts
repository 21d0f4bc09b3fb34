/** Says what keeps the first promise open although nothing has failed: the calls and services that could not be tried. */
import { t } from '@lingui/core/macro';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { hasFailed, isAccepted } from '../attempts.ts';
import type { Baseline } from '../baseline.ts';
import { callText, isInstanceOf, type Request, shapeOf, UNKNOWN } from '../page/page-call.ts';
import { answerText, isBroken, routeText } from '../routes.ts';

const MOST_REASONS = 2;

/** Returns null if nothing does. */
export function whyAnswersIsOpen(baseline: Baseline): string | null {
  const { visit, attempts, requests, probed } = baseline;
  const successes: Request[] = [
    ...attempts.filter(isAccepted),
    ...visit.answered.map(({ path }) => ({ method: 'GET', path })),
  ];
  // Any page would pass for a call whose address is not known at all.
  const scripted = successes.filter((one) =>
    requests.some((own) => own.destination === 'empty' && isInstanceOf(own, one)),
  );
  const hasWorked = (call: Request): boolean =>
    (/\w/.test(shapeOf(call.path)) || !call.path.includes(UNKNOWN) ? successes : scripted).some((one) =>
      isInstanceOf(call, one),
    );
  const ownSuccesses = attempts.filter((one) => one.source !== 'form' && isAccepted(one));
  const gaps = visit.gaps.filter(
    ({ call, needsUser }) =>
      !call || !(needsUser ? ownSuccesses.some((one) => isInstanceOf(call, one)) : hasWorked(call)),
  );
  const doubts = attempts.filter((one) => hasFailed(one) && !hasWorked(one));
  // The visit ends at its first failure, even one that does not last.
  const unsteady = shortList(probed.filter(isBroken).map(routeText));
  const calls = [...gaps.flatMap(({ call, why }) => (why ? [] : call!)), ...doubts];
  const untried = shortList([...new Set(calls.map(untriedText))]);
  const reasons = [
    ...new Set(gaps.flatMap(({ why }) => why ?? [])),
    unsteady && t`${unsteady} failed at first, and answered later.`,
    untried && t`Not yet seen to work: ${untried}.`,
    ...hiddenErrors(baseline),
  ].filter(Boolean);
  const unused = reasons.length === 0 ? whyUnused(baseline) : null;
  if (reasons.length === 0 && !unused) return null;
  const canBeClosed = unused || untried || gaps.some(({ call }) => call);
  return sentences(
    ...reasons.slice(-MOST_REASONS),
    unused,
    canBeClosed && t`Use the application in the Browser or with curl, and your requests are tried too.`,
  );
}

function untriedText({ method, path }: Request): string {
  const isUnknown = path.includes(UNKNOWN) && !/\w/.test(shapeOf(path));
  return isUnknown ? t`a call that the page computes` : callText({ method, path: shapeOf(path) });
}

/** Made-up values, and writes that are repeated on other data, may be to blame for their own errors. */
function hiddenErrors({ visit, attempts }: Baseline): string[] {
  const reads = visit.answered.map((route) => ({ ...route, method: 'GET' }));
  const own = attempts.filter((one) => one.source === 'user' && !hasFailed(one));
  return [...reads, ...own].flatMap(({ method, path, status: given, databaseError }) => {
    const [call, status] = [callText({ method, path }), String(given)];
    return databaseError
      ? t`${call} gets status ${status}, although the database has answered “${databaseError}”.`
      : [];
  });
}

/** A 404 shows that a program listens, and not that it works. */
function whyUnused({ visit, attempts, services, routes, listening }: Baseline): string | null {
  const successes = [...visit.answered, ...attempts.filter(isAccepted)];
  const hasServed = (id: string): boolean => successes.some(({ reaches }) => reaches.has(id));
  const answers = shortList(routes.map(answerText));
  if (routes.length > 0 && successes.length === 0) return t`So far, the only answers came from ${answers}.`;
  const own = services.filter(({ isOwnCode }) => isOwnCode);
  const stores = own.length > 0 ? services.filter(({ store }) => store) : [];
  const idle = [
    ...own.filter(({ id }) => listening.has(id) && !hasServed(id)),
    ...(stores.some(({ id }) => hasServed(id)) ? [] : stores),
  ];
  const names = shortList(idle.map(({ name }) => name));
  return routes.length > 0 && names ? t`No request that succeeded has reached ${names}.` : null;
}
