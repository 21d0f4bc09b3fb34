/** Opens a masked session as its recipient will, and compares it with the sender's cluster. */
import type { Micros } from '../../protocol/events.ts';
import type { CallResult } from '../../protocol/network-call.ts';
import type { SharedDifference } from '../../protocol/own-text.ts';
import { Cancelled, SECOND, Trial } from '../../sandbox/copy/trial.ts';
import { replaySavedSession } from '../../sandbox/replay/replay-session.ts';
import { ReplayCancelled } from '../../sandbox/replay/slices.ts';
import { differencesFrom, summarize } from '../../sandbox/saved/outcome.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import { ownRequestsOf } from '../../stacks/failure-test/own-requests.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import { type Leaving, sharedWork } from './share.ts';

/** The effect of the last command may still be to come, so two runs are compared this much later. */
export const AFTERMATH: Micros = 20 * SECOND;
const TIMEOUT_MS = 2000;

/** Throws `Cancelled`. */
export async function differencesForRecipient(
  loaded: LoadedWorld,
  call: Leaving,
  platform: SandboxPlatform,
  isCancelled: () => boolean,
): Promise<SharedDifference[]> {
  const { branches: _branches, branch: _branch, ...session } = sharedWork(loaded, call).masked(call.privateValues);
  const own = Trial.of(loaded.travel.shown, platform, isCancelled);
  const stopIfCancelled = (): void => {
    if (isCancelled()) throw new ReplayCancelled();
  };
  const { world, report } = await replaySavedSession(session, platform, stopIfCancelled).catch((error: unknown) => {
    throw error instanceof ReplayCancelled ? new Cancelled() : error;
  });
  const theirs = Trial.of(world, platform, isCancelled);
  if (!world.isLarge) for (const trial of [own, theirs]) await trial.advance(AFTERMATH);
  // Other ids or placements are no loss, and a service's row tells of its tasks.
  const differences = [
    ...differencesFrom(summarize(own.world.snapshot()), theirs.world.snapshot()).filter(
      ({ code }) => code !== 'task' && code !== 'details',
    ),
    ...report.differences.filter(({ code }) => code === 'input-failed'),
  ];
  const changed = new Set(differences.flatMap((one) => (one.code === 'service' ? one.name : [])));
  const { services, machines } = own.world.snapshot();
  const host = machines.find(({ power, cable, nodeId }) => power && cable && nodeId)?.address;
  const ports = services.flatMap(({ name, ports }) =>
    changed.has(name) ? [] : ports.filter(({ protocol }) => protocol === 'tcp'),
  );
  if (host === undefined || world.isLarge) return differences;
  const reads = ownRequestsOf({
    world: loaded.travel.shown,
    run: loaded.travel.run,
    copiedInputs: loaded.routes?.copiedInputs ?? [],
  });
  const pages = ports.flatMap(({ published: port }) => {
    const paths = reads.flatMap((one) => (one.port === port && one.method === 'GET' ? one.path : []));
    return [...new Set(['/', ...paths])].map((path) => ({ port, path }));
  });
  const [mine, other] = [await answersOf(own, host, pages), await answersOf(theirs, host, pages)];
  // Another replica may answer if the replay has not been exact. The other pages show the data of withheld requests.
  const isSame = (path: string, one: CallResult | undefined, two: CallResult | undefined): boolean =>
    !one?.ok ||
    (two?.ok === true &&
      one.response.status === two.response.status &&
      (path !== '/' ||
        one.response.body === two.response.body ||
        (report.match !== 'exact' && !/placeholder\d/.test(two.response.body))));
  const differing = new Set(pages.flatMap(({ port, path }, at) => (isSame(path, mine[at], other[at]) ? [] : port)));
  return [...differences, ...[...differing].map((port) => ({ code: 'answer' as const, port }))];
}

async function answersOf(
  trial: Trial,
  host: string,
  pages: readonly { port: number; path: string }[],
): Promise<(CallResult | undefined)[]> {
  const request = { protocol: 'http', method: 'GET', host, headers: {}, body: '' } as const;
  const ids = pages.map(({ port, path }) =>
    trial.world.openConnection('outside', {
      kind: 'connect',
      target: { host, port, protocol: 'tcp' },
      request: { ...request, path },
      timeoutMs: TIMEOUT_MS,
    }),
  );
  await trial.advance(TIMEOUT_MS * 1000 + SECOND);
  const results = new Map(
    trial.world
      .takeReplies()
      .flatMap((reply) => (reply.type === 'answered' ? [[reply.id, reply.result] as const] : [])),
  );
  return ids.map((id) => results.get(id));
}
