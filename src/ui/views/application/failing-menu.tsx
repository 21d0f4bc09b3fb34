/** Lists the failing services. Choosing one opens its stack and selects it, which brings its box into sight. */
import { plural } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Menu } from '../../components/menu.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { useFailingServices } from '../canvas/failing-services.ts';
import { type Diagram, membersOf } from './diagram.ts';
import type { Collapsing } from './use-collapsing.ts';

interface Props {
  diagram: Diagram;
  collapsing: Collapsing | null;
}

export function FailingMenu({ diagram, collapsing }: Props): JSX.Element | null {
  const failing = useFailingServices().map((id) => `service:${id}`);
  const items = diagram.groups.flatMap((group) =>
    membersOf(group)
      .filter(({ ref }) => failing.includes(ref))
      .map(({ ref, name }) => ({
        label: name,
        onAction() {
          if (collapsing?.collapsed.has(group.id)) collapsing.onToggle(group.id);
          useCluster.getState().select(ref);
        },
      })),
  );
  const count = items.length;
  if (count === 0) return null;
  return (
    <Menu variant="danger" size="small" placement="top" sections={[{ items }]}>
      {plural(count, { one: '# failing service', other: '# failing services' })}
    </Menu>
  );
}
