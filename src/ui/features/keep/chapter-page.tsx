/** One chapter: its title, recap, picture and commands, the teacher's words, and what it can become. */
import { t } from '@lingui/core/macro';
import { Merge, Play } from 'lucide-react';
import { type ComponentProps, type JSX, useState } from 'react';
import { parseMove } from '../../../course/format/move.ts';
import { type Draft, type DraftChapter, joinTarget, labelsOf } from '../../../course/keep/draft.ts';
import type { ChapterChange } from '../../../course/keep/edits.ts';
import { answerOf, type ChapterResult, transcriptOf, wrongAnswersOf } from '../../../course/keep/write-lesson.ts';
import { Button } from '../../components/button.tsx';
import { CommandBlock } from '../../components/command-block.tsx';
import { card, well } from '../../components/surfaces.ts';
import { ChapterButtons } from '../../player/handout/hand-out-buttons.tsx';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { ChapterPicture } from './chapter-picture.tsx';
import { changeChapter, joinChapter, useKeep } from './keep-state.ts';
import { GoalList, PredictionFields } from './student-forms.tsx';

interface Props {
  draft: Draft;
  chapter: DraftChapter;
  exits: ComponentProps<typeof ChapterButtons>;
}

export function ChapterPage({ draft, chapter, exits }: Props): JSX.Element {
  const { key, title, words, form, isTicked, asked, moves } = chapter;
  const replayed = useKeep((state) => state.replayed);
  const isWriting = useKeep((state) => state.isWriting);
  const [played, setPlayed] = useState({ key, times: 0 });
  const result = isTicked ? replayed?.chapters.get(key) : undefined;
  const change = (fields: ChapterChange, field?: string): void => changeChapter(key, fields, field);
  const formButton = (wanted: DraftChapter['form'], label: string): JSX.Element => (
    <Button
      aria-pressed={form === wanted}
      disabled={!isTicked || (moves.length === 0 && !(asked && wanted === 'prediction'))}
      onClick={() => change({ form: form === wanted ? 'plain' : wanted })}
    >
      {label}
    </Button>
  );
  const plays = played.key === key ? played.times : 0;
  const recap = asked ? asked.answer : (result?.recap ?? []);
  const pictured = result ?? replayed?.chapters.values().next().value;
  return (
    <section
      aria-label={t`Chapter`}
      className={`${card} flex min-h-0 flex-col gap-2 overflow-y-auto px-5 pt-3 pb-4 phone:px-3`}
    >
      <div className="flex-none">
        <div className="flex items-center gap-2">
          <input
            aria-label={t`Chapter title`}
            maxLength={200}
            value={title}
            onChange={({ target }) => change({ title: target.value }, 'title')}
            className="-ml-1 min-w-0 flex-1 rounded-control bg-transparent px-1 text-heading font-bold text-ellipsis hover:bg-raise phone:min-h-11"
          />
          <Button
            variant="quiet"
            icon={Merge}
            disabled={!isTicked || !joinTarget(draft, key)}
            tooltip={t`Make this part of the chapter before it`}
            onClick={() => joinChapter(key)}
          >
            {t`Join`}
          </Button>
        </div>
        <p className="min-h-5 text-prominent text-t2">
          {isTicked ? <InlineText text={recap.join(' ')} /> : t`This is not part of the lesson.`}
        </p>
      </div>
      {/* The frame stays, because loading it again would replay the whole lesson. */}
      <div
        className={`relative flex min-h-28 flex-1 overflow-hidden rounded-control bg-stage phone:h-60 phone:flex-none ${result ? '' : 'invisible'}`}
      >
        {replayed && pictured && (
          <ChapterPicture link={replayed.link} chapter={chapter} replayed={pictured} plays={plays} />
        )}
      </div>
      {isTicked && form === 'prediction' && asked?.commands && <Transcript chapter={chapter} result={result} />}
      {isTicked && form === 'prediction' ? (
        <PredictionFields
          chapter={chapter}
          right={(asked?.answer ?? (result && answerOf(result)))?.[0] ?? ''}
          wrong={wrongAnswersOf(chapter, result)}
          onChange={(prediction, field) => change({ prediction }, field)}
        />
      ) : isTicked && form === 'exercise' ? (
        <GoalList tried={result?.tried} />
      ) : (
        <Transcript chapter={chapter} result={result} />
      )}
      <textarea
        aria-label={t`Your own words`}
        placeholder={form === 'exercise' ? t`Describe the task in your own words` : t`Add your own words`}
        rows={2}
        maxLength={3000}
        value={words}
        onChange={({ target }) => change({ words: target.value }, 'words')}
        className={`${well} flex-none resize-none px-3 py-1.5 placeholder:text-t3`}
      />
      <div className="flex flex-none flex-wrap items-center gap-2">
        <Button
          icon={Play}
          disabled={!result || moves.length === 0}
          onClick={() => setPlayed({ key, times: plays + 1 })}
        >
          {t`Play this step`}
        </Button>
        {formButton('prediction', t`Ask for a prediction`)}
        {formButton('exercise', t`Make it an exercise`)}
        <span className="ml-auto flex gap-1" inert={isWriting}>
          <ChapterButtons {...exits} disabled={exits.disabled || !isTicked} />
        </span>
      </div>
    </section>
  );
}

/** The commands with their output, and the other actions by their names. */
function Transcript({
  chapter,
  result,
}: {
  chapter: DraftChapter;
  result: ChapterResult | undefined;
}): JSX.Element | null {
  const outputs = [...(result?.commands ?? [])];
  const lines = chapter.moves.flatMap((text) => {
    const move = parseMove(text);
    if (move.kind !== 'command') return labelsOf({ moves: [text] }).map((label) => `# ${label}`);
    const output = outputs[0]?.command === move.command ? outputs.shift()!.output : [];
    return transcriptOf([{ ...move, output }]);
  });
  lines.push(...(chapter.asked?.commands?.trim().split('\n') ?? []));
  if (lines.length === 0) return null;
  return (
    <CommandBlock
      key={chapter.key}
      tabIndex={0}
      role="group"
      aria-label={t`Commands`}
      className="max-h-[max(96px,17dvh)] flex-none overflow-auto px-3.5 py-2"
    >
      <pre translate="no" className="font-mono text-small">
        {[...lines.entries()].map(([index, line]) => {
          const [, prompt, rest] = /^([\w-]+ \$ )?(.*)$/s.exec(line)!;
          return (
            <div key={index}>
              <span className="text-good">{prompt}</span>
              {rest || ' '}
            </div>
          );
        })}
      </pre>
    </CommandBlock>
  );
}
