/** Names objects of the managers' store in a sentence. */
import { plural } from '@lingui/core/macro';
import type { StoreChange } from '../../protocol/story.ts';
import { shortList } from './wording.ts';

export type ObjectKind = Exclude<StoreChange['object'], 'swarm'>;

/** `the service web`, or `the networks a and b`. */
export function objectsText(kind: ObjectKind, list: readonly string[]): string {
  const [names, count] = [shortList(list), list.length];
  return {
    service: plural(count, { one: `the service ${names}`, other: `the services ${names}` }),
    node: plural(count, { one: `the node ${names}`, other: `the nodes ${names}` }),
    network: plural(count, { one: `the network ${names}`, other: `the networks ${names}` }),
    secret: plural(count, { one: `the secret ${names}`, other: `the secrets ${names}` }),
    config: plural(count, { one: `the config ${names}`, other: `the configs ${names}` }),
  }[kind];
}
