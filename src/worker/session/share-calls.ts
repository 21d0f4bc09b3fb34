/** Answers the page's call that replays a shared cluster, in a cluster of its own. */
import { differencesForRecipient } from '../sharing/recipients-cluster.ts';
import { unlessCancelled } from './playtest-calls.ts';
import type { Handler } from './session-context.ts';

export const compare: Handler<'compare-shared'> = async ({ current, platform }, call) => ({
  differences: await unlessCancelled(call.run, (isCancelled) =>
    differencesForRecipient(current().loaded, call, platform, isCancelled),
  ),
});
