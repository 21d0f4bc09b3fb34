/** Asks the worker to replace the cluster's private values in data that the page exports. */
import type { MaskedAs } from '../../protocol/import.ts';
import { publishedTexts } from '../state/published-texts.ts';
import { call } from '../state/worker-client.ts';

export async function maskPrivateValues<Value>(value: Value, as: MaskedAs): Promise<Value> {
  return (await call({ call: 'mask', value, as, published: publishedTexts() })).value as Value;
}
