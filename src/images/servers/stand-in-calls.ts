/**
 * The calls that a stand-in makes for one request, all at once. The first stand-in that a request reaches is the root of a tree
 * of shortest paths. Only the calls along that tree are requests, and the others just connect, so each service is visited once
 * and a cycle ends.
 */

import { behaviourOf } from '../../docker/behaviour/labels.ts';
import type { Dependency } from '../../docker/behaviour/settings.ts';
import { milliseconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { FlowResult, IncomingRequest } from '../../engine/runtime/sockets.ts';
import type { WiredCall, Wiring } from '../../engine/runtime/wiring.ts';
import { loginLine } from '../../lib/clients/psql.ts';
import { callDependency, callersOf, failureOf, identityOf } from './dependency-calls.ts';
import { jsonObject } from './http-server.ts';
import { loginBeside } from './mentions.ts';

/** The service that a request is meant for, and the roots of its trees. A proxy may lead it to a further root. */
const ROUTE = 'Swarmscope-Route';
/** Each level waits less than the one above it, so that the call which hangs is the one that is blamed. */
const TIMEOUT = { first: milliseconds(3000), step: milliseconds(125), least: milliseconds(1100) };

type Call = Dependency & Pick<WiredCall, 'to' | 'logsIn'> & Partial<Pick<WiredCall, 'source'>>;

export function serviceIdOf(context: ProgramContext): string {
  return context.config.labels['com.docker.swarm.service.id'] ?? identityOf(context);
}

/** Starts the calls and returns them. The token of each is `prefix` and its index. */
export function startCalls(context: ProgramContext, incoming: IncomingRequest, prefix: string): Dependency[] {
  const calls = ownCalls(context);
  const callers = callersOf(incoming);
  if (calls.length === 0 || callers.includes(identityOf(context))) return [];
  const self = serviceIdOf(context);
  const { wiring = {} } = context;
  const [meant, ...roots] = incoming.request.headers[ROUTE]?.split(' ') ?? [];
  if (meant !== self) {
    if (parentsOf(wiring, roots).has(self)) return [];
    roots.push(self);
  }
  const parents = parentsOf(wiring, roots);
  const timeout = Math.max(TIMEOUT.first - callers.length * TIMEOUT.step, TIMEOUT.least);
  const Via = [...callers, identityOf(context)].join(', ');
  return calls.map(({ to, host, port, path, source, logsIn }, index) => {
    const isRequest = path !== null && (parents.get(to) ?? self) === self;
    const dependency = { host, port, path: isRequest ? path : null };
    const headers = { Via, [ROUTE]: [to, ...roots].join(' ') };
    // Simplified: it names no database, because many programs create their own.
    const login = logsIn && source?.is === 'environment' ? loginBeside(source.name, context.config.env) : null;
    const text = login ? loginLine(login.user, login.password, '') : undefined;
    callDependency(context, prefix + index, dependency, { headers, timeout, text, connectOnly: !isRequest && !login });
    return dependency;
  });
}

/** SQL's code for a wrong user or password. */
const LOGIN_REFUSED = '28P01';

/** Any answer but a gateway's error or a refused login shows that the server is up: the request was only a guess. */
export function guessedFailureOf(result: FlowResult): string | null {
  const answer = result.ok && result.response.body.includes(LOGIN_REFUSED) ? jsonObject(result.response.body) : null;
  if (answer?.code === LOGIN_REFUSED) return String(answer.message);
  return result.ok && result.response.status !== 502 && result.response.status !== 504 ? null : failureOf(result);
}

/** During an update, a task calls what its own spec names. */
function ownCalls(context: ProgramContext): readonly Call[] {
  const { env, entrypoint, command, labels } = context.config;
  const wired = context.wiring?.[serviceIdOf(context)]?.calls;
  if (!wired) return (behaviourOf(labels).calls ?? []).map((call) => ({ ...call, to: call.host }));
  const has = (text: string): boolean =>
    text.includes('{{') || [env, entrypoint, command].some((list) => list.includes(text));
  const own = wired.filter(({ evidence }) => evidence.every(has));
  return own.filter((call) => !call.isOff && (!call.source || own.find(({ to }) => to === call.to) === call));
}

/** Returns, for each service that the roots reach, the one that sends it the request. A root has the empty string. */
function parentsOf(wiring: Wiring, roots: readonly string[]): ReadonlyMap<string, string> {
  const parents = new Map<string, string>();
  for (const root of roots) {
    parents.set(root, '');
    const queue = [root];
    for (const from of queue)
      for (const { to, path, isOff, isPrevious } of Object.hasOwn(wiring, from) ? wiring[from]!.calls : []) {
        if (path === null || isOff || isPrevious || parents.has(to)) continue;
        parents.set(to, from);
        queue.push(to);
      }
  }
  return parents;
}
