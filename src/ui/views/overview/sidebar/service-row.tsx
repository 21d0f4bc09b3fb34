/** One service in the sidebar: its colour, name, image and replica count, between the buttons that scale it. */
import { t } from '@lingui/core/macro';
import { Minus, Plus } from 'lucide-react';
import { type JSX, memo } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { scaleService, useCanChange } from '../../../actions/quick-actions.ts';
import { Button } from '../../../components/button.tsx';
import { Tooltip } from '../../../components/tooltip.tsx';
import { serviceIdentity } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useServiceStatus } from './use-service-status.ts';

interface Props {
  service: ServiceView;
  isCompact: boolean;
  /** Replaces the name and image of a compact row, which then takes the height that it needs. */
  label?: JSX.Element;
}

/** About how many characters fit on the two lines of a row, and on the first line of a card. */
const ROW_NAME_CHARACTERS = 9;
const ROW_CHARACTERS = 12;
const CARD_CHARACTERS = 21;
/** From here on, counts need smaller type and the shorter note to fit between the buttons. */
const LONG_COUNT = 1000;

/** Shortens an image by its registry and then its tag. If it still does not fit, it is left to the tooltip. */
function imageLabel(image: string, room: number): string {
  const short = image.slice(image.lastIndexOf('/') + 1).replace(/:latest$/, '');
  return [short, short.split(':')[0]!].find((label) => label.length <= room) ?? '';
}

export const ServiceRow = memo(function ServiceRow({ service, isCompact, label }: Props): JSX.Element {
  const { id, name, image, desired, mode } = service;
  const ref: ObjectRef = `service:${id}`;
  const isSelected = useCluster(({ selection, picked }) => selection === ref || picked.includes(ref));
  const isScalable = useCanChange() && (mode === 'replicated' || mode === 'replicated-job');
  const status = useServiceStatus(service);
  const { count, longNote, summary, isFailing } = status;
  // An incident hides why tasks are missing.
  const note = useCluster((state) => state.withheld !== null) ? '' : status.note;
  const { select, setHover, openMenu } = useCluster.getState();
  const size = isCompact ? 'small' : 'medium';
  const isLong = desired >= LONG_COUNT;
  const cardCountSize = isLong ? 'text-small' : 'text-large';
  const noteColour = isFailing ? 'text-danger' : 'text-t2';
  return (
    <li
      aria-label={summary}
      onPointerEnter={() => setHover(ref)}
      onPointerLeave={() => setHover(null)}
      onContextMenu={(event) => {
        event.preventDefault();
        openMenu(ref, event.clientX, event.clientY);
      }}
      className={`flex ${isSelected ? 'bg-raise' : ''} ${
        isCompact
          ? `min-h-[31px] ${label ? 'flex-none' : 'shrink basis-11'} items-center gap-1 pr-1 pl-1.5 phone:min-h-13`
          : 'flex-none flex-col gap-1 rounded-card border border-node-edge px-2 pt-1 pb-2 phone:flex-row phone:items-center phone:gap-3 phone:py-1'
      } ${isCompact || isSelected ? '' : 'bg-node'}`}
    >
      <Tooltip content={[summary, note, image].filter(Boolean).join(' · ')}>
        <button
          type="button"
          data-ref={ref}
          aria-pressed={isSelected}
          onClick={() => select(ref)}
          className="flex min-h-6 min-w-0 grow items-center gap-1.5 rounded-control text-left phone:min-h-11"
        >
          <Swatch hueIndex={service.hueIndex} />
          {isCompact ? (
            (label ?? <RowLabel name={name} image={image} note={note} noteColour={noteColour} />)
          ) : (
            <CardLabel name={name} image={image} />
          )}
        </button>
      </Tooltip>
      <div className="flex flex-none items-center justify-between">
        {isScalable && (
          <Button
            data-control="scale"
            icon={Minus}
            size={size}
            aria-label={t`Scale down ${name}`}
            disabled={desired === 0}
            onClick={() => scaleService(id, -1)}
          />
        )}
        <span
          className={`grid grow content-center text-center ${isCompact ? 'min-w-8 px-0.5 phone:min-w-14' : 'h-8 phone:w-28'}`}
        >
          <span
            className={`font-bold whitespace-nowrap ${isFailing ? 'text-danger' : ''} ${isCompact ? 'text-small' : `${cardCountSize} leading-[18px]`}`}
          >
            {isCompact ? `${count}/${desired}` : `${count} / ${desired}`}
          </span>{' '}
          {!isCompact && note && (
            <span className={`truncate text-caption leading-[14px] ${noteColour}`}>
              {isLong ? note : (longNote ?? note)}
            </span>
          )}
        </span>
        {isScalable && (
          <Button
            data-control="scale"
            icon={Plus}
            size={size}
            aria-label={t`Scale up ${name}`}
            onClick={() => scaleService(id, 1)}
          />
        )}
      </div>
    </li>
  );
});

function CardLabel({ name, image }: { name: string; image: string }): JSX.Element {
  return (
    <span className="flex min-w-0 grow items-baseline justify-between gap-2">
      <span className="min-w-0 text-lens leading-tight font-bold wrap-anywhere">
        <BreakableName name={name} />
      </span>{' '}
      <span className="flex-none text-caption text-t2">{imageLabel(image, CARD_CHARACTERS - name.length)}</span>
    </span>
  );
}

/** A name that does not fit breaks after its stack, if it has one. */
function BreakableName({ name }: { name: string }): JSX.Element {
  const split = name.indexOf('_') + 1;
  return (
    <>
      {name.slice(0, split)}
      <wbr />
      {name.slice(split)}
    </>
  );
}

/** A long name takes both lines. */
function RowLabel({
  name,
  image,
  note,
  noteColour,
}: Record<'name' | 'image' | 'note' | 'noteColour', string>): JSX.Element {
  if (name.length > ROW_NAME_CHARACTERS) {
    return (
      <span className="line-clamp-2 text-caption leading-[15px] font-bold wrap-anywhere">
        <BreakableName name={name} />
      </span>
    );
  }
  return (
    <span className="grid min-w-0">
      <span className="truncate text-small leading-[15px] font-bold">{name}</span>{' '}
      <span className={`truncate text-caption leading-[15px] ${note ? noteColour : 'text-t2'}`}>
        {note || imageLabel(image, ROW_CHARACTERS)}
      </span>
    </span>
  );
}

function Swatch({ hueIndex }: { hueIndex: number }): JSX.Element {
  const { fill, edge, ink, striped } = serviceIdentity(
    hueIndex,
    useCluster((state) => state.theme),
  );
  const background = striped ? `linear-gradient(135deg, ${fill} 42%, ${ink} 42% 58%, ${fill} 58%)` : fill;
  return <span className="size-3.5 flex-none rounded-[3px] border" style={{ background, borderColor: edge }} />;
}
