/** The five views of the cluster, in the order of their tabs and number keys. Their ids are stored in saved files. */
import { t } from '@lingui/core/macro';
import type { ViewId } from './cluster-store.ts';

export const viewIds: readonly ViewId[] = ['cluster', 'application', 'raft', 'network', 'orchestration'];

export function viewName(id: ViewId): string {
  return {
    cluster: t`Overview`,
    application: t`Application`,
    raft: t`Raft`,
    network: t`Network`,
    orchestration: t`Scheduler`,
  }[id];
}

/** Finds a view by its id or by the English name on its tab. */
export function viewNamed(name: unknown): ViewId | undefined {
  if (name === 'overview') return 'cluster';
  if (name === 'scheduler') return 'orchestration';
  return viewIds.find((id) => id === name);
}
