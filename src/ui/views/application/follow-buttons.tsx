/** The buttons that send a request to follow: a vote if the voting app runs, and a request to any published port. */
import { t } from '@lingui/core/macro';
import { Route, Vote } from 'lucide-react';
import { type JSX, useRef } from 'react';
import { sendAndFollow, useCanFollow } from '../../actions/follow-request.ts';
import { Button } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { type Entrance, hostFor } from './entrances.ts';

export function FollowButtons({ entrances }: { entrances: readonly Entrance[] }): JSX.Element | null {
  const canFollow = useCanFollow();
  const votesCast = useRef(0);
  const isSending = useRef(false);
  const send = async (entrance: Entrance): Promise<void> => {
    // A second request would end the story of the first.
    if (isSending.current) return;
    isSending.current = true;
    const form = entrance.takesVotes ? `vote=${votesCast.current++ % 2 === 0 ? 'a' : 'b'}` : '';
    await sendAndFollow(hostFor(entrance, useCluster.getState().snapshot!), entrance.port, form);
    isSending.current = false;
  };
  const main = entrances.find(({ takesVotes }) => takesVotes) ?? (entrances.length === 1 ? entrances[0] : undefined);
  if (entrances.length === 0 || !canFollow) return null;
  const items = entrances.map((entrance) => {
    const { workload, port, takesVotes } = entrance;
    const { name } = workload;
    return {
      label: takesVotes ? t`Cast a vote at ${name}, port ${port}` : t`Call ${name} on port ${port}`,
      onAction: () => void send(entrance),
    };
  });
  const label = main ? t`Other requests` : t`Follow a request`;
  return (
    <div data-control="send" className="flex flex-none">
      {main && (
        <Button variant="quiet" size="small" icon={main.takesVotes ? Vote : Route} onClick={() => void send(main)}>
          {main.takesVotes ? t({ message: 'Cast a vote', context: 'button' }) : t`Follow a request`}
        </Button>
      )}
      {entrances.length > 1 && (
        <Menu
          variant="quiet"
          size="small"
          icon={Route}
          className={main ? '@max-2xl:gap-0' : ''}
          placement="bottom end"
          aria-label={label}
          sections={[{ title: t`Send a request and follow it`, items }]}
        >
          <span className={main ? '@max-2xl:hidden' : ''}>{label}</span>
        </Menu>
      )}
    </div>
  );
}
