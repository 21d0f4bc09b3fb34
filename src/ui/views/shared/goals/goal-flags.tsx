/**
 * Flags what an exercise's goal still lacks, above each service, and above each node on the large cluster's map. Node
 * cards place their own flags, with `placeLabels`.
 */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useGoalFlags } from '../../../state/goal-flags.ts';
import { useTools } from '../../../state/tools.ts';
import { useObjectBoxes } from '../objects/object-boxes.ts';
import { GoalFlagText } from './goal-flag-text.tsx';

/** An object that is narrower than this, in pixels, has no room for a flag. */
const MIN_WIDTH = 110;

export default function GoalFlags(): JSX.Element | null {
  const isMap = useTools((state) => state.move !== null);
  const flags = useGoalFlags((state) => state.flags).filter(({ on }) => isMap || on.startsWith('service:'));
  const boxes = useObjectBoxes();
  if (flags.length === 0) return null;
  return (
    <section
      aria-label={t`Still missing`}
      className="pointer-events-none absolute inset-0 z-1 overflow-hidden text-small"
    >
      {flags.map(({ on, text }) => {
        const box = boxes.get(on);
        if (!box || box.w < MIN_WIDTH) return null;
        return (
          <div
            key={on}
            className="absolute flex -translate-y-full justify-center"
            style={{ left: box.x, top: box.y + 3, width: box.w }}
          >
            <GoalFlagText text={text} />
          </div>
        );
      })}
    </section>
  );
}
