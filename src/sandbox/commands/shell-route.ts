import type { ApiClient, CancelSignal, VirtualClock } from '../../protocol/api.ts';
import type { CommandFact } from '../../protocol/command-report.ts';
import type { NetworkClient } from '../../protocol/network-call.ts';

/**
 * Stands between a shell and the simulation, also on the hosts that the shell logs in to. Each method gets what leads
 * to the live end, and returns what the shell uses instead.
 */
export interface ShellRoute {
  client(host: string, live: ApiClient): ApiClient;
  network(host: string, live: NetworkClient): NetworkClient;
  clock(host: string, live: VirtualClock): VirtualClock;
  startClient(command: string, signal: CancelSignal, live: () => Promise<void> | null): Promise<void> | null;
  report?(fact: CommandFact): void;
}

/** Adds a taker of facts to a route. Without a route, everything leads to the live end. */
export function reportingTo(report: (fact: CommandFact) => void, route?: ShellRoute): ShellRoute {
  return {
    client: (host, live) => route?.client(host, live) ?? live,
    network: (host, live) => route?.network(host, live) ?? live,
    clock: (host, live) => route?.clock(host, live) ?? live,
    startClient: (command, signal, live) => (route ? route.startClient(command, signal, live) : live()),
    report,
  };
}
