/** The dock at the foot of the page: the transport of virtual time, then the lanes of what has happened, or the hops of a packet. */
import { t } from '@lingui/core/macro';
import { Suspense } from 'react';
import { part } from '../../components/part.tsx';
import { useWorld } from '../../state/world.ts';
import { shownFlow } from '../../views/network/trace.ts';
import { Lanes } from './lanes.tsx';
import { Transport } from './transport.tsx';

const LedgerPanel = part(async () => ({ default: (await import('../../views/network/ledger.tsx')).LedgerPanel }));

/** The hops of a watched packet take the lanes' place in the Network lens. */
export function useHasLedger(): boolean {
  return useWorld((state) => state.lens === 'network' && shownFlow(state.snapshot?.network, state.selection) !== null);
}

export function Dock() {
  const hasLedger = useHasLedger();
  return (
    <section
      aria-label={t`Time`}
      data-tour="time"
      className="flex h-full min-w-0 flex-col border-t border-line bg-chrome"
    >
      <Transport />
      {hasLedger ? (
        <>
          {/* The playhead is there under every lens. */}
          <div className="relative flex h-8 flex-none flex-col">
            <Lanes compact />
          </div>
          <Suspense fallback={null}>
            <LedgerPanel />
          </Suspense>
        </>
      ) : (
        <Lanes />
      )}
    </section>
  );
}
