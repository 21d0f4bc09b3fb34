/** The services in one row above a projector's picture, each with its icon, its name and its count. */
import { t } from '@lingui/core/macro';
import { type JSX, memo } from 'react';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { card } from '../../../components/surfaces.ts';
import { useHeadline } from '../../../state/caption-subject.ts';
import { useFiltered } from '../../../state/filter.ts';
import { useLayers } from '../../../state/layers.ts';
import { ServiceIcon } from '../../parts/task-icon.tsx';
import { useElementSize } from '../../shared/element-size.ts';
import { useFailingServices } from '../../shared/failing-services.ts';
import { useMeasure } from '../../shared/measure.ts';
import { objectProps } from '../../shared/objects/object-props.ts';
import { groupServices } from './service-groups.ts';
import { FEW_SERVICES } from './sidebar-plan.ts';
import { SlotStrip } from './slot-strip.tsx';
import { useServiceStatus } from './use-service-status.ts';

const NO_SERVICES: readonly ServiceView[] = [];
/** The widths of a chip without its text, and of the count of those that are left out. */
const WIDTH = { chip: 52, rest: 64 } as const;

export default function ServiceChips(): JSX.Element {
  const services = useFiltered((snapshot) => snapshot?.services ?? NO_SERVICES);
  const failing = useFailingServices();
  // A scene may speak of slots. Otherwise the count says enough.
  const isInScene = useLayers(({ scripted }) => scripted !== null);
  const words = useHeadline((headline) => headline.words);
  const measure = useMeasure();
  const [row, { width }] = useElementSize<HTMLUListElement>();
  const groups = groupServices(services);
  // A stack's prefix stays only if it tells the services apart.
  const all = groups.flatMap((group) =>
    group.services.map(({ service, label }) => ({ service, label: groups.length > 1 ? service.name : label })),
  );
  const widthOf = ({ label, service: { desired } }: (typeof all)[number]): number =>
    WIDTH.chip + measure(`${label} ${desired}/${desired}`, 13, 700);
  const fitsWhole = all.reduce((sum, one) => sum + widthOf(one), 0) <= width;
  // If the row is too short, the services that the caption names and the failing ones get their places first.
  let free = width - WIDTH.rest;
  const isFailing = ({ service }: { service: ServiceView }): boolean => failing.includes(service.id);
  const isNamed = ({ service }: { service: ServiceView }): boolean =>
    words.some((word) => word.replace(/\.\d+$/, '') === service.name);
  const kept = all
    .toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)) || Number(isFailing(b)) - Number(isFailing(a)))
    .filter((one) => {
      free -= widthOf(one);
      return fitsWhole || free >= 0;
    });
  const count = all.length - kept.length;
  return (
    <section data-services translate="no" aria-label={t`Services`} className="absolute inset-x-5 inset-y-0">
      <ul ref={row} className="flex h-full items-center gap-1.5 whitespace-nowrap">
        {all.map(
          (one) =>
            kept.includes(one) && (
              <Chip
                key={one.service.id}
                {...one}
                isFailing={isFailing(one)}
                hasSlots={isInScene && all.length <= FEW_SERVICES}
              />
            ),
        )}
        {count > 0 && <li className="text-small text-t2">{t`+${count} more`}</li>}
      </ul>
    </section>
  );
}

interface ChipProps {
  service: ServiceView;
  label: string;
  isFailing: boolean;
  hasSlots: boolean;
}

const Chip = memo(function Chip({ service, label, isFailing, hasSlots }: ChipProps): JSX.Element {
  const { figure, summary } = useServiceStatus(service);
  return (
    <li
      aria-label={`${service.name}: ${summary}`}
      className={`flex h-7 items-center gap-2 pr-2 pl-1 ${card} rounded-control!`}
    >
      <button
        type="button"
        {...objectProps(`service:${service.id}`)}
        className="flex h-full items-center gap-1.5 text-small"
      >
        <ServiceIcon hueIndex={service.hueIndex} image={service.image} />
        <b>{label}</b> <span className={isFailing ? 'font-bold text-danger' : 'text-t2'}>{figure}</span>
      </button>
      {hasSlots && service.desired > 1 && (
        <div className="w-28 *:m-0!">
          <SlotStrip service={service} isNumbered={false} />
        </div>
      )}
    </li>
  );
});
