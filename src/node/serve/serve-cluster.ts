/** Starts everything that `npm run serve` runs: one simulation in real time, the page's server, and the hosts' APIs. */

import { once } from 'node:events';
import { formingCluster } from '../../images/clusters.ts';
import { Session } from '../../worker/session/session.ts';
import { localPlatform } from '../library/local-session.ts';
import { createAccessControl } from './access-control.ts';
import type { ServeOptions } from './arguments.ts';
import { HostListeners } from './host-listeners.ts';
import { createPageServer } from './page-server.ts';

export interface ServedCluster {
  session: Session;
  /** Rejects when the server cannot go on. */
  failed: Promise<never>;
  close(): void;
}

/** Resolves when the page can be opened and docker can be pointed at the hosts. */
export async function serveCluster(
  options: Omit<ServeOptions, 'isTokenGenerated'>,
  dist: string,
): Promise<ServedCluster> {
  const { basePort, host, token, start, speed } = options;
  const session = createSession();
  await session.load(start);
  // Attaches briefly as a page, to set the speed with a page's message.
  const clock = session.attach(() => undefined);
  clock.receive({ type: 'time', speed });
  clock.close();
  const access = createAccessControl(token);
  const page = createPageServer({ session, access, dist });
  await once(page.listen(basePort, host), 'listening');
  let listeners: HostListeners | undefined;
  const failed = new Promise<never>((_, reject) => {
    listeners = new HostListeners({ session, access, address: host, basePort, onFailure: reject });
  });
  return {
    session,
    failed,
    close: () => {
      listeners?.close();
      page.close();
      page.closeAllConnections();
    },
  };
}

/** A session that runs by the wall clock, still without a cluster. */
export function createSession(): Session {
  return new Session({
    ...localPlatform,
    unixNow: () => Date.now(),
    formWorld: (start) => formingCluster(start),
    logViolation: (message) => console.error(`serve: ${message}`),
  });
}
