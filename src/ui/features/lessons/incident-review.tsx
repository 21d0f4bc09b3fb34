/** Lists the changes that the learner made in a troubleshooting exercise, grouped by whether they helped. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { isIncident } from '../../../course/incidents/incident.ts';
import type { Judgement } from '../../../course/incidents/review.ts';
import { useIncident } from '../../player/play/incident-store.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';

const headings: Record<Judgement, string> = {
  fix: t`Fixed the cause`,
  workaround: t`Worked around it`,
  step: t`Other changes`,
  harmful: t`Harmful`,
  unneeded: t`Not needed`,
};

export function IncidentReview(): JSX.Element | null {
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
          <ul className="list-disc space-y-1 pl-5 text-lens marker:text-t2">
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
