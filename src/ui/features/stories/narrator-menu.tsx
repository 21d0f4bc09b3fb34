/** About the sentence above the stage: for whom it is said, the rule that it follows with its source, and what is simplified. */
import { t } from '@lingui/core/macro';
import { MessageSquareText } from 'lucide-react';
import { Suspense, useEffect, useId, useRef, useState } from 'react';
import { part } from '../../components/part.tsx';
import { eventWithId } from '../../state/event-log.ts';
import { useWorld } from '../../state/world.ts';

const LevelChoice = part(async () => ({ default: (await import('./level-choice.tsx')).LevelChoice }));
const RuleLine = part(async () => ({ default: (await import('../../narration/rule-line.tsx')).RuleLine }));

export function NarratorMenu({ event }: { event: number }) {
  const [isOpen, setOpen] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const panel = useId();
  useEffect(() => {
    if (!isOpen) return;
    const close = (happened: Event) => {
      if (
        happened instanceof KeyboardEvent ? happened.key === 'Escape' : !box.current?.contains(happened.target as Node)
      )
        setOpen(false);
    };
    addEventListener('pointerdown', close);
    addEventListener('keydown', close);
    return () => {
      removeEventListener('pointerdown', close);
      removeEventListener('keydown', close);
    };
  }, [isOpen]);
  const told = isOpen ? eventWithId(useWorld.getState().events.list, event) : undefined;
  return (
    <div ref={box} className="relative flex-none">
      <button
        type="button"
        aria-expanded={isOpen}
        aria-controls={panel}
        aria-label={t`About this sentence`}
        title={t`For whom it is said, its rule, its source`}
        onClick={() => setOpen(!isOpen)}
        className="inline-flex size-8 items-center justify-center rounded-control text-t2 hover:bg-raise hover:text-t1 max-[720px]:size-11"
      >
        <MessageSquareText size={17} strokeWidth={1.75} aria-hidden="true" />
      </button>
      {isOpen && (
        <div
          id={panel}
          className="absolute top-full right-0 z-30 mt-1 w-[340px] max-w-[calc(100vw-24px)] border border-line2 bg-chrome p-4 text-body font-normal shadow-[0_8px_24px_#0006]"
        >
          <Suspense fallback={null}>
            <LevelChoice />
          </Suspense>
          {told ? (
            <>
              <button
                type="button"
                onClick={() => {
                  setOpen(false);
                  useWorld.getState().select(`event:${told.id}`);
                }}
                className="mt-3 h-8 rounded-control border border-line2 px-3 text-small hover:bg-raise max-[720px]:h-11"
              >
                {t`Why did this happen?`}
              </button>
              <Suspense fallback={null}>
                <RuleLine event={told} />
              </Suspense>
            </>
          ) : (
            <p className="mt-3 text-small text-t2">{t`Nothing has happened yet that follows a rule.`}</p>
          )}
        </div>
      )}
    </div>
  );
}
