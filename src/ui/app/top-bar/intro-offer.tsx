/** Offers the course's first lesson until the visitor has opened a lesson. */

import { t } from '@lingui/core/macro';
import { GraduationCap } from 'lucide-react';
import { useEffect } from 'react';
import { FIRST_LESSON } from '../../../course/first-lesson.ts';
import { Button } from '../../components/button.tsx';
import { requestActivity } from '../../state/activity/switching.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useHasLessonColumn } from '../../state/guide.ts';
import { useMedia } from '../../state/hooks.ts';
import { readSetting, writeSetting } from '../../state/settings.ts';

/** The setting that records that a lesson has been opened. Its name is public, so it must not change. */
const INTRO_OFFERED_KEY = 'swarmscope.tour';

export function IntroOffer() {
  const hasLesson = useHasLessonColumn();
  // The name of an imported stack and its Assumptions button need the space.
  const isImported = useCluster((state) => state.start?.imported !== undefined);
  const hasSpaceForLongLabel = useMedia('(min-width: 1260px)');
  useEffect(() => {
    if (hasLesson) writeSetting(INTRO_OFFERED_KEY, 'offered');
  }, [hasLesson]);
  if (hasLesson || isImported || readSetting(INTRO_OFFERED_KEY) !== null) return null;
  return (
    <Button
      tooltip={t`New to Swarm? Kill a container, kill the leader, follow a request and roll out an update.`}
      aria-label={hasSpaceForLongLabel ? t`Take the 10-minute intro` : undefined}
      onClick={() => void requestActivity({ kind: 'lesson', lesson: FIRST_LESSON })}
      variant="inviting"
      icon={GraduationCap}
      className="mr-1 phone:mr-0 phone:rounded-[13px] phone:border-5 phone:border-transparent phone:bg-clip-padding phone:px-1.5"
    >
      {hasSpaceForLongLabel ? t`10-minute intro` : t`Intro`}
    </Button>
  );
}
