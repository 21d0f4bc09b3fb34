/** Assembles a watched swarm: the daemon client, the mirrored state and the page's server. */

import { once } from 'node:events';
import type { Server } from 'node:http';
import { createAccessControl } from '../serve/access-control.ts';
import { createPageServer } from '../serve/page-server.ts';
import { sendsLogs, type WatchArguments } from './arguments.ts';
import { type ClientOptions, connectDaemon } from './daemon-client.ts';
import { Follower } from './follower.ts';
import { ManagerPool } from './manager-pool.ts';
import { showKeys } from './mask-objects.ts';
import { SwarmState } from './swarm-state.ts';
import type { WallClock } from './wall-clock.ts';
import { WatchSession } from './watch-session.ts';

export interface WatchedSwarm {
  swarm: SwarmState;
  session: WatchSession;
  server: Server;
  close(): void;
}

export const wall: WallClock = {
  now: () => Date.now(),
  later(callback, ms) {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
};

/** Resolves when the page can be opened. The daemon need not answer yet: the page says so until it does. */
export async function watchSwarm(
  options: Pick<WatchArguments, 'managers' | 'host' | 'port' | 'token' | 'allowWrite'> & Partial<WatchArguments>,
  dist: string,
  clientOptions: ClientOptions = {},
): Promise<WatchedSwarm> {
  const managers = options.managers.map(({ address, endpoint }) => ({
    address,
    client: connectDaemon(endpoint, clientOptions),
  }));
  showKeys(options.shownKeys ?? []);
  const pool = new ManagerPool(managers, wall);
  const daemon = pool.client;
  const swarm = new SwarmState(wall.now());
  const follower = new Follower(pool, swarm, wall);
  await follower.start();
  const title = managers.map(({ address }) => address).join(', ');
  const session = new WatchSession({
    swarm,
    daemon,
    wall,
    allowWrite: options.allowWrite,
    withholdsLogs: !sendsLogs(options),
    title,
  });
  follower.onChange = () => session.changed();
  const stopClock = session.run();
  const access = createAccessControl(options.token, options.origins);
  const server = createPageServer({ session, access, dist, basePath: options.basePath, https: options.https });
  await once(server.listen(options.port, options.host), 'listening');
  return {
    swarm,
    session,
    server,
    close() {
      follower.close();
      daemon.close();
      stopClock();
      server.close();
      server.closeAllConnections();
    },
  };
}
