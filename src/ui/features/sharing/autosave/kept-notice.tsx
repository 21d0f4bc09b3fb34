/** Says what became of the world that was here before: it went on, another tab has it, or it cannot be shown. Nobody has to answer. */
import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import { useEffect } from 'react';
import { defaultStart } from '../../../../scenarios/starts.ts';
import { openSession } from '../../../actions/shared-session.ts';
import { IconButton } from '../../../components/icon-button.tsx';
import { timeText } from '../../../narration/time-text.ts';
import { type KeptNotice as Notice, usePanels } from '../../../state/panels.ts';
import { loadStart } from '../../../state/worker-client.ts';
import { useWorld } from '../../../state/world.ts';
import { takeNewVersion } from '../offline/offline.ts';
import { downloadKept } from './kept-worlds.ts';

const button =
  'h-8 flex-none rounded-control border border-line2 px-3 font-semibold whitespace-nowrap hover:bg-raise max-[720px]:h-11';

/** What merely tells goes by itself after so long. */
const SHOWN_MS = 20_000;

const close = (): void => usePanels.getState().set({ kept: null });

export default function KeptNotice() {
  const kept = usePanels((state) => state.kept);
  const worldNumber = useWorld((state) => state.worldNumber);
  const tells = kept?.is === 'here';
  useEffect(() => {
    if (!tells || worldNumber === 0) return;
    const timer = setTimeout(close, SHOWN_MS);
    return () => clearTimeout(timer);
  }, [tells, worldNumber]);
  // Whoever begins another world has done with this one.
  useEffect(
    () =>
      useWorld.subscribe((state, before) => {
        if (state.worldNumber !== before.worldNumber && before.worldNumber > 0) close();
      }),
    [],
  );
  const words = kept && wordsOf(kept);
  if (!kept || !words) return null;
  return (
    <aside
      aria-label={t`Your world`}
      className="fixed top-14 right-3 z-20 flex max-w-[min(420px,calc(100vw-24px))] flex-wrap items-center gap-x-3 gap-y-1 border border-line2 bg-chrome py-[6px] pr-1 pl-4 shadow-[0_4px_16px_#0004]"
    >
      <p role="status" className="max-w-[64ch]">
        {words}
      </p>
      <Buttons kept={kept} />
      <IconButton icon={X} name={t`Close this note`} onClick={close} className="size-8 max-[720px]:size-11" />
    </aside>
  );
}

function wordsOf(kept: Notice): string | null {
  switch (kept.is) {
    case 'here':
      return t`Here you were: ${kept.title}, ${timeText(kept.at, 1)}.`;
    case 'none':
      return kept.elsewhere === null ? null : t`The world you had is open in another tab. This tab has one of its own.`;
    case 'aside':
      return t`The world you had cannot be shown: ${kept.why} It is set aside.`;
    case 'failed':
      return t`This browser does not keep this world (${kept.why}): a reload begins anew. Share it to save it.`;
    case 'beside newer':
      return t`A newer version of this page has kept worlds here. They are left alone; this version keeps its own.`;
    case 'new version':
      return t`A newer version of this page is here. Your world goes on in it.`;
    case 'stopped':
      return null;
  }
}

function Buttons({ kept }: { kept: Notice }) {
  const start = useWorld((state) => state.start);
  if (kept.is === 'here')
    return (
      <>
        {start && start.name !== defaultStart && (
          <button type="button" className={button} onClick={() => void loadStart(defaultStart, { clients: true })}>
            {t`First world`}
          </button>
        )}
        <button type="button" className={button} onClick={() => start && void loadStart(start, { clients: true })}>
          {t`Start over`}
        </button>
      </>
    );
  if (kept.is === 'none' && kept.elsewhere !== null) {
    const { elsewhere } = kept;
    return (
      <button type="button" className={button} onClick={() => void openSession({ copy: elsewhere })}>
        {t`Open a copy here`}
      </button>
    );
  }
  if (kept.is === 'aside')
    return (
      <button type="button" className={button} onClick={() => void downloadKept(kept.id)}>
        {t`Download it`}
      </button>
    );
  if (kept.is === 'new version')
    return (
      <button type="button" className={button} onClick={() => void takeNewVersion()}>
        {t`Load it`}
      </button>
    );
  return null;
}
