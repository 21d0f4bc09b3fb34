/**
 * The caption after a request that the user typed: who answered and how, or for a loop how often each task did. `run`
 * sums up the requests that were sent in a row, and `relay` lists the proxies and the final server.
 */

import { plural, t } from '@lingui/core/macro';
import { failsHandshake } from '../../../../diagnosis/requests/commands.ts';
import { portOf } from '../../../../diagnosis/requests/names.ts';
import { siteOf } from '../../../../diagnosis/requests/proxy-routes.ts';
import { type Route, routeOf } from '../../../../diagnosis/requests/route.ts';
import { containerTitle, onNode } from '../../../../diagnosis/words/names.ts';
import { type CaptionText, captionLines, shortList } from '../../../../diagnosis/words/wording.ts';
import type { HopEnd } from '../../../../protocol/connection-view.ts';
import {
  isSummedUp,
  LOOKUP_FLOW,
  LOOP_FROM,
  type RequestRef,
  type TypedRequest,
} from '../../../../protocol/request-story.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { shortener } from '../task-names.ts';
import { endName, hostName, nameWithNode, proxyList, relayText } from './request-names.ts';
import { answeredText, keptConnectionText, routeText } from './route-text.ts';
import { handshakeText, lookupText, notHttpText } from './step-caption.ts';

const MAX_NAMED = 6;

/** Returns the request itself or, for a loop with failures, the last one that failed. */
export const requestToExplain = ({ ref, run }: TypedRequest): RequestRef =>
  (run.count >= LOOP_FROM && run.lastFailed) || ref;

export function typedCaption(request: TypedRequest, snapshot: Snapshot): CaptionText {
  const { ref, flow, caller, status, run, handshake, relay, skipsBalancer, isNotHttp } = request;
  const [hop] = flow.hops;
  const shorten = shortener(snapshot.services, 0);
  const sender =
    caller && flow.origin.kind === 'container' ? { container: caller, machine: flow.origin.machine } : null;
  if (ref.flow === LOOKUP_FLOW && hop?.answer)
    return lookupText(sender ? containerTitle(sender) : hop.machine, hop, snapshot);
  if (handshake && failsHandshake({ handshake })) return handshakeText(handshake, hostName(snapshot, flow));
  if (isSummedUp(request)) return distributionText(run, snapshot);
  if (relay) return relayedText(relay, status, snapshot);
  const route = routeOf(snapshot, { ...flow, serverError: status >= 400 ? status : undefined });
  const task = route.task && { ...route.task, name: shorten(route.task.name) };
  if (isNotHttp) return notHttpText(task ? endName(task) : hostName(snapshot, flow));
  const { lead, explanation } = routeText(snapshot, { ...route, task }, sender && containerTitle(sender, shorten));
  // A 503 can mean "no such route" too, because HAProxy answers with it if no rule chooses a backend.
  const isUnrouted = status === 404 || status === 503;
  const isKept = skipsBalancer && route.status === 'answered';
  return {
    ...captionLines(
      lead,
      (isUnrouted && otherSitesText(route, snapshot)) || (isKept ? keptConnectionText() : explanation),
    ),
    isAlarming: route.status === 'failed' || status >= 400,
  };
}

/** Names the host names and paths for which a proxy has a route, after it has answered by itself. */
function otherSitesText({ delivery }: Route, { machines }: Snapshot): string {
  const proxy = machines.flatMap(({ containers }) => containers).find(({ id }) => id === delivery?.container);
  const port = Number(portOf(delivery?.after.dst ?? ''));
  const names = new Set(proxy?.routes?.filter((route) => route.port === port).map(siteOf));
  names.delete('');
  if (names.size === 0) return '';
  const sites = shortList([...names]);
  return plural(names.size, {
    one: `That is the proxy's own answer, and it has a route for ${sites}.`,
    other: `That is the proxy's own answer, and it has routes for ${sites}.`,
  });
}

function relayedText(relay: readonly HopEnd[], status: number, snapshot: Snapshot): CaptionText {
  const server = nameWithNode(relay.at(-1)!, snapshot);
  const error = String(status);
  const lead = status >= 400 ? t`${server} answered with the error ${error}.` : answeredText(server);
  return { ...captionLines(lead, relayText(relay, snapshot)), isAlarming: status >= 400 };
}

function distributionText(run: TypedRequest['run'], snapshot: Snapshot): CaptionText {
  const { answers, failed } = run;
  const shorten = shortener(snapshot.services, 0);
  const shares = answers
    .map(([container, times, machine]) => {
      // Containers on different hosts may have the same name.
      const hasNamesake = answers.some(([name, , node]) => name === container && node !== machine);
      const name = hasNamesake ? onNode(container, machine) : containerTitle({ container, machine }, shorten);
      return `${name}\u00a0×${times}`;
    })
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const spread = shares.length > MAX_NAMED ? shortList(shares) : shares.join(', ');
  return {
    ...captionLines(distributionHeadline(run, snapshot), t`Answers: ${spread}.`, sharingText(run)),
    isAlarming: failed > 0,
  };
}

/** Notes reused connections, except behind a proxy, which balances each request anyway. */
function sharingText({ count, reused, relayed }: TypedRequest['run']): string {
  if (!reused || relayed) return '';
  return plural(count - reused, {
    one: 'They shared one connection, and Swarm balances connections, not requests.',
    other: 'They shared # connections, and Swarm balances connections, not requests.',
  });
}

function distributionHeadline({ count, failed, answers, relayed }: TypedRequest['run'], snapshot: Snapshot): string {
  const proxies = proxyList(relayed?.proxies ?? [], snapshot);
  const passed = relayed?.count ?? 0;
  if (failed > 0)
    return relayed
      ? t`${failed} of ${count} requests failed, and ${passed} got an answer through ${proxies}.`
      : t`${failed} of ${count} requests failed.`;
  if (!relayed)
    return plural(answers.length, {
      one: `All ${count} requests went to one container.`,
      other: `${count} requests were spread over # containers.`,
    });
  return passed < count
    ? plural(answers.length, {
        one: `All ${count} requests went to one container, ${passed} of them through ${proxies}.`,
        other: `${count} requests were spread over # containers, ${passed} of them through ${proxies}.`,
      })
    : plural(answers.length, {
        one: `All ${count} requests went to one container, through ${proxies}.`,
        other: `${count} requests were spread over # containers, through ${proxies}.`,
      });
}
