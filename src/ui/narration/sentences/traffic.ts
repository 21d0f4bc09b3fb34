/** Sentences for traced requests and load generators. */
import { plural, t } from '@lingui/core/macro';
import { dropDetailText, dropReasonText } from '../../../diagnosis/words/reasons.ts';
import { captionLines, joinNames } from '../../../diagnosis/words/wording.ts';
import type { TrafficPayloads } from '../../../protocol/event-payloads.ts';
import type { SentenceTable } from '../event-subjects.ts';
import { hopRuleText } from '../hop-rule.ts';

/** More targets than this are not listed. */
const MAX_NAMED = 3;

export const trafficSentences: SentenceTable<TrafficPayloads> = {
  'packet.opened': ({ target }) => {
    const address = target.replace(/:0$/, '');
    return captionLines(t`A connection to ${address} was opened.`);
  },
  'packet.hop': ({ ruleCode, machine: node }) => {
    const rule = hopRuleText(ruleCode);
    return captionLines(node ? t`On ${node}: ${rule}` : rule);
  },
  'packet.answered': ({ by, status }, { names }) => {
    const task = names.container?.(by);
    return captionLines(
      task ? t`${task} responded.` : t`The server responded.`,
      status > 0 ? t`HTTP status: ${status}.` : '',
    );
  },
  'packet.failed': ({ why, detailCode, ...failure }) => {
    const reason = dropReasonText(failure.reason);
    let cause = '';
    if (detailCode) cause = dropDetailText(detailCode);
    else if (why && why !== failure.reason) cause = `${dropReasonText(why)}.`;
    return captionLines(t`The request failed (${reason}).`, cause);
  },
  'load.started': ({ perSecond, target }) => {
    const all = target.split(' ').filter(Boolean);
    const targets = joinNames(all);
    return captionLines(
      plural(perSecond, {
        one: 'Clients started to send # request per second.',
        other: 'Clients started to send # requests per second.',
      }),
      all.length > 0 && all.length <= MAX_NAMED ? t`They connect to ${targets}.` : '',
    );
  },
  'load.stopped': ({ sent, failed }) =>
    captionLines(t`The clients stopped.`, t`Requests sent: ${sent}. Failed: ${failed}.`),
};
