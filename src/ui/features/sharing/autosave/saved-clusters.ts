/** Lists, deletes and downloads the autosaved clusters. */
import type { AutosaveSummary } from '../../../../protocol/autosave.ts';
import { downloadText } from '../../../components/download.ts';
import { call } from '../../../state/worker-client.ts';

export async function keptWorlds(): Promise<AutosaveSummary[]> {
  return (await call<'kept'>({ call: 'kept', ask: 'list' })).list;
}

export async function dropKept(id: string): Promise<AutosaveSummary[]> {
  return (await call<'kept'>({ call: 'kept', ask: { drop: id } })).list;
}

export async function downloadKept(id: string): Promise<void> {
  const { text } = await call<'kept'>({ call: 'kept', ask: { text: id } });
  if (text !== null) downloadText('swarmscope-kept.json', text, 'application/json');
}
