/** Asks the worker to replace the cluster's private values in data that the page exports. */
import type { MaskedAs } from '../../protocol/import.ts';
import { publishedTexts } from '../state/published-texts.ts';
import { call } from '../state/worker-client.ts';

/** What the texts in `released` print leaves anyway, so it is not replaced. */
export async function maskPrivateValues<Value>(
  value: Value,
  as: MaskedAs,
  released: readonly unknown[] = [],
): Promise<Value> {
  return (await call({ call: 'mask', value, as, published: [...publishedTexts(), ...released] })).value as Value;
}
