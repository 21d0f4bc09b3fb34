import type { ApiClient, CancelSignal, VirtualClock } from '../../protocol/api.ts';
import type { CommandFact } from '../../protocol/command-report.ts';
import type { NetworkClient } from '../../protocol/network-call.ts';

/**
 * Lets a terminal intercept its shell's access to the simulation, also on the hosts that the shell logs in to. Each
 * method gets the object that acts on the live simulation, and returns the one that the shell uses instead.
 */
export interface ShellInterceptor {
  client(host: string, live: ApiClient): ApiClient;
  network(host: string, live: NetworkClient): NetworkClient;
  clock(host: string, live: VirtualClock): VirtualClock;
  startClient(command: string, signal: CancelSignal, live: () => Promise<void> | null): Promise<void> | null;
  report?(fact: CommandFact): void;
}

/** Returns the route with a listener for `CommandFact`s. Without a route, everything goes to the live simulation. */
export function withFactListener(report: (fact: CommandFact) => void, route?: ShellInterceptor): ShellInterceptor {
  return {
    client: (host, live) => route?.client(host, live) ?? live,
    network: (host, live) => route?.network(host, live) ?? live,
    clock: (host, live) => route?.clock(host, live) ?? live,
    startClient: (command, signal, live) => (route ? route.startClient(command, signal, live) : live()),
    report,
  };
}
