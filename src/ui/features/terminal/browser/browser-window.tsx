/** The simulated Browser tab: an address bar, the page, the container that served it, and the load generator. */

import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { ArrowLeft, ArrowRight, RotateCw } from 'lucide-react';
import type { JSX } from 'react';
import { hasNoRunningManager } from '../../../../diagnosis/assessment/quorum.ts';
import { routeOf } from '../../../../diagnosis/requests/route.ts';
import { dropReasonText } from '../../../../diagnosis/words/reasons.ts';
import type { CallFailure, CallResult } from '../../../../protocol/network-call.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { followRequest, useCanFollow } from '../../../actions/follow-request.ts';
import { Button, CloseButton, IconButton } from '../../../components/button.tsx';
import { Code } from '../../../components/code.tsx';
import { Form, verbatim } from '../../../components/fields.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { taskName } from '../../../state/rows.ts';
import { dropText } from '../../../views/shared/request/route-text.ts';
import { type ShownPage, useBrowser } from './browser-state.ts';
import { LoadGenerator } from './load-generator.tsx';
import { PageNotices, PageRequests, WaitingNote } from './page-report.tsx';
import { PageArea, PageView } from './page-view.tsx';
import { type PublishedUrl, publishedUrls, suggestedUrl } from './published.ts';

export default function BrowserWindow({ isInColumn = false }: { isInColumn?: boolean }): JSX.Element {
  if (isInColumn)
    return (
      <div className="absolute inset-0 flex flex-col">
        <BrowserPane className="" />
        <details data-control="send" className="max-h-1/2 flex-none overflow-y-auto border-t border-line px-5 py-1">
          <summary className="text-small text-t2">{t`Load generator`}</summary>
          <LoadGenerator hasHeading={false} />
        </details>
      </div>
    );
  return (
    <div className="@container absolute inset-0 bg-stage">
      <div className="flex h-full @max-[720px]:flex-col @max-[720px]:overflow-y-auto">
        <BrowserPane className="@max-[720px]:min-h-64 phone:flex-none" />
        <div
          data-control="send"
          className="flex w-88 flex-none flex-col border-l border-line px-4 py-2 @max-[720px]:w-auto @max-[720px]:border-t @max-[720px]:border-l-0 @max-[720px]:px-[14px] desktop:@max-[720px]:max-h-1/2"
        >
          <LoadGenerator />
        </div>
      </div>
    </div>
  );
}

function BrowserPane({ className }: { className: string }): JSX.Element {
  return (
    <section aria-label={t`Browser`} className={`flex min-h-0 min-w-0 flex-1 flex-col ${className}`}>
      <AddressBar />
      <Content />
      <WaitingNote />
      <PageNotices />
      <PageRequests />
      <StatusLine />
    </section>
  );
}

function AddressBar() {
  const address = useBrowser((state) => state.address);
  const canGoBack = useBrowser((state) => state.back.length > 0);
  const canGoForward = useBrowser((state) => state.forward.length > 0);
  const loading = useBrowser((state) => state.loading !== null);
  const suggested = useCluster(({ snapshot }) => suggestedUrl(snapshot));
  const { setAddress, go, goBack, goForward, reload, stop } = useBrowser.getState();
  return (
    <Form className="flex flex-none items-center gap-1 border-b border-line px-2 py-1" onSubmit={() => go()}>
      {canGoBack && <IconButton icon={ArrowLeft} aria-label={t`Back`} onClick={goBack} />}
      {canGoForward && <IconButton icon={ArrowRight} aria-label={t`Forward`} onClick={goForward} />}
      {loading ? (
        <CloseButton aria-label={t`Stop loading`} onClick={stop} />
      ) : (
        <IconButton icon={RotateCw} aria-label={t`Reload`} onClick={reload} />
      )}
      <input
        aria-label={t`Address`}
        value={address}
        placeholder={suggested}
        {...verbatim}
        onChange={(event) => setAddress(event.target.value)}
        onFocus={(event) => event.target.select()}
        className="h-8 phone:h-11 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-3 font-mono text-small"
      />
      <Button type="submit">{t`Go`}</Button>
    </Form>
  );
}

function Content() {
  const page = useBrowser((state) => state.page);
  const problem = useBrowser((state) => state.problem);
  if (problem === '' && page?.result.ok)
    return <PageView key={page.number} page={page} response={page.result.response} />;
  // The key resets the scroll position for each page.
  return <PageArea key={page?.number}>{problem !== '' ? <p role="alert">{problem}</p> : ownContent(page)}</PageArea>;
}

const ownContent = (page: ShownPage | null): JSX.Element =>
  page && !page.result.ok ? <ErrorPage page={page} result={page.result} /> : <PublishedLinks />;

/** The start page lists the published ports. */
function PublishedLinks() {
  // The selector returns a text, so that a snapshot with the same ports renders nothing.
  const urls = useCluster(({ snapshot }) => JSON.stringify(snapshot ? publishedUrls(snapshot) : []));
  const links: PublishedUrl[] = JSON.parse(urls);
  const hasNoManager = useCluster(({ snapshot }) => snapshot !== null && hasNoRunningManager(snapshot));
  if (links.length === 0 && hasNoManager)
    return <p className="text-t2">{t`No manager is running, so the services cannot be listed.`}</p>;
  if (links.length === 0)
    return (
      <p className="text-t2">
        <Trans>
          No service has a published port. Publish one with{' '}
          <code translate="no">docker service update --publish-add 8080:80 NAME</code>.
        </Trans>
      </p>
    );
  return (
    <>
      <p className="mb-1 text-t2">{t`Open a published port:`}</p>
      <ul className="flex flex-wrap gap-2">
        {links.map(({ service, address }) => (
          <li key={`${service} ${address}`}>
            <Button onClick={() => useBrowser.getState().go(address)}>
              <b translate="no">{service}</b>{' '}
              <span translate="no" className="font-mono text-small">
                {address}
              </span>
            </Button>
          </li>
        ))}
      </ul>
    </>
  );
}

