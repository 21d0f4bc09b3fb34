/** The JSON tab: the Engine API's response for the selected object, with the request that returned it. */
import { t } from '@lingui/core/macro';
import { Copy, RefreshCw } from 'lucide-react';
import { useEffect, useState } from 'react';
import { IconButton } from '../../components/button.tsx';
import { Code, CodeLines } from '../../components/code.tsx';
import { copyText } from '../../components/copy-text.ts';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { well } from '../../components/surfaces.ts';
import { call } from '../../state/worker-client.ts';
import type { JsonRequest } from './subject.ts';

export function JsonView({ request }: { request: JsonRequest }) {
  return 'unavailable' in request ? <p className="text-t2">{request.unavailable}</p> : <Response {...request} />;
}

function Response({ host, path }: { host: string; path: string }) {
  const [text, setText] = useState<string | null>(null);
  const [note, setNote] = useState('');
  const [refreshes, setRefreshes] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of `refreshes` repeats the request.
  useEffect(() => {
    let isCurrent = true;
    const show = (body: string, message: string) => {
      if (!isCurrent) return;
      setText(body);
      setNote(message);
    };
    call<'request'>({ call: 'request', host, request: { method: 'GET', path } }).then(
      ({ response: { status, body } }) =>
        show(JSON.stringify(body, null, 2), status === 200 ? '' : t`HTTP status: ${status}.`),
      (error: Error) => show(error.message, t`No response`),
    );
    return () => {
      isCurrent = false;
    };
  }, [host, path, refreshes]);
  return (
    <>
      <div className="flex items-center gap-1">
        <Code className="min-w-0 flex-1 text-small text-t2 wrap-anywhere">GET {path}</Code>
        <IconButton icon={RefreshCw} aria-label={t`Refresh`} onClick={() => setRefreshes(refreshes + 1)} />
        <IconButton icon={Copy} aria-label={t`Copy the JSON`} onClick={() => void copyText(text ?? '').then(setNote)} />
      </div>
      <p role="status" className="pb-1 text-small">
        {note}
      </p>
      <ScrollRegion name={t`JSON response of ${host}`} className={`${well} overflow-auto p-3 text-small select-text`}>
        <CodeLines>{text ?? t`Loading…`}</CodeLines>
      </ScrollRegion>
    </>
  );
}
