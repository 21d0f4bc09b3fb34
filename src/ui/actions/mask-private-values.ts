/** Asks the worker to replace the cluster's private values in data that the page exports. */
import type { MaskedAs } from '../../protocol/own-text.ts';
import { publishedTexts } from '../state/published-texts.ts';
import { call } from '../state/worker-client.ts';

/** `included` has the ids of the values that the user lets leave. */
export async function maskPrivateValues<Value>(value: Value, as: MaskedAs, included: string[] = []): Promise<Value> {
  return (await call({ call: 'mask', value, as, included, published: publishedTexts() })).value as Value;
}
