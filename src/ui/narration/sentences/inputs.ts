/** Sentences for commands, faults and client connections, and for the connection to a watched swarm. */
import { plural, t } from '@lingui/core/macro';
import type { InputPayloads } from '../../../protocol/event-payloads.ts';
import type { SentenceTable } from '../event-subjects.ts';
import { dockerErrorText } from '../reasons.ts';
import { say } from '../sentence.ts';
import { faultSentence } from './faults.ts';
import { requestText } from './requests.ts';

export const inputSentences: SentenceTable<InputPayloads> = {
  'input.request': (request, subjects) => say(requestText(request, subjects)),
  'input.fault': (fault, { names }) => faultSentence(fault, names),
  'input.connection': ({ target, protocol, method, path }, { host }) => {
    const address = target.replace(/:0$/, '');
    if (protocol === 'icmp') return say(t`You pinged ${address} from ${host}.`);
    const request = method ? `${method} ${address}${path === '/' ? '' : path}` : address;
    if (!method)
      return say(
        host ? t`You connected to ${address} from ${host}.` : t`You connected to ${address} from outside the cluster.`,
      );
    return say(host ? t`You sent ${request} from ${host}.` : t`You sent ${request} from outside the cluster.`);
  },
  'request.refused': ({ message }, { host }) => say(t`${host} rejected the request.`, dockerErrorText(message)),
  'start.refused': ({ name, path, message }) => {
    const object = name || path;
    return say(t`The scenario could not create ${object}.`, dockerErrorText(message));
  },
  'watch.began': ({ nodes, services }) =>
    say(
      t`Connected to the swarm.`,
      t`It has ${plural(nodes, { one: '# node', other: '# nodes' })} and ${plural(services, { one: '# service', other: '# services' })}.`,
    ),
  'watch.lost': ({ reason }) =>
    say(t`The Docker daemon is not responding.`, t`The page shows the last known state.`, dockerErrorText(reason)),
  'watch.returned': () => say(t`The Docker daemon is responding again.`, t`The page has reloaded the swarm's state.`),
};
