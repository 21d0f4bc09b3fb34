/** Formats the reason why a message was lost. Events and snapshots carry this text next to the code. */
import type { LinkFailure } from '../../protocol/reasons.ts';

export function linkFailureText(failure: LinkFailure): string {
  switch (failure.code) {
    case 'disconnected':
      return `cable of ${failure.node} is out`;
    case 'powered-off':
      return `${failure.node} has no power`;
    case 'link-cut':
      return `link from ${failure.from} to ${failure.to} is cut`;
    case 'link-congested':
      return `link from ${failure.from} to ${failure.to} is clogged`;
    case 'backoff':
      return `the connection from ${failure.from} to ${failure.to} has not been tried again yet`;
    case 'port-closed':
      return `port ${failure.port}/${failure.protocol} is closed on ${failure.node}`;
    case 'firewall':
      return `the firewall of ${failure.node} drops ${failure.traffic}`;
    case 'dropped-by-hand':
      return 'dropped by hand';
    case 'packet-loss':
      return 'lost on the way';
  }
}
