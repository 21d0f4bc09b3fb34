/** The lesson player, with the inspector's Why chain as its evidence. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { TraceEvent } from '../../protocol/events.ts';
import { Answer } from '../features/inspector/why.tsx';
import LessonPanel from '../features/lessons/lesson-panel.tsx';

const noEvents: readonly TraceEvent[] = [];

function Evidence({ event }: { event: TraceEvent }): JSX.Element {
  return <Answer question={{ question: t`Why did this happen?`, event, also: [], facts: [] }} own={noEvents} />;
}

export default function LessonColumn(): JSX.Element {
  return <LessonPanel Evidence={Evidence} />;
}
