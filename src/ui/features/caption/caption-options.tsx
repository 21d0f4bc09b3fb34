/** The caption's part of the More menu: its level of detail, and the rule behind the current step with its source. */

import { t } from '@lingui/core/macro';
import { useId } from 'react';
import { narratorLevels } from '../../narration/levels.ts';
import { RuleLine } from '../../narration/rule-line.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { eventWithId } from '../../state/event-log.ts';
import { changeSettings, type NarratorLevel, useSettings } from '../../state/settings.ts';
import { useShownStory } from '../../state/stories.ts';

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

const LEVEL_NAMES: Readonly<Record<NarratorLevel, string>> = {
  beginner: t`Beginner`,
  user: t`Docker user`,
  engineer: t`Engineer`,
};

function LevelChoice() {
  const level = useSettings((state) => state.narratorLevel);
  const name = useId();
  return (
    <fieldset>
      <legend className="mb-1 font-[650]">{t`Level of detail`}</legend>
      {narratorLevels.map((option) => (
        <label key={option.level} className="flex min-h-6 items-baseline gap-2 py-[3px] phone:min-h-11">
          <input
            type="radio"
            name={name}
            checked={level === option.level}
            onChange={() => changeSettings({ narratorLevel: option.level })}
            className="accent-accent"
          />
          <span className="whitespace-nowrap">{LEVEL_NAMES[option.level]}</span>
          <span className="text-small text-t2">{option.about}</span>
        </label>
      ))}
    </fieldset>
  );
}
