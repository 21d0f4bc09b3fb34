/** The load generator of the Browser tab: it sends requests at a fixed rate and counts their outcomes. */
import { t } from '@lingui/core/macro';
import { Play, Square } from 'lucide-react';
import { useMemo, useState } from 'react';
import { dropDetailText, dropReasonText } from '../../../../diagnosis/words/reasons.ts';
import { CLIENT_TIMEOUT_MS } from '../../../../protocol/network-call.ts';
import type { LoadView } from '../../../../protocol/network-view.ts';
import type { TaskView } from '../../../../protocol/snapshot.ts';
import { Alert } from '../../../components/alert.tsx';
import { Button } from '../../../components/button.tsx';
import { Form } from '../../../components/fields.tsx';
import { type Identity, serviceIdentity } from '../../../look/identity.ts';
import type { Theme } from '../../../look/palette.ts';
import { startLoad, stopLoad } from '../../../state/client-requests.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { swarmHosts } from '../../../state/entry-host.ts';
import { useThrottled } from '../../../state/hooks.ts';
import { serviceWithId, taskName } from '../../../state/rows.ts';
import { parseUrl } from './address.ts';
import { useBrowser } from './browser-state.ts';
import { targetOf } from './network/browser-fetch.ts';
import { suggestedUrl } from './published.ts';

const MAX_PER_SECOND = 1000;
/** More containers than this are counted, not listed. */
const MAX_ROWS = 60;
/** The counts refresh at this interval, so that they can be read. */
const REFRESH_MS = 200;

export function LoadGenerator({ hasHeading = true }: { hasHeading?: boolean }) {
  const shown = useThrottled(useCluster.subscribe, shownLoad, REFRESH_MS);
  return (
    <section aria-label={t`Load generator`} className="flex min-h-0 flex-col gap-1.5 text-small">
      {hasHeading && <h2 className="flex-none font-semibold">{t`Load generator`}</h2>}
      <Controls running={shown?.running ? shown : null} />
      {shown && <Counts load={shown} />}
    </section>
  );
}

/** Returns the running load, else the last one. The cluster's background clients have their own controls. */
function shownLoad(): LoadView | undefined {
  const loads = (useCluster.getState().snapshot?.network?.loads ?? []).filter(({ ambient }) => !ambient);
  return loads.findLast(({ running }) => running) ?? loads.at(-1);
}

function Controls({ running }: { running: LoadView | null }) {
  const pageUrl = useBrowser((state) => state.page?.url ?? null);
  const suggested = useCluster(({ snapshot }) => suggestedUrl(snapshot));
  const [typedTarget, setTyped] = useState<string | null>(null);
  const [perSecond, setPerSecond] = useState('50');
  const [isEveryNode, setEveryNode] = useState(false);
  const [problem, setProblem] = useState('');
  const defaultTarget = pageUrl ? `http://${pageUrl.host}:${pageUrl.port}/` : suggested;
  const runningTarget = running?.targets[0];
  // A running load shows its own target, whatever page the browser has moved on to.
  const target = runningTarget ? `http://${runningTarget.host}:${runningTarget.port}/` : (typedTarget ?? defaultTarget);
  const toggleLoad = (): void => {
    setProblem('');
    const reportProblem = (error: Error) => setProblem(error.message);
    if (running) {
      stopLoad(running.id).catch(reportProblem);
      return;
    }
    const url = parseUrl(target);
    const rate = Number(perSecond);
    if (!url) setProblem(t`The target is not a valid address.`);
    else if (!(rate >= 1 && rate <= MAX_PER_SECOND))
      setProblem(t`Enter a rate between 1 and ${MAX_PER_SECOND} requests per second.`);
    else {
      const names = swarmHosts(useCluster.getState().snapshot?.machines ?? []).map(({ name }) => name);
      const targets = (isEveryNode ? names : [targetOf(url).host]).map((host) => ({ host, port: url.port }));
      startLoad({ targets, path: url.path, perSecond: rate, timeoutMs: CLIENT_TIMEOUT_MS }).catch(reportProblem);
    }
  };
  const field = 'h-8 phone:h-11 min-w-0 rounded-control border border-line2 bg-stage px-2 font-mono disabled:text-t2';
  return (
    <Form onSubmit={toggleLoad} className="flex flex-none flex-wrap items-center gap-x-2 gap-y-1">
      <input
        aria-label={t`Load target`}
        value={target}
        disabled={running !== null}
        spellCheck={false}
        onChange={(event) => setTyped(event.target.value)}
        className={`${field} w-full`}
      />
      <label className="flex items-center gap-1.5 text-t2">
        <input
          type="number"
          aria-label={t`Requests per second`}
          min={1}
          max={MAX_PER_SECOND}
          value={running?.perSecond ?? perSecond}
          disabled={running !== null}
          onChange={(event) => setPerSecond(event.target.value)}
          className={`${field} w-16`}
        />
        {t`req/s`}
      </label>
      <label className="flex items-center gap-1.5 whitespace-nowrap text-t2">
        <input
          type="checkbox"
          checked={running ? running.targets.length > 1 : isEveryNode}
          disabled={running !== null}
          onChange={(event) => setEveryNode(event.target.checked)}
        />
        {t`All nodes`}
      </label>
      <Button type="submit" icon={running ? Square : Play} className="ml-auto">
        {running ? t`Stop` : t`Start load`}
      </Button>
      <Alert message={problem} className="w-full text-danger" />
    </Form>
  );
}

