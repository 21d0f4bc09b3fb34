/**
 * Offers the course's first lesson until the visitor has opened a lesson: in the top bar, and by a notice once they have
 * killed the leader and seen the outcome, since the page has no next step for them then.
 */

import { t } from '@lingui/core/macro';
import { GraduationCap } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { FIRST_LESSON } from '../../../course/first-lesson.ts';
import { Button, CloseButton } from '../../components/button.tsx';
import { NOTICES_ID, noticeCard } from '../../components/notice-card.ts';
import { requestActivity } from '../../state/activity/switching.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { useHasLessonColumn } from '../../state/guide.ts';
import { useMedia } from '../../state/hooks.ts';
import { readSetting, writeSetting } from '../../state/settings.ts';
import { onCommandRun } from '../../state/worker-client.ts';
import { useWorkspace } from '../../state/workspace.ts';

/** The setting that records that a lesson has been opened. Its name is public, so it must not change. */
const INTRO_OFFERED_KEY = 'swarmscope.tour';

const startIntro = (): void => void requestActivity({ kind: 'lesson', lesson: FIRST_LESSON });

function showsRecapOfFailover({ snapshot }: ClusterState): boolean {
  const story = snapshot?.story;
  return story?.phase.is === 'recap' && !story.beganByItself && story.steps.includes('leader-fails');
}

export function IntroOffer() {
  const isDue = useCluster(showsRecapOfFailover);
  const isPhone = useIsPhone();
  const hasLesson = useHasLessonColumn();
  // The name of an imported stack and its Assumptions button need the space.
  const isImported = useCluster((state) => state.start?.imported !== undefined);
  // Someone who works on a project has found their way in.
  const hasProject = useWorkspace(({ isOpen, project }) => isOpen && project !== null);
  const hasSpaceForLongLabel = useMedia('(min-width: 1260px)');
  useEffect(() => {
    if (hasLesson) writeSetting(INTRO_OFFERED_KEY, 'offered');
  }, [hasLesson]);
  if (hasLesson || isImported || hasProject || readSetting(INTRO_OFFERED_KEY) !== null) return null;
  return (
    <>
      <Button
        tooltip={t`New to Swarm? Kill a container, kill the leader, follow a request and roll out an update.`}
        aria-label={hasSpaceForLongLabel ? t`Take the 10-minute intro` : undefined}
        onClick={startIntro}
        // On a phone the notice would cover the time bar, so the button draws the eye instead.
        variant={isDue && isPhone ? 'primary' : 'inviting'}
        icon={GraduationCap}
        className="mr-1 phone:mr-0 phone:rounded-[13px] phone:border-5 phone:border-transparent phone:bg-clip-padding phone:px-1.5"
      >
        {hasSpaceForLongLabel ? t`10-minute intro` : t`Intro`}
      </Button>
      <IntroNotice isDue={isDue && !isPhone} />
    </>
  );
}

function IntroNotice({ isDue }: { isDue: boolean }): JSX.Element | null {
  const [isDismissed, setDismissed] = useState(false);
  // It lies over the terminal, where it would cover a command's output.
  useEffect(() => (isDue ? onCommandRun(() => setDismissed(true)) : undefined), [isDue]);
  const notices = document.getElementById(NOTICES_ID);
  if (!isDue || isDismissed || !notices) return null;
  return createPortal(
    <aside aria-label={t`Intro`} className={`${noticeCard} items-center`}>
      <p role="status">{t`What has just happened?`}</p>
      <Button variant="primary" icon={GraduationCap} onClick={startIntro}>{t`Start the intro`}</Button>
      <CloseButton aria-label={t`Dismiss`} onClick={() => setDismissed(true)} />
    </aside>,
    notices,
  );
}
