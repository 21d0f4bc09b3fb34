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
      className="flex h-full phone:w-full"
      tabs={viewIds.map((id, index) => ({ id, label: viewName(id), shortcut: String(index + 1) }))}
      active={view}
      onChange={(id) => useCluster.getState().setView(id)}
      tabClass={(active) =>
        `h-full px-2 min-[1520px]:px-3.5 text-lens narrow:text-body desktop:narrow:px-1.5 phone:flex-auto phone:px-0 phone:text-body ${
          active ? 'text-t1 shadow-[inset_0_-3px_0_var(--accent)] [-webkit-text-stroke:0.5px]' : 'text-t2 hover:text-t1'
        }`
      }
    />
  );
}
