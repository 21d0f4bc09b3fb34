/** Shows one hop's rule, packet headers and load balancer candidates, and how to see the same on a real host. */
import { t } from '@lingui/core/macro';
import { Copy } from 'lucide-react';
import { type JSX, useState } from 'react';
import { addressOf } from '../../../diagnosis/requests/names.ts';
import type { Route } from '../../../diagnosis/requests/route.ts';
import { Button } from '../../components/button.tsx';
import { copyText } from '../../components/copy-text.ts';
import { well } from '../../components/surfaces.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { BackendList } from '../parts/backends/backend-list.tsx';
import { backendsAt } from '../shared/backends/backends.ts';
import { PacketHeaders, Readability } from '../shared/request/packet-headers.tsx';
import { decapsulates, hopExplanation, hopTitle, inspectCommands } from './hop-text.ts';
import { useViewContext } from './view-context.ts';

export function HopDetails({ route, index }: { route: Route; index: number }): JSX.Element | null {
  const { snapshot, subject } = useViewContext();
  const { flow } = route;
  const hop = flow.hops[index];
  if (!hop) return null;
  const source = addressOf(hop.after.src);
  const [rule, drop] = hopExplanation(snapshot, flow, hop);
  const outer = decapsulates(hop) ? undefined : hop.encapsulation;
  const node = hop.machine;
  // Background traffic, copies and replays have no events whose causes could be shown.
  const hasEvents = subject.source === 'traced';
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard.
    <div tabIndex={0} className="flex min-h-0 flex-1 flex-col gap-1.5 overflow-y-auto px-3 pb-2 text-small *:flex-none">
      <div aria-live="polite">
        <h3 className={`text-prominent font-bold ${hop.result === 'dropped' ? 'text-danger' : ''}`}>{hopTitle(hop)}</h3>
        <p className="break-words text-t2">{rule}</p>
      </div>
      {drop && <p>{drop}</p>}
      {hop.room !== 'resolver' && (
        <div className="text-caption">
          <PacketHeaders header={hop.after} before={hop.before} outer={outer} />
          {outer && <Readability outer={outer} />}
        </div>
      )}
      {hop.room === 'snat' && hop.way === 'out' && (
        <p>{t`The client's address is lost here. The task sees ${source}, so that its reply returns through ${node}.`}</p>
      )}
      {hop.candidates && <BackendList rows={backendsAt(snapshot, hop)} service={route.service?.id} form="column" />}
      <h4 className="font-semibold">{t`See it on a real host`}</h4>
      {inspectCommands(flow, hop, snapshot.network?.overlays ?? []).map((command) => (
        <div key={command} className={`flex items-center gap-1 ${well} pl-2`}>
          <code className="min-w-0 flex-1 py-1 text-caption break-all">{command}</code>
          <CopyButton label={t`Copy ${command}`} text={() => command} />
        </div>
      ))}
      {hasEvents && (
        <Button size="small" className="self-start" onClick={() => useCluster.getState().select(`event:${hop.event}`)}>
          {t`Why did this hop happen?`}
        </Button>
      )}
    </div>
  );
}

/** Copies a text, and says beside itself whether that worked. */
export function CopyButton({ label, text }: { label: string; text: () => string }): JSX.Element {
  const [message, setMessage] = useState('');
  const copy = (): void => void copyText(text()).then(setMessage);
  return (
    <>
      <span role="status" className="ml-auto text-caption text-t2">
        {message}
      </span>
      <Button variant="quiet" size="small" icon={Copy} aria-label={label} onClick={copy} />
    </>
  );
}
