/** Shows a response: as text, as a plain page in the Browser's own look, or in a frame with its styles and scripts. */
import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, Suspense, useEffect, useMemo, useState } from 'react';
import { headerOf } from '../../../../lib/header-of.ts';
import type { CallAnswer } from '../../../../protocol/network-call.ts';
import { Button } from '../../../components/button.tsx';
import { CodeLines } from '../../../components/code.tsx';
import { lazyWithRetry } from '../../../components/lazy.tsx';
import { allowPageScripts, usePageScripts } from '../../../state/page-scripts.ts';
import type { ShownPage } from './browser-state.ts';
import { addNotice } from './network/page-log.ts';
import { isPlain, PlainPage } from './plain-page.tsx';

/** The single file has no second document, and a frame made from its own text would inherit its policy. */
const PageFrame = import.meta.env.SWARMSCOPE_SINGLE ? null : lazyWithRetry(() => import('./page-frame.tsx'));

/** The area of a page that the Browser draws itself. */
export function PageArea({ children }: { children: ReactNode }): JSX.Element {
  return <div className="min-h-0 flex-1 overflow-y-auto px-5 py-3 phone:px-[14px]">{children}</div>;
}

export function PageView({ page, response }: { page: ShownPage; response: CallAnswer }): JSX.Element {
  const { body, headers, status } = response;
  const guessedType = body.trimStart().startsWith('<') ? 'html' : '';
  if (/html/.test(headerOf(headers, 'content-type') ?? guessedType))
    return <HtmlPage page={page} response={response} />;
  return (
    <PageArea>
      <CodeLines className="font-mono text-small break-words whitespace-pre-wrap">
        {body === '' ? t`Empty response (status ${status}).` : body}
      </CodeLines>
    </PageArea>
  );
}

const BAR = 'flex flex-none items-center justify-between gap-3 bg-accent-soft px-5 py-1 text-small phone:px-[14px]';

function HtmlPage({ page, response }: { page: ShownPage; response: CallAnswer }): JSX.Element {
  const html = response.body.replace(/^\uFEFF/, '');
  // A parsed document is inert: nothing in it runs or is fetched.
  const parsed = useMemo(() => new DOMParser().parseFromString(html, 'text/html'), [html]);
  const [needsFrame, hasScripts] = useMemo(() => [!isPlain(parsed), hasScriptsIn(parsed)], [parsed]);
  const [isFrameRefused, setFrameRefused] = useState(false);
  const areAllowed = usePageScripts((state) => state.areAllowed);
  const hasPolicy = needsFrame && headerOf(response.headers, 'content-security-policy') !== undefined;
  useEffect(() => {
    if (hasPolicy) addNotice({ kind: 'unsupported', subject: 'Content-Security-Policy' });
  }, [hasPolicy]);
  if (!needsFrame || !PageFrame || isFrameRefused)
    return (
      <>
        {needsFrame && (
          <p className={BAR}>
            {PageFrame
              ? t`Scripts do not run here, and styles are left out, because this site allows no frame for the page.`
              : t`Scripts do not run in the single file, and styles are left out.`}
          </p>
        )}
        <PageArea>
          <PlainPage page={page} parsed={parsed} />
        </PageArea>
      </>
    );
  return (
    <>
      {hasScripts && !areAllowed && (
        <p className={BAR}>
          {t`This page has scripts, which may have come with a link or a file.`}
          <Button size="small" className="flex-none" onClick={allowPageScripts}>{t`Run scripts`}</Button>
        </p>
      )}
      <Suspense fallback={<div className="flex-1" />}>
        <PageFrame page={page} html={html} runsScripts={areAllowed} onUnavailable={() => setFrameRefused(true)} />
      </Suspense>
    </>
  );
}

const hasScriptsIn = (parsed: Document): boolean =>
  parsed.querySelector('script, [href^="javascript:" i]') !== null ||
  [...parsed.querySelectorAll('*')].some((element) =>
    element.getAttributeNames().some((name) => name.startsWith('on')),
  );
