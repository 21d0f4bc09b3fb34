/**
 * The buttons that send a request and then replay it step by step ("follow" it). They offer a vote if the voting app
 * runs, and a request to any published port or site of a proxy.
 */
import { t } from '@lingui/core/macro';
import { Route, Vote } from 'lucide-react';
import { type JSX, useRef } from 'react';
import { routesAt, siteOf } from '../../../diagnosis/requests/proxy-routes.ts';
import type { ProxyRoute } from '../../../protocol/proxy-route.ts';
import { sendAndFollow, useCanFollow } from '../../actions/follow-request.ts';
import { Button } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { entryHost } from '../../state/entry-host.ts';
import type { EntryPort } from './entry-ports.ts';

export function FollowButtons({ entrances }: { entrances: readonly EntryPort[] }): JSX.Element | null {
  const canFollow = useCanFollow();
  // The selector returns JSON, so that the buttons render again only when a proxy's routes change.
  const listed = useCluster(({ snapshot }) =>
    JSON.stringify(entrances.map(({ port }) => (snapshot ? routesAt(snapshot, port) : []))),
  );
  const routes: ProxyRoute[][] = JSON.parse(listed);
  const votesCast = useRef(0);
  const isSending = useRef(false);
  const send = async (entrance: EntryPort, route?: ProxyRoute): Promise<void> => {
    // A second request would interrupt the replay of the first.
    if (isSending.current) return;
    isSending.current = true;
    const form = entrance.takesVotes ? `vote=${votesCast.current++ % 2 === 0 ? 'a' : 'b'}` : '';
    await sendAndFollow(entryHost(useCluster.getState().snapshot!, entrance.port), entrance.port, form, route);
    isSending.current = false;
  };
  const main = entrances.find(({ takesVotes }) => takesVotes) ?? (entrances.length === 1 ? entrances[0] : undefined);
  if (entrances.length === 0 || !canFollow) return null;
  const items = entrances.flatMap((entrance, index) =>
    (routes[index]?.length ? routes[index] : [undefined]).map((route) => ({
      label: labelOf(entrance, route ? siteOf(route) : ''),
      onAction: () => void send(entrance, route),
    })),
  );
  const label = main ? t`Other requests` : t`Follow a request`;
  return (
    <div data-control="send" className="flex flex-none">
      {main && (
        <Button variant="quiet" size="small" icon={main.takesVotes ? Vote : Route} onClick={() => void send(main)}>
          {main.takesVotes ? t({ message: 'Cast a vote', context: 'button' }) : t`Follow a request`}
        </Button>
      )}
      {items.length > 1 && (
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

function labelOf({ workload: { name }, port, takesVotes }: EntryPort, site: string): string {
  if (takesVotes) return t`Cast a vote at ${name}, port ${port}`;
  return site ? t`Call ${site} through ${name}, port ${port}` : t`Call ${name} on port ${port}`;
}
