/** Lists the events that led to something, for the Why tab. Clicking a time goes there; clicking a text selects it. */

import { plural, t } from '@lingui/core/macro';
import { Fragment, useState } from 'react';
import { isKeyEvent } from '../../../diagnosis/facts/key-events.ts';
import { withoutMiddle, withoutSmallSteps } from '../../../diagnosis/why/why-chain.ts';
import type { EventId, TraceEvent } from '../../../protocol/events.ts';
import { seekTo } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { nameLookupOf } from '../../narration/event-subjects.ts';
import { sentenceOf } from '../../narration/sentences.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';

/** `ends` are the events to be explained. They stay visible when the chain is shortened. */
export function CauseChain({ chain, ends }: { chain: readonly TraceEvent[]; ends: ReadonlySet<EventId> }) {
  const [showsAll, setShowsAll] = useState(false);
  const hasWholeHistory = useCapability('wholeHistory');
  // The chain is shortened twice: routine steps are dropped, and then the middle of what is left, if that is long.
  const keySteps = withoutSmallSteps(chain, (event) => ends.has(event.id) || isKeyEvent(event));
  const shortened = withoutMiddle(keySteps, ends);
  const isShortened = shortened.length < keySteps.length;
  const steps = showsAll ? chain : shortened;
  const gapBefore = isShortened && !showsAll ? steps.find((event, index) => event !== keySteps[index]) : undefined;
  const hiddenCount = chain.length - shortened.length;
  return (
    <>
      <ol aria-label={t`Chain of causes`} className="mt-2">
        {steps.map((event, index) => (
          <Fragment key={event.id}>
            {event === gapBefore && (
              <li className="pb-1.5 pl-[76px] text-small text-t3">{t`Some steps are left out here.`}</li>
            )}
            <Step event={event} isLast={index === steps.length - 1} />
          </Fragment>
        ))}
      </ol>
      {!hasWholeHistory && chain[0]?.cause === 0 && (
        <p className="mt-1 text-small text-t3">{t`A real swarm does not report any earlier cause.`}</p>
      )}
      {hiddenCount > 0 && (
        <Button variant="quiet" size="small" onClick={() => setShowsAll(!showsAll)} className="ml-[68px]">
          {toggleText(showsAll, isShortened, hiddenCount)}
        </Button>
      )}
    </>
  );
}

function toggleText(showsAll: boolean, isShortened: boolean, hiddenCount: number): string {
  if (isShortened) return showsAll ? t`Show fewer steps` : t`Show all steps`;
  return showsAll
    ? t`Hide routine steps`
    : plural(hiddenCount, { one: 'Show # routine step', other: 'Show # routine steps' });
}

function Step({ event, isLast }: { event: TraceEvent; isLast: boolean }) {
  const { snapshot, events } = useCluster.getState();
  const { lead, rest } = sentenceOf(event, nameLookupOf(snapshot, events.list));
  const time = timeText(event.at, 1);
  const isInput = event.kind.startsWith('input.');
  const mark = isInput
    ? 'rotate-45 border-accent bg-accent'
    : `rounded-full ${isLast ? 'border-t1 bg-t1' : 'border-t3 bg-card'}`;
  return (
    <li className="grid grid-cols-[minmax(56px,auto)_20px_minmax(0,1fr)] items-start">
      <Button
        variant="quiet"
        size="small"
        aria-label={t`Go to ${time}`}
        tooltip={t`Go to ${time}`}
        onClick={() => void seekTo({ event: event.id })}
        className="px-1! font-mono text-small!"
      >
        {time}
      </Button>
      <span aria-hidden="true" className="relative self-stretch">
        {!isLast && <span className="absolute top-3 -bottom-3 left-[7.5px] w-px bg-line2" />}
        <span className={`absolute top-2 left-1 size-2 border-[1.5px] ${mark}`} />
      </span>
      <button
        type="button"
        onClick={() => useCluster.getState().select(`event:${event.id}`)}
        className="min-h-6 pt-0.5 pb-1.5 text-left text-body underline-offset-2 wrap-anywhere hover:underline phone:min-h-11"
      >
        <span className={isInput || isLast ? 'font-[650]' : ''}>{lead}</span> <span className="text-t2">{rest}</span>
      </button>
    </li>
  );
}
