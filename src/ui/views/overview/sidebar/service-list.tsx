/** Renders the sidebar's list of services, grouped by stack. */
import type { JSX } from 'react';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { useFailingServices } from '../../shared/failing-services.ts';
import { ScrollCue } from '../../shared/scroll-cue.tsx';
import { groupServices } from './service-groups.ts';
import { ServiceRow } from './service-row.tsx';
import type { RowDetails } from './sidebar-plan.ts';

interface Props {
  services: readonly ServiceView[];
  details: RowDetails;
}

export function ServiceList({
  services,
  details: { slots, hasImage, isTight, isOverfull = false },
}: Props): JSX.Element {
  const failing = useFailingServices();
  // In a tight list, the titles give their room to a row, unless they tell several stacks apart.
  const hidesTitles = isTight && new Set(services.flatMap(({ stack }) => stack || [])).size === 1;
  return (
    <div className="min-h-0 overflow-y-auto px-1">
      {groupServices(services).map(({ key, title, services: members }) => (
        <div key={key}>
          {title && <h3 className={hidesTitles ? 'sr-only' : 'px-1.5 text-small text-t3 wrap-anywhere'}>{title}</h3>}
          <ul aria-label={title || undefined}>
            {members.map(({ service, label }) => (
              <ServiceRow
                key={service.id}
                service={service}
                label={label}
                isFailing={failing.includes(service.id)}
                slots={slots}
                hasImage={hasImage}
                isTight={isTight}
                isOverfull={isOverfull}
              />
            ))}
          </ul>
        </div>
      ))}
      {isTight && <ScrollCue />}
    </div>
  );
}
