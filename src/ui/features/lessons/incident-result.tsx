/** The closing screen of an incident (a troubleshooting exercise): time, points, review of the fix, and link. */
import { plural, t } from '@lingui/core/macro';
import { Link } from 'lucide-react';
import { type JSX, useState } from 'react';
import { Button } from '../../components/button.tsx';
import { copyText } from '../../components/copy-text.ts';
import { useIncident } from '../../player/play/incident-store.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { urlWithLesson } from '../../state/requested-session.ts';
import { IncidentReview } from './incident-review.tsx';

export function IncidentResult(): JSX.Element | null {
  const { result, wasShown, wrongGuesses, hints } = useIncident();
  const id = useLesson((state) => state.lesson?.id);
  const isAssigned = useLesson((state) => state.assigned !== null);
  const [copied, setCopied] = useState('');
  if (!result || id === undefined) return null;
  const seconds = Math.round(result.seconds);
  const { points } = result;
  const [guessCount, hintCount] = [wrongGuesses.length, hints.reduce((sum, count) => sum + count, 0)];
  return (
    <>
      <p>
        {points > 0 && <b>{plural(points, { one: '# point.', other: '# points.' })} </b>}
        {result.wasRewound
          ? t`Going back to a time before the report earns nothing.`
          : wasShown
            ? t`Fixed after ${seconds} s of simulated time, with the solution shown.`
            : t`Fixed after ${seconds} s of simulated time.`}{' '}
        {guessCount + hintCount > 0 && t`Wrong guesses: ${guessCount}. Hints: ${hintCount}.`}
      </p>
      <IncidentReview />
      {!isAssigned && (
        <p className="flex flex-wrap items-center gap-2">
          <Button icon={Link} onClick={() => void copyText(urlWithLesson(id, location.href)).then(setCopied)}>
            {t`Copy the link to this exercise`}
          </Button>
          <span role="status" className="text-small text-t2">
            {copied}
          </span>
        </p>
      )}
    </>
  );
}
