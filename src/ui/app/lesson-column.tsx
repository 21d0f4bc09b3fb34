/** The lesson player, with the inspector's Why chain as its evidence and the Browser for its addresses. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { TraceEvent } from '../../protocol/events.ts';
import { Answer } from '../features/inspector/why.tsx';
import LessonPanel from '../features/lessons/lesson-panel.tsx';
import { useLesson } from '../features/lessons/lesson-store.ts';
import { useBrowser } from '../features/terminal/browser/browser-state.ts';

useLesson.subscribe(({ browserRequest }, before) => {
  if (!browserRequest || browserRequest === before.browserRequest) return;
  useBrowser.getState().setAddress(browserRequest.url);
  useBrowser.getState().go();
});

const noEvents: readonly TraceEvent[] = [];

function Evidence({ event }: { event: TraceEvent }): JSX.Element {
  return <Answer question={{ question: t`Why did this happen?`, event, also: [], facts: [] }} own={noEvents} />;
}

export default function LessonColumn(): JSX.Element {
  return <LessonPanel Evidence={Evidence} />;
}
