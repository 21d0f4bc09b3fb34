/** Lists below the page what it was denied, what failed in it, and its requests, each of which can be followed. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { dropReasonText } from '../../../../diagnosis/words/reasons.ts';
import { followRequest, useCanFollow } from '../../../actions/follow-request.ts';
import { Button } from '../../../components/button.tsx';
import { isPast, useCluster } from '../../../state/cluster-store.ts';
import { addressOf, originOf } from './address.ts';
import { useBrowser } from './browser-state.ts';
import { type Exchange, type Notice, usePageLog } from './network/page-log.ts';

const SECTION = 'flex-none overflow-y-auto border-t border-line px-5 py-1 text-small phone:px-[14px]';

export function PageNotices(): JSX.Element | null {
  const notices = usePageLog((state) => state.notices);
  if (notices.length === 0) return null;
  return (
    <ul
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard.
      tabIndex={0}
      aria-label={t`Problems of the page`}
      className={`${SECTION} max-h-1/5 bg-well space-y-0.5 wrap-anywhere`}
    >
      {notices.map((notice) => (
        <li key={`${notice.kind} ${notice.subject}`}>{noticeText(notice)}</li>
      ))}
    </ul>
  );
}

export function WaitingNote(): JSX.Element | null {
  const hasPending = usePageLog((state) => state.pending > 0);
  const isHeld = useCluster((state) => !state.time.playing || isPast(state));
  if (!hasPending || !isHeld) return null;
  return <p className={`${SECTION} text-t2`}>{t`The page's requests wait while time is paused or in the past.`}</p>;
}

function noticeText(notice: Notice): string {
  const { subject } = notice;
  switch (notice.kind) {
    case 'denied':
      return t`Denied: ${subject} is outside the simulated network.`;
    case 'blocked':
      return t`Denied: the page loads ${subject} in a way that is not simulated.`;
    case 'unsupported':
      return t`Not simulated: ${subject}`;
    case 'type':
      return t`Refused for its Content-Type: ${subject}`;
    case 'cookie':
      return t`The cookie ${subject} was refused. Check its Secure, SameSite, Domain and HttpOnly attributes.`;
    case 'error':
      return subject;
    case 'localhost': {
      const { node } = notice;
      return t`${subject} went to ${node}. For a visitor of a real swarm, localhost is their own computer.`;
    }
    case 'cors': {
      if ('status' in notice.fault) {
        const { status } = notice.fault;
        return t`Blocked by CORS: ${subject} answered the preflight with status ${status}.`;
      }
      const header = `${notice.fault.header}: ${notice.fault.value}`;
      return t`Blocked by CORS: the answer of ${subject} lacks “${header}”.`;
    }
  }
}

const hasFailed = ({ result }: Exchange): boolean => !result.ok || result.response.status >= 400;

/** The status line already describes a page that has made only one request. */
export function PageRequests(): JSX.Element | null {
  const exchanges = usePageLog((state) => state.exchanges);
  const origin = useBrowser(({ page }) => page && originOf(page.url));
  const canFollow = useCanFollow();
  if (exchanges.length < 2) return null;
  const count = exchanges.length;
  const failed = exchanges.filter(hasFailed).length;
  const total = plural(count, { one: '# request', other: '# requests' });
  return (
    <details className={`${SECTION} max-h-1/3`}>
      <summary className={failed > 0 ? 'text-danger' : 'text-t2'}>
        {failed > 0 ? t`${total}, ${failed} failed` : total}
      </summary>
      <ul aria-label={t`Requests of the page`}>
        {exchanges.toReversed().map((exchange) => {
          const { number, method, url, result, sentAt } = exchange;
          const name = `${method} ${originOf(url) === origin ? url.path : addressOf(url)}`;
          return (
            <li key={number} className="flex items-center gap-2">
              <span translate="no" title={name} className="min-w-0 flex-1 truncate font-mono">
                {name}
              </span>
              <span className={hasFailed(exchange) ? 'text-danger' : 'text-t2'}>
                {result.ok ? result.response.status : dropReasonText(result.reason)}
              </span>
              {canFollow && result.flow > 0 && (
                <Button
                  variant="quiet"
                  size="small"
                  aria-label={t`Follow ${name}`}
                  onClick={() => void followRequest({ flow: result.flow, sentAt })}
                >
                  {t`Follow`}
                </Button>
              )}
            </li>
          );
        })}
      </ul>
    </details>
  );
}
