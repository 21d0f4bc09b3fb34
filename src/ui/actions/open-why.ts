/** Selects an object and opens the inspector on its Why tab, which explains the object's state. */

import type { ObjectRef } from '../../protocol/events.ts';
import { useCluster } from '../state/cluster-store.ts';
import { chooseInspectorTab } from '../state/side-panel.ts';

export function openWhy(subject: ObjectRef): void {
  chooseInspectorTab('why');
  useCluster.getState().select(subject);
}
