/** A service's slots: filled while their task runs, and a gap otherwise. */
import { t } from '@lingui/core/macro';
import type { CSSProperties, JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { serviceIdentity } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { slotsOf } from './slots.ts';

const MOST_NUMBERED = 10;

/** Without `isLarge`, it lies on the lower edge of its service and takes no room. */
export function SlotStrip({ service, isLarge }: { service: ServiceView; isLarge: boolean }): JSX.Element | null {
  const slots = useCluster(useShallow(({ snapshot }) => snapshot && slotsOf(snapshot, service)));
  const theme = useCluster((state) => state.theme);
  if (!slots?.size) return null;
  const { fill, edge, ink } = serviceIdentity(service.hueIndex, theme);
  const total = slots.size;
  const filled = [...slots.values()].filter((state) => state === 'running').length;
  return (
    <div
      role="img"
      aria-label={t`Filled slots: ${filled} of ${total}`}
      data-large={isLarge || undefined}
      className="overview-slots"
      style={{ '--fill': fill, '--edge': edge, '--ink': ink } as CSSProperties}
    >
      {[...slots].map(([slot, state]) => (
        <span key={slot} data-drawing="slot" data-state={state}>
          {isLarge && total <= MOST_NUMBERED && slot > 0 && slot}
        </span>
      ))}
    </div>
  );
}
