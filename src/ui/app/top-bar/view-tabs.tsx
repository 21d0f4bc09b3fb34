/** The tabs that choose the view. */
import { t } from '@lingui/core/macro';
import { TabList } from '../../components/tabs.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { viewIds, viewName } from '../../state/views.ts';

export function ViewTabs() {
  const view = useCluster((state) => state.view);
  return (
    <TabList
      name={t`View`}
      controls="stage"
      size="medium"
      className="phone:w-full"
      tabs={viewIds.map((id, index) => ({ id, label: viewName(id), shortcut: String(index + 1) }))}
      active={view}
      onChange={(id) => useCluster.getState().setView(id)}
    />
  );
}
