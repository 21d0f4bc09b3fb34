/** The sentence above the stage; also what a screen reader hears of the running world. */
import { t } from '@lingui/core/macro';
import { useEffect, useState } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { retrying } from '../../../worker/retrying.ts';
import {
  type Headline,
  HOLD_MS,
  headlineOfMoment,
  invitation,
  type Narration,
  narrate,
  type Subject,
} from '../../narration/headline.ts';
import { atLevel } from '../../narration/levels.ts';
import { eventWithId } from '../../state/event-log.ts';
import { useMedia } from '../../state/hooks.ts';
import { isBeside } from '../../state/is-beside.ts';
import { usePanels } from '../../state/panels.ts';
import { eventsShown, isPast, subscribeToEvents, useWorld } from '../../state/world.ts';
import { NarratorMenu } from './narrator-menu.tsx';

const nothingYet: Headline = { lead: t`The swarm starts.`, rest: '', weight: 0, event: 0, at: 0 };
/** The page's own invitation, unless a lesson or a lecturer says what to do. */
function welcome(snapshot: Snapshot, isTouch: boolean, subject: Subject): Headline {
  const { lesson, presenting } = usePanels.getState();
  if (lesson === null && !presenting) return invitation(snapshot, isTouch, subject);
  const lead = `${useWorld.getState().start?.title ?? t`A lesson`}.`;
  return { ...nothingYet, lead, at: snapshot.now };
}

/** Is there a finger instead of a keyboard? The frame of a comparison is narrow on a wide page. */
const isTouched = (): boolean =>
  matchMedia('(pointer: coarse)').matches || (matchMedia('(max-width: 720px)').matches && !isBeside());

const quiet: Narration = { headline: nothingYet, waiting: null };

export function Caption({ className, phone }: { className: string; phone: boolean }) {
  const headline = useHeadline();
  const level = usePanels((state) => state.narratorLevel);
  const event = eventWithId(useWorld.getState().events.list, headline.event);
  const ruleOf = useRules(level === 'beginner');
  const { lead, rest } = atLevel(headline, event, level, (event && ruleOf?.(event)?.plain) ?? '');
  // The line has one height whatever it says: the stage under it must not move.
  const length = lead.length + rest.length;
  const isTight = useMedia('(max-width: 1240px)');
  const size = phone
    ? length > 80
      ? 'text-body leading-[17px]'
      : 'text-[18px] leading-6'
    : length > (isTight ? 40 : 66)
      ? 'text-[16px] leading-5'
      : 'text-narrator';
  return (
    <div className={`${className} flex items-start gap-2`}>
      <p
        role="status"
        aria-live="polite"
        className={`${size} max-h-full min-w-0 flex-1 overflow-hidden font-[450] ${phone ? '' : 'text-balance'}`}
      >
        <b>{lead}</b> {rest}
      </p>
      {/* On a phone the help has the choice of level, and the inspector the rules. */}
      {!phone && <NarratorMenu event={headline.event} />}
    </div>
  );
}

type Rules = Pick<typeof import('../../narration/rules.ts'), 'ruleOf'>;

/** The rules in plain words, fetched for who reads them. */
function useRules(wanted: boolean): Rules['ruleOf'] | null {
  const [rules, setRules] = useState<Rules | null>(null);
  useEffect(() => {
    // Without them the sentence is said as to everybody.
    if (wanted)
      retrying(() => import('../../narration/rules.ts'))
        .then(setRules)
        .catch(() => {});
  }, [wanted]);
  return rules?.ruleOf ?? null;
}

/** What the page has said last, and how far it has heard. It outlives the line, which is made anew with each layout of the page. */
const now = { said: quiet, since: 0, seen: 0, world: -1, isPast: false };

/** Follows the events as they come. */
function useHeadline(): Headline {
  const [headline, setHeadline] = useState(now.said.headline);
  const subject = useWorld((state): Subject => (state.lens === 'network' ? 'network' : 'cluster'));
  useEffect(() => {
    // An invitation is for one lens and one layout.
    let isInvited = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const show = (next: Narration) => {
      if (next.headline !== now.said.headline) {
        now.since = performance.now();
        setHeadline(next.headline);
      }
      now.said = next;
      clearTimeout(timer);
      // What waits is said when the present headline has been on for long enough.
      if (next.waiting) timer = setTimeout(follow, Math.max(20, HOLD_MS - (performance.now() - now.since)));
    };
    const follow = () => {
      const state = useWorld.getState();
      const { snapshot, events, worldNumber } = state;
      if (!snapshot) return;
      const isNew = now.world !== worldNumber;
      const shown = eventsShown(state);
      const lastShown = shown.at(-1)?.id ?? 0;
      if (!isNew && (isPast(state) || now.isPast)) {
        now.isPast = isPast(state);
        if (lastShown === now.seen) return;
        now.seen = lastShown;
        const headline = headlineOfMoment(shown, snapshot, subject) ?? welcome(snapshot, isTouched(), subject);
        show({ headline, waiting: null });
        return;
      }
      if (isNew || (!isInvited && now.said.headline.event === 0)) {
        // What happened while the world was made is history, not news.
        if (isNew) now.seen = Math.max(snapshot.eventCount, events.list.at(-1)?.id ?? 0);
        now.world = worldNumber;
        show({ headline: welcome(snapshot, isTouched(), subject), waiting: null });
      }
      isInvited = true;
      const last = events.list.at(-1)?.id ?? 0;
      let first = events.list.length;
      while (first > 0 && (events.list[first - 1]?.id ?? 0) > now.seen) first -= 1;
      now.seen = Math.max(now.seen, last);
      if (first < events.list.length || now.said.waiting)
        show(narrate(now.said, events.list.slice(first), snapshot, performance.now() - now.since, subject));
    };
    follow();
    const stop = subscribeToEvents(follow);
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [subject]);
  return headline;
}
