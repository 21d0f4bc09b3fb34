/** Worlds that were left earlier, to go on with one; those that can no longer be shown can be downloaded. */
import { t } from '@lingui/core/macro';
import { Download, Trash2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { KeptSummary } from '../../../../protocol/kept.ts';
import { openSession } from '../../../actions/shared-session.ts';
import { IconButton } from '../../../components/icon-button.tsx';
import { timeText } from '../../../narration/time-text.ts';
import { downloadKept, dropKept, keptWorlds } from './kept-worlds.ts';

export default function KeptList({ onOpened }: { onOpened: () => void }) {
  const [worlds, setWorlds] = useState<KeptSummary[]>([]);
  useEffect(() => {
    // A served cluster has none.
    keptWorlds().then(setWorlds, () => {});
  }, []);
  const shown = worlds.filter(({ inputs, aside }) => inputs > 0 || aside !== null);
  if (shown.length === 0) return null;
  const open = async ({ id, elsewhere }: KeptSummary) => {
    if (await openSession(elsewhere ? { copy: id } : { kept: [id] })) onOpened();
  };
  return (
    <section aria-labelledby="kept-worlds" className="mt-4">
      <h3 id="kept-worlds" className="mb-1 font-[650]">
        {t`Left earlier`}
      </h3>
      <ul className="border-t border-line">
        {shown.map((world) => (
          <li key={world.id} className="flex items-center border-b border-line">
            <button
              type="button"
              disabled={world.aside !== null}
              onClick={() => void open(world)}
              className="flex min-w-0 flex-1 flex-col px-3 py-[7px] text-left enabled:hover:bg-raise"
            >
              <span className="font-semibold">{world.title}</span>
              <span className="text-small text-t2">
                {world.aside ?? `${timeText(world.at, 0)}, ${agoText(world.savedAt)}`}
                {world.elsewhere && t` (open in another tab: opens a copy)`}
              </span>
            </button>
            <IconButton
              icon={Download}
              name={t`Download ${world.title}`}
              onClick={() => void downloadKept(world.id)}
              className="size-9"
            />
            {!world.elsewhere && (
              <IconButton
                icon={Trash2}
                name={t`Let ${world.title} go`}
                onClick={() => void dropKept(world.id).then(setWorlds)}
                className="size-9"
              />
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

function agoText(at: number): string {
  const minutes = Math.round((Date.now() - at) / 60_000);
  if (minutes < 1) return t`just now`;
  const words = new Intl.RelativeTimeFormat(t`en`);
  if (minutes < 60) return words.format(-minutes, 'minute');
  return minutes < 48 * 60
    ? words.format(-Math.round(minutes / 60), 'hour')
    : words.format(-Math.round(minutes / 1440), 'day');
}
