/** Says that saved work has opened in place of a fresh lesson or sheet, and offers the fresh one. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button, CloseButton } from '../../components/button.tsx';
import { well } from '../../components/surfaces.ts';
import { forgetResumption, useActivity } from '../../state/activity/activity.ts';

export function ResumedNote(): JSX.Element | null {
  const startOver = useActivity((state) => state.resumed?.startOver);
  const note = useActivity((state) => state.note);
  if (!startOver && !note) return null;
  return (
    <div className={`${well} mx-4 mt-1.5 flex flex-none items-center gap-1 py-0.5 pl-2 text-small`}>
      <p role="status" className="min-w-0 flex-1 text-t2">
        {note || t`Your work is as you left it.`}
      </p>
      {startOver && (
        <Button
          data-destructive
          size="small"
          tooltip={t`This cluster stays in My work`}
          onClick={() => void startOver()}
        >
          {t`Start over`}
        </Button>
      )}
      <CloseButton aria-label={t`Dismiss`} onClick={forgetResumption} />
    </div>
  );
}
