/** Edits a lesson's Markdown. Each change is saved and validated at once, and the line of an error is marked. */
import { plural, t } from '@lingui/core/macro';
import { type JSX, useMemo, useRef, useState } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { mistakeLine } from '../../../course/format/lesson-formats.ts';
import { Button, CloseButton } from '../../components/button.tsx';
import { presentLesson } from '../../player/handout/present-lesson.ts';
import { PlaytestReport } from '../../player/playtest/playtest-report.tsx';
import { downloadLesson } from '../../player/store/download-lesson.ts';
import { draftProblem, useUserLessons } from '../../player/store/user-lessons.ts';
import { changeSource, closeEditor, previewLesson, useEditedLesson } from './edited-lesson.ts';

/** The text area lies over an invisible copy of its text that carries the line numbers, so both must wrap alike. */
const textClasses = 'font-mono text-small leading-5 whitespace-pre-wrap wrap-anywhere';

export default function SourceEditor(): JSX.Element | null {
  const lesson = useEditedLesson((state) => state.lesson);
  return lesson && <Editor lesson={lesson} source={lesson.source ?? ''} />;
}

function Editor({ lesson, source }: { lesson: Lesson; source: string }): JSX.Element {
  const isLost = useUserLessons((state) => state.isLost);
  const textArea = useRef<HTMLTextAreaElement>(null);
  const rows = useRef<HTMLDivElement>(null);
  const [playtestedSource, setPlaytestedSource] = useState<string | null>(null);
  const problem = draftProblem(lesson);
  const errorLine = useMemo(() => (problem === null ? null : mistakeLine(source)), [problem, source]);
  const hasReport = playtestedSource === source && problem === null;
  const lines = source.split(/\r\n?|\n/);
  const stepCount = lesson.steps.length;
  const goToLine = (line: number): void => {
    const start = lines.slice(0, line - 1).reduce((offset, text) => offset + text.length + 1, 0);
    textArea.current?.focus({ preventScroll: true });
    textArea.current?.setSelectionRange(start, start);
    rows.current?.children[line - 1]?.scrollIntoView({ block: 'center' });
  };
  const present = (): void => {
    closeEditor();
    void presentLesson(lesson);
  };
  return (
    <section aria-label={t`Lesson editor`} className="flex min-h-0 flex-1 flex-col">
      <header className="flex flex-none items-center gap-3 px-5 py-2 phone:px-3.5 phone:py-0">
        <h2 className="min-w-0 flex-1 truncate font-semibold">{lesson.title}</h2>
        <CloseButton aria-label={t`Save and close the editor`} onClick={closeEditor} />
      </header>
      <div className="min-h-0 flex-1 overflow-y-auto border-y border-line bg-well focus-within:border-accent">
        <div className="relative min-h-full py-2">
          <div ref={rows} translate="no" aria-hidden="true" className={textClasses}>
            {lines.map((text, index) => {
              const number = index + 1;
              const hasError = number === errorLine;
              return (
                <div key={number} className={`flex ${hasError ? 'bg-danger/15' : ''}`}>
                  <span className="w-10 flex-none pr-2 text-right whitespace-nowrap text-t3">{number}</span>
                  <span className="invisible min-w-0 flex-1 pr-2">{text}</span>
                </div>
              );
            })}
          </div>
          <textarea
            ref={textArea}
            aria-label={t`Markdown of the lesson`}
            aria-invalid={problem !== null}
            spellCheck={false}
            autoCapitalize="off"
            value={source}
            onChange={({ target }) => changeSource(target.value)}
            className={`absolute inset-0 size-full resize-none overflow-hidden bg-transparent py-2 pr-2 pl-10 text-t1 outline-none ${textClasses}`}
          />
        </div>
      </div>
      <footer className="flex flex-none flex-wrap items-center gap-2 px-5 py-2.5 phone:px-3.5">
        <p role="status" className={`basis-full text-small wrap-anywhere ${problem ? 'text-danger' : 'text-t2'}`}>
          {problem ??
            (!hasReport &&
              plural(stepCount, { one: '# step, no syntax errors.', other: '# steps, no syntax errors.' }))}{' '}
          {isLost && t`This browser cannot store the lesson. Save it as a file.`}
        </p>
        {hasReport && <PlaytestReport title={lesson.title} file={source} onGoTo={goToLine} />}
        {errorLine === null ? (
          <Button variant="primary" disabled={problem !== null} onClick={() => void previewLesson()}>
            {t`Preview`}
          </Button>
        ) : (
          <Button onClick={() => goToLine(errorLine)}>{t`Go to line ${errorLine}`}</Button>
        )}
        <Button disabled={problem !== null} onClick={present}>{t`Present`}</Button>
        <Button disabled={problem !== null} onClick={() => setPlaytestedSource(source)}>{t`Play the solution`}</Button>
        <Button
          onClick={() => {
            downloadLesson(lesson);
            setPlaytestedSource(source);
          }}
        >{t`Save as a file`}</Button>
      </footer>
    </section>
  );
}
