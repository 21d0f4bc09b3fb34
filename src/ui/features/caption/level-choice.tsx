/** Chooses how much detail captions have. */

import { t } from '@lingui/core/macro';
import { useId } from 'react';
import { narratorLevels } from '../../narration/levels.ts';
import { changeSettings, type NarratorLevel, useSettings } from '../../state/settings.ts';

const LEVEL_NAMES: Readonly<Record<NarratorLevel, string>> = {
  beginner: t`Beginner`,
  user: t`Docker user`,
  engineer: t`Engineer`,
};

export function LevelChoice() {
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
