/** Selects an object and opens the inspector on its Why tab. */
import type { ObjectRef } from '../../protocol/events.ts';
import { useCluster } from '../state/cluster-store.ts';
import { usePanels } from '../state/panels.ts';

export function openWhy(subject: ObjectRef): void {
  usePanels.getState().set({ inspectorTab: 'why' });
  useCluster.getState().select(subject);
}
