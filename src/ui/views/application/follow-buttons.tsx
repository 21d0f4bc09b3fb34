/** The buttons that send a request to follow: a vote if the voting app runs, and a request to any published port. */
import { t } from '@lingui/core/macro';
import { Route, Vote } from 'lucide-react';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { type Entrance, followRequest } from './follow-request.ts';

export function FollowButtons({ entrances }: { entrances: readonly Entrance[] }): JSX.Element | null {
  const main = entrances.find(({ takesVotes }) => takesVotes) ?? (entrances.length === 1 ? entrances[0] : undefined);
  if (entrances.length === 0) return null;
  const items = entrances.map((entrance) => {
    const { workload, port, takesVotes } = entrance;
    const { name } = workload;
    return {
      label: takesVotes ? t`Cast a vote at ${name}, port ${port}` : t`Call ${name} on port ${port}`,
      onAction: () => void followRequest(entrance),
    };
  });
  const label = main ? t`Other requests` : t`Follow a request`;
  return (
    <div data-control="send" className="flex flex-none gap-1.5">
      {main && (
        <Button variant="primary" icon={main.takesVotes ? Vote : Route} onClick={() => void followRequest(main)}>
          {main.takesVotes ? t({ message: 'Cast a vote', context: 'button' }) : t`Follow a request`}
        </Button>
      )}
      {entrances.length > 1 && (
        <Menu
          variant={main ? 'default' : 'primary'}
          icon={Route}
          className={main ? '@max-2xl:gap-0' : ''}
          placement="top start"
          aria-label={label}
          sections={[{ title: t`Send a request and follow it`, items }]}
        >
          <span className={main ? '@max-2xl:hidden' : ''}>{label}</span>
        </Menu>
      )}
    </div>
  );
}
