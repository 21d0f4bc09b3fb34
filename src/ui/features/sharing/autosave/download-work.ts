/** Downloads an autosave entry as a session file. */
import { downloadText } from '../../../components/download.ts';
import { call } from '../../../state/worker-client.ts';

export async function downloadWork(id: string): Promise<void> {
  const { text } = await call({ call: 'kept', ask: { text: id } });
  if (text !== null) downloadText('swarmscope-kept.json', text, 'application/json');
}
