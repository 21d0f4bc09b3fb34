/** Sentences for commands, faults and client connections, and for the connection to a watched swarm. */

import { plural, t } from '@lingui/core/macro';
import { dockerErrorText } from '../../../diagnosis/words/reasons.ts';
import { captionLines } from '../../../diagnosis/words/wording.ts';
import type { InputPayloads } from '../../../protocol/event-payloads.ts';
import type { StaleCause } from '../../../protocol/stale-cause.ts';
import type { SentenceTable } from '../event-subjects.ts';
import { faultSentence } from './faults.ts';
import { requestText } from './requests.ts';

export const inputSentences: SentenceTable<InputPayloads> = {
  'input.request': (request, subjects) => captionLines(requestText(request, subjects)),
  'input.fault': (fault, { names }) => faultSentence(fault, names),
  'input.firewall': ({ closed }, { host }) => {
    const ports = closed.join(', ');
    return captionLines(
      ports
        ? t`You changed the firewall on ${host}, which now blocks ${ports}.`
        : t`You changed the firewall on ${host}.`,
    );
  },
  'input.connection': ({ target, protocol, method, path }, { host }) => {
    const address = target.replace(/:0$/, '');
    if (protocol === 'icmp') return captionLines(t`You pinged ${address} from ${host}.`);
    const request = method ? `${method} ${address}${path === '/' ? '' : path}` : address;
    if (!method)
      return captionLines(
        host ? t`You connected to ${address} from ${host}.` : t`You connected to ${address} from outside the cluster.`,
      );
    return captionLines(host ? t`You sent ${request} from ${host}.` : t`You sent ${request} from outside the cluster.`);
  },
  'request.refused': ({ message, status }, { host }) =>
    // Does not call a 5xx error a rejection, because a write whose leader was lost can still take effect.
    captionLines(
      status >= 500 ? t`The request to ${host} ended with an error.` : t`${host} rejected the request.`,
      dockerErrorText(message),
    ),
  'start.refused': ({ name, path, message }) => {
    const object = name || path;
    return captionLines(t`The scenario could not create ${object}.`, dockerErrorText(message));
  },
  'watch.began': ({ nodes, services }) =>
    captionLines(
      t`Connected to the swarm.`,
      t`It has ${plural(nodes, { one: '# node', other: '# nodes' })} and ${plural(services, { one: '# service', other: '# services' })}.`,
    ),
  'watch.lost': ({ reason, cause = 'unreachable' }) =>
    captionLines(outageText(cause), t`The page shows the last known state.`, dockerErrorText(reason)),
  'watch.returned': () => captionLines(t`The swarm can be read again.`, t`The page has reloaded the swarm's state.`),
};

function outageText(cause: StaleCause): string {
  switch (cause) {
    case 'lost-quorum':
      return t`The leader has lost its quorum.`;
    case 'no-leader':
      return t`The watched manager knows of no leader.`;
    case 'stalled':
      return t`The Docker daemon answers, but its requests about the swarm hang.`;
    case 'refused':
      return t`The Docker daemon refuses to show this swarm.`;
    case 'unreachable':
      return t`The Docker daemon is not responding.`;
  }
}