type FailedResult = Extract<CallResult, { ok: false }>;

/** Shows a browser's error page, followed by where the packet was really dropped. */
function ErrorPage({ page, result }: { page: ShownPage; result: FailedResult }) {
  const reason = useCluster((state) => dropExplanation(state.snapshot, result.flow));
  const { host, port } = page.url;
  const [headline, code] = browserError(result, host);
  return (
    <div role="alert">
      <h1 className="mb-2 text-heading font-[650]">{headline}</h1>
      <p className="mb-1">
        {failureDetail(result.reason, result.remote?.address ?? host, port)}{' '}
        <Code className="font-mono text-small text-t2">{code}</Code>
      </p>
      {reason && <p className="max-w-prose text-t2">{reason}</p>}
      <p className="mt-3">
        <Button onClick={() => useBrowser.getState().reload()}>{t`Try again`}</Button>
      </p>
    </div>
  );
}

/** The code is Chromium's, which is what people search for. */
function browserError({ reason, connected }: FailedResult, host: string): [headline: string, code: string] {
  switch (reason) {
    case 'name not found':
      return [t`${host} can’t be found`, 'ERR_NAME_NOT_RESOLVED'];
    case 'connection refused':
      return [t`${host} refused to connect`, 'ERR_CONNECTION_REFUSED'];
    case 'timed out':
      return connected
        ? [t`${host} did not send a response`, 'ERR_TIMED_OUT']
        : [t`${host} took too long to respond`, 'ERR_CONNECTION_TIMED_OUT'];
    case 'connection reset':
      return [t`${host} closed the connection`, 'ERR_CONNECTION_RESET'];
    case 'host unreachable':
    case 'network unreachable':
      return [t`${host} can’t be reached`, 'ERR_ADDRESS_UNREACHABLE'];
  }
}

function failureDetail(failure: CallFailure, address: string, port: number): string {
  const reason = dropReasonText(failure);
  return failure === 'name not found' ? t`${address}: no such host` : t`${address} port ${port}: ${reason}`;
}

/** Explains where the request's packet was dropped. Empty if none was. */
function dropExplanation(snapshot: Snapshot | null, id: number): string {
  const flow = snapshot?.network?.flows.find((one) => one.id === id);
  if (!snapshot || !flow) return '';
  const route = routeOf(snapshot, flow);
  return route.drop ? dropText(snapshot, route, route.drop.hop) : '';
}

/** Shows the status, the container that answered and the latency, with buttons to follow the request or reconnect. */
function StatusLine() {
  const loading = useBrowser((state) => state.loading);
  const page = useBrowser((state) => state.page);
  const isPaused = useCluster((state) => !state.time.playing);
  const status = useCluster((state) => (page ? statusText(state.snapshot, page.result) : ''));
  // A flow is a simulated connection. The id 0 means that there is none.
  const flow = page?.result.flow ?? 0;
  const isConnectionOpen = useCluster(
    ({ snapshot }) => snapshot?.network?.flows.some(({ id, state }) => id === flow && state === 'held') ?? false,
  );
  const address = loading ? `${loading.host}:${loading.port}` : '';
  const waitingText = isPaused ? t`Waiting for ${address}. Time is paused.` : t`Waiting for ${address}…`;
  // Repeats the cluster view's label for a reused connection, because in a low window the Browser covers that view.
  const connection = page?.isReused ? t`same connection` : isConnectionOpen && t`connection open`;
  const canFollow = useCanFollow();
  return (
    <p
      role="status"
      aria-label={t`Response`}
      className="flex min-h-7 flex-none flex-wrap items-center gap-x-3 border-t border-line px-5 py-0.5 text-small text-t2 phone:px-[14px]"
    >
      {loading ? waitingText : <span>{connection ? `${status} · ${connection}` : status}</span>}
      {!loading && page && flow > 0 && canFollow && (
        <Button size="small" onClick={() => void followRequest({ flow, sentAt: page.sentAt })}>
          {t`Follow the request`}
        </Button>
      )}
      {!loading && isConnectionOpen && (
        <Button size="small" onClick={useBrowser.getState().reconnect}>
          {t`New connection`}
        </Button>
      )}
    </p>
  );
}

function statusText(snapshot: Snapshot | null, result: CallResult): string {
  const took = `${result.tookMs.toFixed(result.tookMs < 10 ? 2 : 0)} ms`;
  if (!result.ok) return `${dropReasonText(result.reason)} · ${took}`;
  const { servedBy, response } = result;
  const status = response.status > 0 ? String(response.status) : t`not HTTP`;
  if (!servedBy) return `${status} · ${took}`;
  const task = snapshot?.tasks.find(({ containerId }) => containerId === servedBy.container);
  const container = servedBy.container.slice(0, 12);
  const node = servedBy.machine;
  const server = t`container ${container} on ${node}`;
  return `${status} · ${task ? `${taskName(task)}, ` : ''}${server} · ${took}`;
}
