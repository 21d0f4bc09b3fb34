/** The Application view's row of controls, in the corner where the Overview has its tools. */
import type { JSX, ReactNode } from 'react';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { isFollowing } from '../../state/followed.ts';
import { ClientRateButton } from '../canvas/controls/client-controls.tsx';
import { FilterControl } from '../canvas/controls/filter-control.tsx';
import type { Diagram } from './diagram.ts';
import { entryPortsOf } from './entry-ports.ts';
import { FailureTestButton } from './failure-test-button.tsx';
import { FollowButtons } from './follow-buttons.tsx';

export function ViewControls({ diagram, children }: { diagram: Diagram; children: ReactNode }): JSX.Element {
  const entrances = useCapability('traffic') ? entryPortsOf(diagram.shown) : [];
  const isResting = !useCluster(isFollowing);
  // A broken invariant brings the Tools button into this corner.
  const hasTools = useCluster(({ snapshot }) => snapshot?.checks?.some(({ state }) => state === 'broken'));
  return (
    <div data-speaker-only className={`flex flex-none items-center justify-end ${hasTools ? 'pr-12' : 'pr-3.5'}`}>
      <FollowButtons entrances={entrances} />
      {isResting && <FailureTestButton />}
      {isResting && entrances.length > 0 && <ClientRateButton />}
      {children}
      {isResting && <FilterControl hasLabel={false} />}
    </div>
  );
}
