/**
 * An image's id is a hash of all its files, and a service that was created after a push names it by digest. So each file
 * of a pushed image would be needed, even one that nothing reads, unless the masked build keeps the id.
 */
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';

/** `session` has just been saved from `travel`. */
export function withImageIds(session: SavedSession, travel: TimeTravel): SavedSession {
  const ids = new Map<string, string>();
  for (const { id, recording } of travel.branches) noteIds(recording.inputs, travel.forComparison(id)!, ids);
  if (ids.size === 0) return session;
  const withIds = (inputs: readonly RecordedInput[]): RecordedInput[] =>
    inputs.map((input) => {
      const keptId = ids.get(keyOf(input));
      if (input.kind !== 'request' || !keptId) return input;
      return { ...input, request: { ...input.request, query: { ...input.request.query, keptId } } };
    });
  const branches = session.branches?.map((branch) => ({ ...branch, inputs: withIds(branch.inputs) }));
  return { ...session, inputs: withIds(session.inputs), ...(branches && { branches }) };
}

const keyOf = (input: RecordedInput): string =>
  input.kind === 'request' ? `${input.id} ${input.at} ${input.request.path}` : '';

/** Notes the id of each build of a branch whose image was pushed. */
function noteIds(inputs: readonly RecordedInput[], travel: TimeTravel, ids: Map<string, string>): void {
  for (const [index, push] of inputs.entries()) {
    if (push.kind !== 'request' || !push.request.path.endsWith('/push')) continue;
    const { host, at, after, request } = push;
    const world = travel.copyAt({ at, executed: after, inputs: index });
    const idOf = (image: string): unknown =>
      fieldsOf(world.peek(host, { method: 'GET', path: `/images/${image}/json` })?.response?.body).Id;
    const id = idOf(`${request.path.slice('/images/'.length, -'/push'.length)}:${request.query?.tag || 'latest'}`);
    const build = inputs.slice(0, index).findLast((input) => {
      const isBuild = input.kind === 'request' && input.host === host && input.request.path === '/build';
      return isBuild && input.request.query?.t?.split(',').some((tag) => idOf(tag) === id);
    });
    if (build && typeof id === 'string') ids.set(keyOf(build), id);
  }
}
