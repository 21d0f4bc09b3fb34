/** Holds one xterm per host, and shows that of the chosen host. */

import { useEffect, useRef } from 'react';
import { retrying } from '../../../lib/retry.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useSettings } from '../../state/settings.ts';
import { takeFocusRequest } from '../../state/terminal-sessions.ts';
import type { TerminalView } from './xterm-view.ts';

export default function TerminalBody({ host }: { host: string }) {
  const parent = useRef<HTMLDivElement>(null);
  const views = useRef(new Map<string, Promise<TerminalView>>());
  const sessionNumber = useCluster((state) => state.sessionNumber);
  const readerMode = useSettings((state) => state.readerMode);

  // A new cluster gets new terminals.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new `sessionNumber` means a new cluster.
  useEffect(() => {
    const created = views.current;
    return () => {
      for (const view of created.values()) void view.then((ready) => ready.dispose());
      created.clear();
    };
  }, [sessionNumber]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: in a new cluster, the host has a new terminal.
  useEffect(() => {
    let isCurrent = true;
    const shown = viewOf(views.current, host, parent.current);
    void shown.then((view) => {
      if (!isCurrent) return;
      for (const sibling of parent.current?.children ?? []) (sibling as HTMLElement).hidden = sibling !== view.element;
      view.fit();
      if (takeFocusRequest(host)) view.focus();
    });
    const resizeObserver = new ResizeObserver(() => void shown.then((view) => isCurrent && view.fit()));
    if (parent.current) resizeObserver.observe(parent.current);
    const onFocus = () => void shown.then((view) => takeFocusRequest(host) && view.focus());
    const listening = new AbortController();
    const { signal } = listening;
    document.addEventListener('swarmscope:focus-terminal', onFocus, { signal });
    // Not every browser sends xterm a mouse event for a tap, and on a projector it is only as high as its lines.
    parent.current?.addEventListener('click', () => void shown.then((view) => view.focus()), { signal });
    return () => {
      isCurrent = false;
      resizeObserver.disconnect();
      listening.abort();
    };
  }, [host, sessionNumber]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a newly shown host's terminal needs the mode too.
  useEffect(() => {
    for (const view of views.current.values()) void view.then((ready) => ready.setScreenReaderMode(readerMode));
  }, [readerMode, host, sessionNumber]);

  return <div ref={parent} translate="no" className="absolute inset-0 overflow-hidden" />;
}

function viewOf(
  views: Map<string, Promise<TerminalView>>,
  host: string,
  parent: HTMLElement | null,
): Promise<TerminalView> {
  let view = views.get(host);
  if (!view) {
    view = retrying(() => import('./xterm-view.ts')).then((module) => {
      if (!parent) throw new Error('the terminal panel is gone');
      return module.createTerminalView(host, parent);
    });
    views.set(host, view);
  }
  return view;
}
