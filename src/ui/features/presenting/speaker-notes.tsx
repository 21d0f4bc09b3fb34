/** The pop-up window with the speaker notes: what to say now, what the next click does, and where to jump to. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { plainText, textsOf } from '../../../course/format/blocks.ts';
import { blocksOf } from '../../../course/format/lesson.ts';
import { questionAt, type Talk, type TalkPosition } from '../../../course/talks/talk.ts';
import { dispatchClick } from '../../actions/clicker.ts';
import { Button } from '../../components/button.tsx';
import { listRow } from '../../components/control-classes.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { RightAnswer } from './answers.tsx';
import { jumpMenuSections } from './destinations.ts';
import { dueExperiment, hasStep, usePresenter } from './presenter-state.ts';

/** Returns the notes for a position of a talk. The notes of a whole scene come with its first step. */
function notesAt({ stops }: Talk, { stop: index, step }: TalkPosition): string[] {
  const stop = stops[index]!;
  const blocks = [
    ...(step === 0 ? stop.notes : []),
    ...(stop.kind === 'scene' ? blocksOf(stop.scene.steps[step]!) : []),
  ];
  return blocks.flatMap(textsOf).map(plainText);
}

function nextText(talk: Talk, now: TalkPosition, next: TalkPosition | undefined): string {
  if (!next) return t`That was the last step.`;
  const stop = talk.stops[next.stop]!;
  if (next.stop === now.stop && stop.kind !== 'scene') return t`Next: the answer`;
  const note = next.stop === now.stop && stop.kind === 'scene' ? stop.scene.steps[next.step]!.title : stop.title;
  return t`Next: ${note}`;
}

export function SpeakerNotes(): JSX.Element {
  const state = usePresenter();
  const { talk, positions, at } = state;
  const position = positions[at];
  return (
    <main className="min-h-dvh bg-card p-5 text-[20px] leading-[28px] text-t1">
      {state.blank && <p role="status" className="mb-3 font-bold text-danger">{t`The screen is blank.`}</p>}
      {talk && position ? (
        <CurrentNotes talk={talk} at={at} />
      ) : (
        <h1 className="mb-3 text-heading font-[650]">{t`Choose a scene`}</h1>
      )}
      {jumpMenuSections(state).map(({ title, items }) => (
        <section key={title} className="mb-4 text-body">
          <h2 className="border-b border-line pb-1 font-[650]">{title}</h2>
          {items.map(({ id, label, shortcut, checked, onAction }) => (
            <button
              key={id}
              type="button"
              aria-current={checked ? 'true' : undefined}
              onClick={onAction}
              className={`${listRow} flex w-full justify-between gap-2 p-2 aria-[current]:bg-accent-soft aria-[current]:font-[650]`}
            >
              {label} <span className="font-mono text-t3">{shortcut}</span>
            </button>
          ))}
        </section>
      ))}
      <p className="text-small text-t2">
        {t`PageDown: next step. PageUp: previous step. B or period: blank screen. S: spotlight on the selection or the pointer.`}
      </p>
    </main>
  );
}

function CurrentNotes({ talk, at }: { talk: Talk; at: number }): JSX.Element {
  const positions = usePresenter((state) => state.positions);
  const position = positions[at]!;
  const { title, minutes } = talk.stops[position.stop]!;
  // The notes and the answer are about the scene's own cluster.
  const isImprovising = usePresenter(({ status }) => status === 'improvising');
  const predict = !isImprovising && questionAt(talk, position);
  const opensExperiment = usePresenter((state) => dueExperiment(state) !== undefined);
  const next = opensExperiment ? t`Next: the experiment` : nextText(talk, position, positions[at + 1]);
  const notes = isImprovising ? [] : notesAt(talk, position);
  return (
    <div className="mb-5 space-y-3">
      <h1 className="text-heading font-[650]">{title}</h1>
      {minutes !== undefined && (
        <p className="text-body text-t2">{plural(minutes, { one: '# minute', other: '# minutes' })}</p>
      )}
      {predict && (
        <>
          <p className="font-semibold">
            <InlineText text={predict.question} />
          </p>
          <RightAnswer predict={predict} />
        </>
      )}
      {[...notes.entries()].map(([index, note]) => (
        <p key={index}>{note}</p>
      ))}
      <p className="text-t2">{isImprovising ? t`Page Down returns to the scene.` : next}</p>
      <p className="flex gap-3">
        <Button size="large" disabled={!hasStep('back')} onClick={() => dispatchClick('back')}>{t`Back`}</Button>
        <Button size="large" disabled={!hasStep('next')} onClick={() => dispatchClick('next')}>{t`Next step`}</Button>
      </p>
    </div>
  );
}
