/** Asks the worker to replace the private values of an imported stack in data that the page exports. */
import { isImported, type MaskedAs } from '../../protocol/import.ts';
import { useCluster } from '../state/cluster-store.ts';
import { call } from '../state/worker-client.ts';

export async function maskPrivateValues<Value>(value: Value, as: MaskedAs): Promise<Value> {
  const { start } = useCluster.getState();
  return start && isImported(start) ? ((await call({ call: 'mask', value, as })).value as Value) : value;
}
