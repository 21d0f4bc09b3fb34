/** A decision's recorded figures, for the view's details. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { NodeTable } from './node-table.tsx';
import { type Placement, rankText } from './placement.ts';

interface Props {
  placement: Placement;
  /** Names of the nodes that match the filter. */
  nodes: ReadonlySet<string>;
  isCompact: boolean;
}

export function DecisionTable({ placement, nodes, isCompact }: Props): JSX.Element {
  const { error, event, isPreassigned } = placement;
  return (
    <>
      <div className="flex items-center justify-between gap-2 text-small in-data-compact:text-small/3.5">
        {error ? <p className="font-mono text-small text-danger">{error}</p> : <p>{rankText(placement)}</p>}
        <Button
          size="small"
          onClick={() => useCluster.getState().select(`event:${event.id}`)}
        >{t`Show the event`}</Button>
      </div>
      {(error || !isPreassigned) && <NodeTable placement={placement} nodes={nodes} isCompact={isCompact} />}
    </>
  );
}
