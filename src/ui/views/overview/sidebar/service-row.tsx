/** One service in the sidebar: its colour, name, image and replica count, between the buttons that scale it. */
import { t } from '@lingui/core/macro';
import { ArrowUpCircle, Minus, Plus, Undo2 } from 'lucide-react';
import { Fragment, type JSX, memo } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { perform } from '../../../actions/effects.ts';
import { useCanChange, useCanFault } from '../../../actions/quick-actions.ts';
import { Button } from '../../../components/button.tsx';
import { Tooltip } from '../../../components/tooltip.tsx';
import { serviceIdentity } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { openForm } from '../../../state/dialog.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { wordsOf } from '../../canvas/short-names.ts';
import { shortImage } from '../model/tiles.ts';
import { markStyle } from '../parts/hue-mark.ts';
import { ROW_CHARACTERS } from './sidebar-width.ts';
import { type SlotPlace, SlotStrip } from './slot-strip.tsx';
import { useFailuresNote, useServiceStatus } from './use-service-status.ts';

/** A `detailed` row always names the image and the ports, and takes the height that they need. A `line` has no image. */
export type RowForm = 'card' | 'row' | 'line' | 'detailed';

interface Props {
  service: ServiceView;
  /** Its name without the prefix that the list has already written. */
  label: string;
  form: RowForm;
  isFailing: boolean;
  slots: SlotPlace;
}

/** About how many characters fit on the first line of a card. */
const CARD_CHARACTERS = 21;
/** The icon and frame of the button for a new version take the room of this many. */
const BUTTON_CHARACTERS = 5;
/** From here on, counts need smaller type to fit between the buttons. */
const LONG_COUNT = 1000;

/** Shortens an image by its registry and then its tag. If it still does not fit, it is left to the tooltip. */
function imageLabel(image: string, room: number): string {
  const short = shortImage(image).replace(/:latest$/, '');
  return [short, short.split(':')[0]!].find((label) => label.length <= room) ?? '';
}

export const ServiceRow = memo(function ServiceRow({ service, label, form, isFailing, slots }: Props): JSX.Element {
  const isCompact = form !== 'card';
  const { id, name, image, desired, mode } = service;
  const ref: ObjectRef = `service:${id}`;
  const isSelected = useCluster(({ selection, picked }) => selection === ref || picked.includes(ref));
  const isScalable = useCanChange() && (mode === 'replicated' || mode === 'replicated-job');
  const status = useServiceStatus(service);
  const summary = `${name}: ${status.summary}`;
  const failures = useFailuresNote(service);
  // An incident hides why tasks are missing.
  const note = useCluster((state) => state.withheld !== null) ? '' : status.note || failures;
  const { select, setHover, openMenu } = useCluster.getState();
  const size = isCompact ? 'small' : 'medium';
  const variant = isCompact ? 'quiet' : 'default';
  const cardCountSize = desired >= LONG_COUNT ? 'text-small' : 'text-large';
  const noteColour = isFailing || note === failures ? 'text-danger' : 'text-t2';
  return (
    <li
      aria-label={summary}
      onPointerEnter={() => setHover(ref)}
      onPointerLeave={() => setHover(null)}
      onContextMenu={(event) => {
        event.preventDefault();
        openMenu(ref, event.clientX, event.clientY);
      }}
      className={`relative flex ${isSelected ? 'bg-raise' : ''} ${
        isCompact
          ? 'box-content items-center gap-0.5 pl-1.5 phone:min-h-13 phone:pr-1'
          : 'flex-none flex-col gap-1 rounded-card border border-node-edge px-2 pt-1 pb-2 phone:flex-row phone:items-center phone:gap-3 phone:py-1'
      } ${isCompact || isSelected ? '' : 'bg-card'} ${isCompact && slots === 'below' ? 'flex-wrap pb-1' : ''}`}
    >
      <div
        data-ref-box={!isCompact || undefined}
        className={isCompact ? 'contents' : 'flex min-w-0 grow items-center gap-1.5'}
      >
        <Tooltip content={[summary, note, image].filter(Boolean).join(' · ')}>
          <button
            type="button"
            data-ref={ref}
            aria-pressed={isSelected}
            onClick={() => select(ref)}
            className={`flex min-w-0 grow items-center gap-1.5 rounded-control text-left phone:min-h-11 ${isCompact ? 'basis-0' : ''} ${isCompact && form !== 'line' ? 'min-h-7.5' : 'min-h-6'}`}
          >
            <Swatch hueIndex={service.hueIndex} />
            {isCompact ? (
              <RowLabel service={service} label={label} note={note} isFailing={isFailing} form={form} />
            ) : (
              <span className="min-w-0 text-lens leading-tight font-bold wrap-anywhere">
                <BreakableName name={label} />
              </span>
            )}
          </button>
        </Tooltip>
        {!isCompact && <Version service={service} room={CARD_CHARACTERS - label.length} />}
      </div>
      <div className="flex flex-none items-center justify-between">
        {isScalable && (
          <Button
            data-control="scale"
            data-destructive
            icon={Minus}
            variant={variant}
            size={size}
            aria-label={t`Scale down ${name}`}
            disabled={desired === 0}
            onClick={() => void perform({ type: 'scale', service: id, by: -1 })}
          />
        )}
        <span
          className={`grid grow content-center text-center ${isCompact ? `min-w-6 phone:min-w-14 ${isScalable ? '' : 'pr-1.5'}` : 'h-8 phone:w-28'}`}
        >
          <span
            className={`font-bold whitespace-nowrap ${isFailing ? 'text-danger' : ''} ${isCompact ? 'text-small' : `${cardCountSize} leading-[18px]`}`}
          >
            {status.figure}
          </span>{' '}
          {!isCompact && note && <span className={`truncate text-caption leading-[14px] ${noteColour}`}>{note}</span>}
        </span>
        {isScalable && (
          <Button
            data-control="scale"
            icon={Plus}
            variant={variant}
            size={size}
            aria-label={t`Scale up ${name}`}
            onClick={() => void perform({ type: 'scale', service: id, by: 1 })}
          />
        )}
      </div>
      <SlotStrip service={service} place={slots} isInCard={!isCompact} />
    </li>
  );
});

