/** The Application view's row of controls, in the corner where the Overview has its tools. */

import { t } from '@lingui/core/macro';
import { FlaskConical } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import { canTestFailures } from '../../actions/can-test.ts';
import { openFailureTest, TEST_BUTTON_ID } from '../../actions/failure-test.ts';
import { Button } from '../../components/button.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useFailureTest } from '../../state/failure-test.ts';
import { isFollowing } from '../../state/followed.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { ClientRateButton } from '../shared/controls/client-controls.tsx';
import { FilterControl } from '../shared/controls/filter-control.tsx';
import { useHasToolsInCorner } from '../shared/tools/use-tools-corner.ts';
import type { Diagram } from './diagram.ts';
import { entryPortsOf } from './entry-ports.ts';
import { FollowButtons } from './follow-buttons.tsx';

export function ViewControls({ diagram, children }: { diagram: Diagram; children: ReactNode }): JSX.Element {
  const entrances = useCapability('traffic') ? entryPortsOf(diagram.shown) : [];
  const isResting = !useCluster(isFollowing);
  const hasTools = useHasToolsInCorner();
  return (
    <div data-on-demand className={`flex flex-none items-center justify-end ${hasTools ? 'pr-12' : 'pr-3.5'}`}>
      <FollowButtons entrances={entrances} />
      {isResting && <FailureTestButton />}
      {isResting && entrances.length > 0 && <ClientRateButton />}
      {children}
      {isResting && <FilterControl hasLabel={false} />}
    </div>
  );
}

/** Opens the failure test, which fails each node and service in copies of the cluster. */
function FailureTestButton(): JSX.Element | null {
  const isOpen = useFailureTest((state) => state.isOpen);
  // A lesson's step can change without a new snapshot.
  useHiddenParts();
  if (!canTestFailures()) return null;
  return (
    <Button
      id={TEST_BUTTON_ID}
      variant="quiet"
      size="small"
      icon={FlaskConical}
      aria-label={t`Failure test`}
      aria-expanded={isOpen}
      tooltip={t`Fail each node and each service in copies of the cluster, and see what survives.`}
      onClick={openFailureTest}
    >
      <span className="@max-2xl:hidden">{t`Failure test`}</span>
    </Button>
  );
}
