/** The closing screen of an incident (a troubleshooting exercise): time, points, review of the fix, and link. */
import { plural, t } from '@lingui/core/macro';
import { Link } from 'lucide-react';
import { type JSX, useState } from 'react';
import { isIncident } from '../../../course/incidents/incident.ts';
import type { Judgement } from '../../../course/incidents/review.ts';
import { Button } from '../../components/button.tsx';
import { copyText } from '../../components/copy-text.ts';
import { useIncident } from '../../player/play/incident-store.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { urlWithLesson } from '../../state/requested-session.ts';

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

const headings: Record<Judgement, string> = {
  fix: t`Fixed the cause`,
  workaround: t`Worked around it`,
  step: t`Other changes`,
  harmful: t`Harmful`,
  unneeded: t`Not needed`,
};

/** Lists the changes that the learner made, grouped by whether they helped. */
function IncidentReview(): JSX.Element | null {
  const lesson = useLesson((state) => state.lesson);
  const { before, fix, result } = useIncident();
  if (!lesson || !isIncident(lesson)) return null;
  if (!before)
    return <p>{t`This saved cluster has no record of how the problem began, so its fix cannot be reviewed.`}</p>;
  if (result?.wasRewound)
    return (
      <p>{t`You went back to a time before the report. A real swarm cannot do that, so there is no fix to review.`}</p>
    );
  if (!fix) return null;
  const { summary, items } = lesson.review(fix);
  return (
    <>
      <p className="font-semibold">
        <InlineText text={summary} />
      </p>
      {[...new Set(items.map(({ is }) => is))].map((judgement) => (
        <section key={judgement} aria-label={headings[judgement]}>
          <h4 className={`text-small font-semibold ${judgement === 'harmful' ? 'text-danger' : 'text-accent'}`}>
            {headings[judgement]}
          </h4>
          <ul className="list-disc space-y-1 pl-5 text-prominent marker:text-t2">
            {items
              .filter(({ is }) => is === judgement)
              .map(({ text }) => (
                <li key={text}>
                  <InlineText text={text} />
                </li>
              ))}
          </ul>
        </section>
      ))}
    </>
  );
}
