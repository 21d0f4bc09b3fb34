/** The services of a simulated or watched swarm, in groups. */
import { type JSX, useState } from 'react';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { useFailingServices } from '../../canvas/failing-services.ts';
import { groupServices } from './service-groups.ts';
import { type RowForm, ServiceRow } from './service-row.tsx';
import type { SlotPlace } from './slot-strip.tsx';

export function ServiceList({
  services,
  form,
  slots,
}: {
  services: readonly ServiceView[];
  form: RowForm;
  slots: SlotPlace;
}): JSX.Element {
  const failing = useFailingServices();
  // The order holds still under the pointer and the keyboard focus, or a second press could scale another service.
  const [underPointer, setUnderPointer] = useState<string[] | null>(null);
  const [underFocus, setUnderFocus] = useState<string[] | null>(null);
  const lifted = underPointer ?? underFocus ?? failing;
  const isCards = form === 'card';
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the handlers only observe the buttons inside.
    <div
      onPointerEnter={() => setUnderPointer(lifted)}
      onPointerLeave={() => setUnderPointer(null)}
      onFocus={({ target }) => setUnderFocus(target.matches(':focus-visible') ? lifted : null)}
      onBlur={() => setUnderFocus(null)}
      className={`min-h-0 overflow-y-auto [scrollbar-width:thin] ${
        isCards ? 'grid content-start gap-1' : 'divide-y divide-line rounded-card border border-node-edge bg-card'
      }`}
    >
      {groupServices(services, lifted).map(({ key, title, isFailing, services: members }) => (
        <div key={key}>
          {title && (
            <h3
              className={`px-1.5 text-caption font-semibold wrap-anywhere ${
                isFailing ? 'bg-danger-soft text-danger' : `text-t2 ${isCards ? '' : 'bg-raise'}`
              }`}
            >
              {title}
              {isFailing && members.length > 1 && ` (${members.length})`}
            </h3>
          )}
          <ul aria-label={title || undefined} className={isCards ? 'grid gap-1.5' : 'divide-y divide-line'}>
            {members.map(({ service, label }) => (
              <ServiceRow
                key={service.id}
                service={service}
                label={label}
                form={form}
                slots={slots}
                isFailing={failing.includes(service.id)}
              />
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}
