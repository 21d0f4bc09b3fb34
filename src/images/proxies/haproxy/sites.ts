/** Describes HAProxy's frontends to their clients: how to reach each site, and how long a connection is kept. */

import type { Micros } from '../../../protocol/events.ts';
import type { ProxyRoute } from '../../../protocol/proxy-route.ts';
import { durationOf } from '../messages.ts';
import { type HaproxyConfig, isHttp, linesOf, settingOf } from './config.ts';

/** Captures the host name in a condition such as `hdr(host) -i shop.test`. */
const HOST_TEST = /\bhdr(?:_dom|_end|_beg)?\(host\)\S* (?:-i |-m \w+ )*(\w\S*)/i;

/** Lists a request for each host name that a frontend tests, and one for its default backend. */
export function exampleRoutes({ listeners }: HaproxyConfig): ProxyRoute[] {
  return listeners
    .filter(({ frontend }) => isHttp(frontend))
    .flatMap(({ port, frontend, certificate }) => {
      const plain: ProxyRoute = { port, path: '/', ...(certificate !== null && { isSecure: true }) };
      const tests = [...linesOf(frontend, 'acl'), ...linesOf(frontend, 'use_backend')];
      const hosts = tests.flatMap((words) => HOST_TEST.exec(words.join(' '))?.[1] ?? []);
      const hasDefault = frontend.kind === 'listen' || settingOf(frontend, 'default_backend');
      return [...hosts.map((host) => ({ ...plain, host })), ...(hasDefault ? [plain] : [])];
    });
}

/**
 * Returns how long an idle connection is kept: the first of the three timeouts below that is set.
 * Simplified: the first frontend's time applies to all.
 */
export function keepAliveIn({ listeners: [first] }: HaproxyConfig): Micros | undefined {
  const texts = ['http-keep-alive', 'http-request', 'client'].map(
    (name) => first && settingOf(first.frontend, 'timeout', name)?.[0],
  );
  return durationOf(texts.find(Boolean), 'ms') ?? undefined;
}
