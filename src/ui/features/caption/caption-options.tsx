/** The level of detail of captions, step-by-step mode, and the rule behind the current caption with its source. */

import { t } from '@lingui/core/macro';
import { setStepByStep } from '../../actions/step-by-step.ts';
import { RuleLine } from '../../narration/rule-line.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { eventWithId } from '../../state/event-log.ts';
import { useShownStory, useStories } from '../../state/stories.ts';
import { LevelChoice } from './level-choice.tsx';

export default function CaptionOptions() {
  const stepByStep = useStories((state) => state.stepByStep);
  const story = useShownStory();
  const hasVirtualTime = useCapability('virtualTime');
  const event = story && eventWithId(useCluster.getState().events.list, story.cause);
  return (
    <div className="w-[320px] max-w-full text-body">
      <LevelChoice />
      {hasVirtualTime && (
        <label className="mt-2 flex min-h-6 items-center gap-2 phone:min-h-11">
          <input
            type="checkbox"
            checked={stepByStep}
            onChange={({ target }) => setStepByStep(target.checked)}
            className="accent-accent"
          />
          {t`Pause at each step`}
        </label>
      )}
      {event ? (
        <RuleLine event={event} />
      ) : (
        <p className="mt-3 text-small text-t2">{t`While the caption explains a change, the rule behind each step appears here with its source.`}</p>
      )}
    </div>
  );
}
