/** Lists the differences when saved work replays with another outcome. */
import { plural, t } from '@lingui/core/macro';
import { useState } from 'react';
import type { ReplayDifference } from '../../../protocol/replay.ts';
import { Button } from '../../components/button.tsx';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { differenceTexts } from './difference-text.ts';

const SHOWN_AT_FIRST = 3;

export function ReplayDifferences({ differences }: { differences: readonly ReplayDifference[] }) {
  const [showsAll, setShowsAll] = useState(false);
  const texts = differenceTexts(differences);
  const shown = showsAll ? texts : texts.slice(0, SHOWN_AT_FIRST);
  const hidden = texts.length - shown.length;
  return (
    <div className="min-w-0 flex-1 py-[6px]">
      <div role="status">
        <p className="font-semibold">{t`This cluster turned out differently`}</p>
        <p className="text-t2">{t`It was saved before a change to the simulator. You can keep working with it.`}</p>
      </div>
      <ScrollRegion name={t`What differs`} className="mt-1 max-h-[30dvh] overflow-y-auto">
        <ul className="list-disc pl-5 break-words">
          {shown.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </ScrollRegion>
      {hidden > 0 && (
        <Button className="mt-2" onClick={() => setShowsAll(true)}>
          {plural(hidden, { one: 'Show # more', other: 'Show # more' })}
        </Button>
      )}
    </div>
  );
}
