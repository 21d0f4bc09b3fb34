/** The caption after the user's own request: who answered and by which way, or for a loop the spread over the tasks. */

import { plural, t } from '@lingui/core/macro';
import { failsHandshake } from '../../../../diagnosis/requests/commands.ts';
import { routeOf } from '../../../../diagnosis/requests/route.ts';
import { type CaptionText, listOf, say } from '../../../../diagnosis/words/wording.ts';
import { LOOKUP_FLOW, LOOP_FROM, type RequestRef, type TypedRequest } from '../../../../protocol/request-story.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { withoutIds } from '../../../../protocol/task-slot.ts';
import { shortener } from '../task-names.ts';
import { routeText } from './route-text.ts';
import { handshakeText, lookupText } from './step-caption.ts';

const MOST_NAMED = 6;

/** Of a loop, a failed request has the most to tell. */
export const mostTelling = ({ ref, run }: TypedRequest): RequestRef =>
  (run.count >= LOOP_FROM && run.lastFailed) || ref;

export function typedCaption(
  { ref, flow, caller, status, run, handshake }: TypedRequest,
  snapshot: Snapshot,
): CaptionText {
  const [hop] = flow.hops;
  if (ref.flow === LOOKUP_FLOW && hop?.answer) return lookupText(withoutIds(caller ?? hop.machine), hop, snapshot);
  if (handshake && failsHandshake({ handshake })) return handshakeText(handshake, flow.target.host);
  if (run.count >= LOOP_FROM && run.answers.length > 0 && flow.target.protocol !== 'icmp')
    return spreadText(run, snapshot);
  const route = routeOf(snapshot, { ...flow, serverError: status >= 400 ? status : undefined });
  const shorten = shortener(snapshot.services, 0);
  const task = route.task && { ...route.task, name: shorten(route.task.name) };
  const { lead, explanation } = routeText(snapshot, { ...route, task }, caller && shorten(withoutIds(caller)));
  return { ...say(lead, explanation), isAlarming: route.status === 'failed' || status >= 400 };
}

function spreadText({ count, failed, answers }: TypedRequest['run'], { services }: Snapshot): CaptionText {
  const shorten = shortener(services, 0);
  const shares = answers
    .map(([name, times]) => `${shorten(withoutIds(name))}\u00a0×${times}`)
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const spread = shares.length > MOST_NAMED ? listOf(shares) : shares.join(', ');
  const lead =
    failed > 0
      ? t`${failed} of ${count} requests failed.`
      : plural(answers.length, {
          one: `All ${count} requests went to one container.`,
          other: `${count} requests were spread over # containers.`,
        });
  return { ...say(lead, t`Answers: ${spread}.`), isAlarming: failed > 0 };
}
