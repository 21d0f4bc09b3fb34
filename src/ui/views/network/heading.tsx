/** The Network view's heading. It names the request that is shown, or else invites the user to send one. */
import { t } from '@lingui/core/macro';
import { Play } from 'lucide-react';
import type { JSX } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCanFollow } from '../../actions/follow-request.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { isMoving, useCluster } from '../../state/cluster-store.ts';
import { useFilter } from '../../state/filter.ts';
import { CommandButton } from '../shared/controls/command-button.tsx';
import { outcomeText, requestTitle } from '../shared/request/route-text.ts';
import { shortener } from '../shared/task-names.ts';
import { emptyStateText } from './empty-state-text.ts';
import { PacketTitle } from './packet-title.tsx';
import { flowRef } from './shown-request.ts';
import type { Subject } from './subject.ts';
import { useViewContext } from './view-context.ts';
import { useNetworkView } from './view-state.ts';

const PUBLISH_COMMAND = 'docker service create --name hello --replicas 3 -p 8080:80 nginx';

export function Heading(): JSX.Element {
  const { snapshot, subject, canSend } = useViewContext();
  const { route, source, followed, drawn, port } = subject;
  const isFiltered = useFilter(({ text }) => text.trim() !== '');
  // At the deeper levels no labelled packet moves, so the heading is the followed packet's label.
  const namesPacket = useNetworkView(({ depth }) => depth !== 'route');
  const isUnderWay = followed !== null && followed.step.kind !== 'recap';
  return (
    <>
      <p data-testid="shown-request" className={`py-0.5 text-small/4 ${drawn ? 'font-semibold' : 'text-t2'}`}>
        {isUnderWay && namesPacket ? (
          <PacketTitle followed={followed} snapshot={snapshot} />
        ) : isUnderWay ? (
          requestTitle(snapshot, route!.flow)
        ) : (
          headingText(snapshot, subject, isFiltered, canSend)
        )}
      </p>
      <ResumeButton />
      {route?.status === 'failed' && source === 'traced' && (
        <Button size="small" onClick={() => useCluster.getState().select(flowRef(route.flow))}>{t`Why?`}</Button>
      )}
      {!port && !route && !isFiltered && canSend && snapshot.quorum && <CommandButton command={PUBLISH_COMMAND} />}
    </>
  );
}

function headingText(
  snapshot: Snapshot,
  { route, source, lapse, port }: Subject,
  isFiltered: boolean,
  canSend: boolean,
): string {
  if (!route || (lapse && source === 'background')) {
    const { lead, rest } = emptyStateText(snapshot, port, isFiltered, canSend);
    return `${lead} ${rest}`;
  }
  if (lapse === 'failed') return t`A node or link on the request's path has since failed.`;
  if (lapse === 'ended') return t`The task that answered has since ended.`;
  const shorten = shortener(snapshot.services);
  return `${requestTitle(snapshot, route.flow, shorten)}, ${outcomeText(route, shorten)}`;
}

/** Offers to resume paused time, because a request that cannot be followed makes no progress until then. */
function ResumeButton(): JSX.Element | null {
  const isWaiting = useNetworkView((state) => state.isWaiting);
  const isPaused = !useCluster(isMoving);
  if (useCanFollow() || !isWaiting || !isPaused) return null;
  return <Button size="small" icon={Play} onClick={() => setPlaying(true)}>{t`Resume time`}</Button>;
}
