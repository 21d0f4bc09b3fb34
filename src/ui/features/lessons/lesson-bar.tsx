/** On a phone, shows the current step above the panel that has replaced the lesson, with a Next button once it is done. */

import { t } from '@lingui/core/macro';
import { usePanels } from '../../state/panels.ts';
import { nextStep } from './lesson-state.ts';
import { canContinue, useLesson } from './lesson-store.ts';

export default function LessonBar() {
  const title = useLesson(({ lesson, stepIndex }) => lesson?.steps[stepIndex]?.title);
  const isDone = useLesson(canContinue);
  if (title === undefined) return null;
  return (
    <div className="flex h-11 flex-none items-stretch border-b border-line bg-chrome">
      <button
        type="button"
        onClick={() => usePanels.getState().set({ sheet: 'lesson', sheetUp: true, browserOpen: false })}
        className="min-w-0 flex-1 truncate px-[14px] text-left font-[650]"
      >
        {title}
      </button>
      {isDone && (
        <button type="button" onClick={nextStep} className="flex-none bg-accent px-5 font-semibold text-on-inverse">
          {t`Next`}
        </button>
      )}
    </div>
  );
}
