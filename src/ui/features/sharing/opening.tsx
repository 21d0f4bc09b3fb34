/** A session is being played again: how far it is. Nothing shows when it takes no time worth telling. */
import { t } from '@lingui/core/macro';
import type { OpeningWorld } from '../../../protocol/worker-messages.ts';
import { usePanels } from '../../state/panels.ts';
import { send } from '../../state/worker-client.ts';

const titles: Readonly<Record<OpeningWorld['from'], string>> = {
  start: t`The machines form a swarm`,
  session: t`Playing the session again`,
  kept: t`Your world comes back`,
};

export function Opening() {
  const opening = usePanels((state) => state.opening);
  if (!opening) return null;
  const percent = Math.round(opening.share * 100);
  const title = titles[opening.from];
  return (
    <div className="fixed inset-x-0 top-0 z-30 mx-auto mt-16 w-72 border border-line2 bg-chrome p-4 shadow-[0_8px_24px_#0006]">
      <p className="mb-2">
        {title} <span className="float-right font-mono">{percent} %</span>
      </p>
      <div
        role="progressbar"
        aria-label={title}
        aria-valuenow={percent}
        aria-valuemin={0}
        aria-valuemax={100}
        className="h-1 bg-raise"
      >
        <div className="h-1 bg-inverse" style={{ width: `${percent}%` }} />
      </div>
      {opening.from === 'kept' && (
        <button
          type="button"
          onClick={() => send({ type: 'open-stop' })}
          className="mt-3 h-8 rounded-control border border-line2 px-3 hover:bg-raise max-[720px]:h-11"
        >
          {t`Begin another instead`}
        </button>
      )}
    </div>
  );
}
