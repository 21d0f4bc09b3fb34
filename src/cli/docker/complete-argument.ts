/** Completes the arguments of commands that have no completer of their own: images, files and contexts. */
import type { CompleteWord } from './command.ts';
import {
  completeAllContainers,
  completeFiles,
  completeImages,
  completeInOrder,
  completeNothing,
} from './completion.ts';

/** By the command's path. */
const byPath: ReadonlyMap<string, CompleteWord> = new Map<string, CompleteWord>([
  ...['run', 'create', 'container run', 'container create', 'service create'].map((path): [string, CompleteWord] => [
    path,
    completeInOrder(completeImages, completeFiles),
  ]),
  ...['build', 'image build', 'builder build', 'import', 'image import'].map((path): [string, CompleteWord] => [
    path,
    completeFiles,
  ]),
  ['secret create', completeInOrder(completeNothing, completeFiles)],
  ['config create', completeInOrder(completeNothing, completeFiles)],
  ['cp', completeCopied],
  ['container cp', completeCopied],
  ...['context inspect', 'context rm', 'context update', 'context use'].map((path): [string, CompleteWord] => [
    path,
    async ({ contexts }) => contexts(),
  ]),
  ['context export', completeInOrder(async ({ contexts }) => contexts(), completeFiles)],
  ['context import', completeInOrder(completeNothing, completeFiles)],
  ['swarm join', async ({ host }) => (host.machines ?? []).map(({ address }) => `${address}:2377`)],
]);

export const completeArgument: CompleteWord = (context) => byPath.get(context.path)?.(context) ?? Promise.resolve([]);

/** Completes a container path or a local file. */
async function completeCopied(context: Parameters<CompleteWord>[0]): Promise<string[]> {
  const containers = await completeAllContainers(context);
  return [...containers.map((name) => `${name}:`), ...context.files(context.current)];
}