/** The image, which is also the button for a new version. A lesson hides that together with Add. */
function Version({
  service: { id, name, image, updateStatus },
  room,
}: {
  service: ServiceView;
  room: number;
}): JSX.Element {
  const isHidden = useHiddenParts(({ hidden }) => hidden.includes('add'));
  if (!useCanFault() || isHidden)
    return <span className="flex-none text-caption text-t2">{imageLabel(image, room)}</span>;
  const isStuck = updateStatus?.state === 'paused';
  const action = isStuck ? t`Roll back ${name}, or roll out another version` : t`Roll out a new version of ${name}`;
  const fits = room - BUTTON_CHARACTERS;
  const back = t`Roll back`;
  const saysBack = isStuck && back.length <= fits;
  return (
    <Button
      size="small"
      icon={isStuck ? Undo2 : ArrowUpCircle}
      aria-label={`${action} (${shortImage(image)})`}
      tooltip={action}
      data-fact={saysBack ? undefined : true}
      className="px-1! text-caption!"
      onClick={() => openForm({ kind: 'rollout', service: id })}
    >
      {saysBack ? back : imageLabel(image, fits)}
    </Button>
  );
}

/** Wraps between the words of a name. */
function BreakableName({ name }: { name: string }): JSX.Element {
  return (
    <>
      {wordsOf(name).map((word, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: words have no identity besides their position.
        <Fragment key={index}>
          {word}
          <wbr />
        </Fragment>
      ))}
    </>
  );
}

interface RowLabelProps extends Pick<Props, 'service' | 'label' | 'form' | 'isFailing'> {
  note: string;
}

/** A long name takes the line of the image, and of a note unless the service is failing. */
function RowLabel({ service: { image, ports }, label, note, isFailing, form }: RowLabelProps): JSX.Element {
  const isDetailed = form === 'detailed';
  const isShort = label.length <= ROW_CHARACTERS;
  const published = ports
    .filter((one) => one.published > 0)
    .map((one) => `${one.published}${one.protocol === 'tcp' ? '' : `/${one.protocol}`}`);
  const port = [...new Set(published)].join(', ');
  return (
    <span className={`grid min-w-0 text-caption leading-[15px] text-t2 wrap-anywhere ${isDetailed ? 'py-1' : ''}`}>
      <span className={`leading-[15px] font-bold text-t1 ${isShort || isDetailed ? 'text-small' : ''}`}>
        <BreakableName name={label} />
      </span>{' '}
      {isDetailed ? (
        <span className="flex flex-wrap gap-x-2">
          <span>{shortImage(image)}</span> {port && <span>{t`Port ${port}`}</span>}
        </span>
      ) : (
        isShort && !note && form !== 'line' && <span>{imageLabel(image, ROW_CHARACTERS + 1)}</span>
      )}{' '}
      {note && (isShort || isFailing || isDetailed) && <span className={isFailing ? 'text-danger' : ''}>{note}</span>}
    </span>
  );
}

function Swatch({ hueIndex }: { hueIndex: number }): JSX.Element {
  const { fill, edge, ink } = serviceIdentity(
    hueIndex,
    useCluster((state) => state.theme),
  );
  return (
    <span
      className="overview-marked relative size-3.5 flex-none rounded-[3px] border"
      style={{ background: fill, borderColor: edge, color: ink, ...markStyle(hueIndex) }}
    />
  );
}
