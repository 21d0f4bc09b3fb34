/** For whom the narrator speaks; also in the help. */

import { t } from '@lingui/core/macro';
import { useId } from 'react';
import { narratorLevels } from '../../narration/levels.ts';
import type { NarratorLevel } from '../../state/panels.ts';
import { usePanels } from '../../state/panels.ts';

const readers: Readonly<Record<NarratorLevel, string>> = { beginner: 'beginner', user: 'user', engineer: 'engineer' };

export function LevelChoice() {
  const level = usePanels((state) => state.narratorLevel);
  const name = useId();
  return (
    <fieldset>
      <legend className="mb-1 font-[650]">{t`The narrator speaks to a`}</legend>
      {narratorLevels.map((one) => (
        <label key={one.level} className="flex items-baseline gap-2 py-[3px] max-[720px]:min-h-11">
          <input
            type="radio"
            name={name}
            checked={level === one.level}
            onChange={() => usePanels.getState().set({ narratorLevel: one.level })}
            className="accent-(--t1)"
          />
          {readers[one.level]}
          <span className="text-caption text-t2">{one.about}</span>
        </label>
      ))}
    </fieldset>
  );
}
