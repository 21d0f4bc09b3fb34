/** The caption's part of the More menu: its level of detail, and the rule behind the current step with its source. */

import { t } from '@lingui/core/macro';
import { RuleLine } from '../../narration/rule-line.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { eventWithId } from '../../state/event-log.ts';
import { useShownStory } from '../../state/stories.ts';
import { LevelChoice } from './level-choice.tsx';

export default function CaptionOptions() {
  const story = useShownStory();
  const event = story && eventWithId(useCluster.getState().events.list, story.cause);
  return (
    <div className="w-[320px] max-w-full text-body">
      <LevelChoice />
      {event ? (
        <RuleLine event={event} />
      ) : (
        <p className="mt-3 text-small text-t2">{t`While the caption explains a change, the rule behind each step appears here with its source.`}</p>
      )}
    </div>
  );
}