function Counts({ load }: { load: LoadView }) {
  const tasks = useCluster((state) => state.snapshot?.tasks);
  const theme = useCluster((state) => state.theme);
  const byContainer = useMemo(() => new Map(tasks?.map((task) => [task.containerId, task])), [tasks]);
  const all = Object.entries(load.byContainer);
  const rows = all
    .slice(0, MAX_ROWS)
    .map(([id, count]) => ({ id, count, ...describeContainer(byContainer.get(id), id, theme) }));
  const failures = groupFailures(load);
  const maxCount = Math.max(1, ...rows.map(({ count }) => count), ...failures.map(({ count }) => count));
  const { inFlight } = load;
  const [total, recent] = [countsText(load), countsText(load.lastSecond)];
  const [median, p95, max] = [ms(load.latency.median), ms(load.latency.p95), ms(load.latency.most)];
  const hidden = all.length - MAX_ROWS;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard.
    <div tabIndex={0} className="min-h-0 flex-1 overflow-y-auto pr-1">
      <p className="text-t2">{inFlight > 0 ? t`Total: ${total}, ${inFlight} in flight` : t`Total: ${total}`}</p>
      {load.running && <p className="text-t2">{t`Last second: ${recent}`}</p>}
      <p className="mb-1 text-t2">{t`Latency: median ${median}, p95 ${p95}, max ${max}`}</p>
      <ul aria-label={t`Responses by container`}>
        {rows
          .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
          .map(({ id, name, title, identity, count }) => (
            <li key={id} title={title}>
              <CountLine name={name} count={count} share={count / maxCount} identity={identity} />
            </li>
          ))}
        {hidden > 0 && <li className="text-t2">{t`+${hidden} more`}</li>}
        {failures.map(({ words, count }) => (
          <li key={words} className="pt-0.5">
            <CountLine name={t`✕ failed`} count={count} share={count / maxCount} identity={null} />
            <p className="pl-3 text-small text-t2">{words}</p>
          </li>
        ))}
      </ul>
    </div>
  );
}

function countsText({ sent, answered, failed: failedCount }: LoadView['lastSecond']): string {
  return t`${sent} sent, ${answered} answered, ${failedCount} failed`;
}

/** Groups the failures by cause, the most frequent first. */
function groupFailures({ failures }: LoadView): { words: string; count: number }[] {
  const countByCause = new Map<string, number>();
  for (const { reason, detailCode, count } of failures) {
    const words = detailCode ? dropDetailText(detailCode) : dropReasonText(reason);
    countByCause.set(words, (countByCause.get(words) ?? 0) + count);
  }
  return [...countByCause].map(([words, count]) => ({ words, count })).sort((a, b) => b.count - a.count);
}

interface CountedName {
  name: string;
  identity: Identity | null;
}

/** A row without a service, such as a failure, has an outline instead of a filled bar. */
function CountLine({ name, count, share, identity }: CountedName & { count: number; share: number }) {
  const paint = identity
    ? { background: identity.fill, borderColor: identity.edge }
    : { background: 'transparent', borderColor: 'var(--t1)' };
  return (
    <div className="flex items-center gap-2">
      <span translate="no" className="w-32 flex-none truncate">
        {name}
      </span>
      <span className="min-w-0 flex-1">
        <span className="block h-2.5 border" style={{ ...paint, width: `${Math.max(1, share * 100)}%` }} />
      </span>
      <span className="w-12 flex-none text-right">{count}</span>
    </div>
  );
}

/** Names a container by its task, as long as the task is known. */
function describeContainer(task: TaskView | undefined, id: string, theme: Theme): CountedName & { title: string } {
  const service = task && serviceWithId(useCluster.getState().snapshot, task.serviceId);
  const container = id.slice(0, 12);
  if (!task) return { name: container || t`a node`, title: container, identity: null };
  const node = task.machine ?? '?';
  return {
    name: taskName(task),
    title: t`container ${container} on ${node}`,
    identity: service ? serviceIdentity(service.hueIndex, theme) : null,
  };
}

const ms = (micros: number) => `${(micros / 1000).toFixed(micros < 10_000 ? 2 : 1)} ms`;
