/** The services of a watched swarm by stack, each with what an operator looks for first: its image tag and its ports. */
import { t } from '@lingui/core/macro';
import { Fragment, type JSX } from 'react';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { ServiceRow } from './service-row.tsx';
import { useServiceStatus } from './use-service-status.ts';

/** Returns list items. */
export default function WatchedServices({ services }: { services: readonly ServiceView[] }): JSX.Element {
  const stacks = [...new Set(services.flatMap(({ stack }) => stack ?? []))].sort();
  return (
    <>
      {[...stacks, undefined].map((stack) => {
        const own = services.filter((service) => service.stack === stack).sort((a, b) => a.hueIndex - b.hueIndex);
        return (
          <Fragment key={stack ?? ''}>
            {stacks.length > 0 && own.length > 0 && (
              <li className="flex-none truncate bg-chrome px-2 text-caption font-semibold text-t2">
                {stack ? t`Stack ${stack}` : t`No stack`}
              </li>
            )}
            {own.map((service) => (
              <ServiceRow key={service.id} service={service} isCompact label={<Label service={service} />} />
            ))}
          </Fragment>
        );
      })}
    </>
  );
}

function Label({ service }: { service: ServiceView }): JSX.Element {
  const { name, stack, image, ports } = service;
  const { note, isFailing } = useServiceStatus(service);
  const published = new Set(
    ports
      .filter((port) => port.published > 0)
      .map((port) => `${port.published}${port.protocol === 'tcp' ? '' : `/${port.protocol}`}`),
  );
  const port = [...published].join(', ');
  return (
    <span className="grid min-w-0 py-1 text-caption leading-[15px] text-t2 wrap-anywhere">
      <span className="text-small leading-[15px] font-bold text-t1">
        {stack && name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name}
      </span>{' '}
      <span className="flex flex-wrap gap-x-2">
        <span>{image.slice(image.lastIndexOf('/') + 1)}</span> {port && <span>{t`Port ${port}`}</span>}
      </span>{' '}
      {note && <span className={isFailing ? 'font-semibold text-danger' : ''}>{note}</span>}
    </span>
  );
}
