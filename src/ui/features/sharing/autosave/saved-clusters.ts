/** Lists, deletes and downloads the autosaved clusters. */

import type { AutosaveSummary } from '../../../../protocol/autosave.ts';
import { downloadText } from '../../../components/download.ts';
import { isAbsent } from '../../../state/cluster-owner.ts';
import { call } from '../../../state/worker-client.ts';

const isOffered = ({ student }: AutosaveSummary): boolean => !isAbsent(student);

export async function savedClusters(): Promise<AutosaveSummary[]> {
  return (await call({ call: 'kept', ask: 'list' })).list.filter(isOffered);
}

export async function deleteSavedCluster(id: string): Promise<AutosaveSummary[]> {
  return (await call({ call: 'kept', ask: { drop: id } })).list.filter(isOffered);
}

export async function downloadSavedCluster(id: string): Promise<void> {
  const { text } = await call({ call: 'kept', ask: { text: id } });
  if (text !== null) downloadText('swarmscope-kept.json', text, 'application/json');
}
