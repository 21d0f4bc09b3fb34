/// <reference path="./page-runtime.d.ts" />
/**
 * Shows a page with its styles and scripts, in two nested frames. The inner one is sandboxed, with an origin that equals
 * no other. The outer one is an empty file of ours: it has the policy that the inner one inherits, and unlike a sandboxed
 * frame it can come from the service worker.
 */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import runtime from '#page-runtime';
import type { ShownPage } from './browser-state.ts';
import { FrameHost } from './frame-host.ts';

/** The frame's script answers at once, unless a policy of the site forbids it. */
const START_MS = 15_000;

interface PageFrameProps {
  page: ShownPage;
  html: string;
  runsScripts: boolean;
  /** The site does not allow the frame. */
  onUnavailable(): void;
}

export default function PageFrame({ page, html, runsScripts, onUnavailable }: PageFrameProps): JSX.Element {
  const [outer, setOuter] = useState<Document | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a page keeps its document when its address changes.
  useEffect(() => {
    if (!outer) return;
    const { port1, port2 } = new MessageChannel();
    const timer = setTimeout(onUnavailable, START_MS);
    const host = new FrameHost(page, port1, () => clearTimeout(timer));
    const inner = outer.createElement('iframe');
    inner.sandbox.add('allow-scripts', 'allow-forms', 'allow-modals');
    inner.title = t`Page`;
    inner.srcdoc = runtime;
    const begin = (): void => inner.contentWindow?.postMessage(host.start(html, runsScripts), '*', [port2]);
    inner.addEventListener('load', begin, { once: true });
    // The page has tried to navigate in a way that its frame could not simulate.
    const onViolation = ({ blockedURI }: SecurityPolicyViolationEvent): void => host.noteBlocked(blockedURI);
    outer.addEventListener('securitypolicyviolation', onViolation);
    outer.body.append(inner);
    return () => {
      clearTimeout(timer);
      outer.removeEventListener('securitypolicyviolation', onViolation);
      inner.remove();
      host.close();
    };
  }, [outer, page.number, runsScripts]);
  return (
    <iframe
      title={t`Browser`}
      src="./page-frame.html"
      className="min-h-0 w-full flex-1 bg-[#fff]"
      onLoad={({ currentTarget: { contentDocument } }) => {
        // Some hosts answer with another page, whose policy would not hold the sandbox.
        if (contentDocument?.documentElement.hasAttribute('data-page-frame')) setOuter(contentDocument);
        else onUnavailable();
      }}
    />
  );
}
