/** Renders a service in the sidebar: icon, name, replica count between its scale buttons, slots and image. */

import { t } from '@lingui/core/macro';
import { ArrowUpCircle, Minus, Plus, Undo2 } from 'lucide-react';
import { Fragment, type JSX, memo } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { runEffect, runEffects } from '../../../actions/effects.ts';
import { useCanChange, useCanFault } from '../../../actions/quick-actions.ts';
import { rollbackEffects } from '../../../actions/rollback.ts';
import { Button } from '../../../components/button.tsx';
import { singlePress } from '../../../components/single-press.ts';
import { Tooltip } from '../../../components/tooltip.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { openForm } from '../../../state/dialog.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { missingNote } from '../../../state/service-status.ts';
import { ServiceIcon } from '../../parts/task-icon.tsx';
import { shortImage } from '../../parts/tile.ts';
import { objectProps, useEmphasis } from '../../shared/objects/object-props.ts';
import { wordsOf } from '../../shared/short-names.ts';
import type { RowDetails } from './sidebar-plan.ts';
import { SlotStrip } from './slot-strip.tsx';
import { useFailuresNote, useServiceStatus } from './use-service-status.ts';

interface Props extends RowDetails {
  service: ServiceView;
  /** Its name without the prefix that the list has already written. */
  label: string;
  isFailing: boolean;
}

/** About how many characters fit on a line of the name, and on the line that the image shares with a note. */
const MAX_CHARACTERS = { name: 12, image: 25 } as const;

export const ServiceRow = memo(function ServiceRow(props: Props): JSX.Element {
  const { service, label, isFailing, slots, hasImage, isTight, isOverfull } = props;
  const { id, name, image, desired, mode } = service;
  const ref: ObjectRef = `service:${id}`;
  const isSelected = useEmphasis(ref) === 'selected';
  const hidesScale = useHiddenParts(({ hidden }) => hidden.includes('scale'));
  const isScalable = useCanChange() && !hidesScale && (mode === 'replicated' || mode === 'replicated-job');
  const status = useServiceStatus(service);
  const summary = `${name}: ${status.summary}`;
  const failures = useFailuresNote(service);
  // A troubleshooting exercise hides why tasks are missing.
  const note = useCluster((state) => state.withheld !== null) ? '' : status.note || failures;
  const noteColour = isFailing || note === failures ? 'text-danger' : 'text-t3';
  const hasSpaceForNote = !hasImage && !isOverfull && label.length <= MAX_CHARACTERS.name;
  const hasNoteUnderName = hasSpaceForNote && note !== '' && note !== missingNote(desired - status.count);
  const { 'data-ref': _, onClick, ...hoverProps } = objectProps(ref);
  const scaleButtonProps = { 'data-control': 'scale', size: 'small', variant: isTight ? 'quiet' : 'default' } as const;
  return (
    <li
      aria-label={summary}
      {...hoverProps}
      className={`rounded-control px-1.5 phone:py-0.5 ${hasImage ? 'not-last:mb-1.5' : ''} ${isSelected ? 'bg-accent-soft' : ''}`}
    >
      <div className="flex items-center">
        <Tooltip content={[summary, note, image].filter(Boolean).join(' · ')}>
          <button
            type="button"
            data-ref={ref}
            aria-pressed={isSelected}
            onClick={onClick}
            className={`flex min-w-0 grow items-center gap-1 rounded-tag text-left phone:min-h-11 ${isTight ? 'min-h-6' : 'min-h-7'}`}
          >
            <ServiceIcon hueIndex={service.hueIndex} image={image} />
            <span className="grid min-w-0 text-small leading-[13px]">
              <b className={`wrap-anywhere ${hasImage ? 'text-body leading-3.5' : ''}`}>
                <BreakableName name={label} />
              </b>{' '}
              {hasNoteUnderName && <span className={`tracking-tight min-w-0 ${noteColour}`}>{note}</span>}
            </span>
          </button>
        </Tooltip>
        {isScalable && (
          <Button
            {...scaleButtonProps}
            data-destructive
            icon={Minus}
            aria-label={t`Scale down ${name}`}
            disabled={desired === 0}
            onClick={() => void runEffect({ type: 'scale', service: id, by: -1 })}
          />
        )}
        <b
          className={`flex-none text-center text-small whitespace-nowrap phone:min-w-12 ${isTight ? 'min-w-6' : 'min-w-8 px-0.5'} ${isFailing ? 'text-danger' : ''}`}
        >
          {status.figure}
        </b>
        {isScalable && (
          <Button
            {...scaleButtonProps}
            icon={Plus}
            aria-label={t`Scale up ${name}`}
            onClick={() => void runEffect({ type: 'scale', service: id, by: 1 })}
          />
        )}
      </div>
      {slots !== 'none' && <SlotStrip service={service} isNumbered={slots === 'numbered'} />}
      {hasImage && (
        <div className="flex min-h-6 flex-wrap items-center justify-between gap-x-2 text-small text-t3">
          <VersionButton service={service} room={MAX_CHARACTERS.image - note.length} />{' '}
          {note && <span className={noteColour}>{note}</span>}
        </div>
      )}
    </li>
  );
});

/** Shortens an image by its registry and then its tag. If it still does not fit, it is left to the tooltip. */
function imageLabel(image: string, maxLength: number): string {
  const short = shortImage(image).replace(/:latest$/, '');
  return [short, short.split(':')[0]!].find((label) => label.length <= maxLength) ?? '';
}

/** The image is also the button that rolls out a version, or rolls a paused update back. Lessons hide it with Add. */
function VersionButton({ service, room: maxLength }: { service: ServiceView; room: number }): JSX.Element {
  const { id, name, image, updateStatus } = service;
  const isHidden = useHiddenParts(({ hidden }) => hidden.includes('add'));
  if (!useCanFault()) return <ImageAndPorts service={service} />;
  if (isHidden) return <span>{imageLabel(image, maxLength)}</span>;
  const isUpdatePaused = updateStatus?.state === 'paused';
  const action = isUpdatePaused ? t`Roll back ${name}` : t`Roll out a new version of ${name}`;
  const back = t`Roll back`;
  const showsRollBack = isUpdatePaused && back.length <= maxLength;
  return (
    <Button
      size="small"
      variant={isUpdatePaused ? 'inviting' : 'quiet'}
      icon={isUpdatePaused ? Undo2 : ArrowUpCircle}
      aria-label={`${action} (${shortImage(image)})`}
      tooltip={action}
      data-fact={showsRollBack ? undefined : true}
      className="-ml-0.5 px-1!"
      data-destructive={isUpdatePaused ? '' : undefined}
      {...singlePress}
      onClick={() =>
        isUpdatePaused ? runEffects(rollbackEffects(service)) : openForm({ kind: 'rollout', service: id })
      }
    >
      {showsRollBack ? back : imageLabel(image, maxLength)}
    </Button>
  );
}

/** Shows the image with its tag, and the ports, for a real swarm. They wrap if necessary. */
function ImageAndPorts({ service: { image, ports } }: { service: ServiceView }): JSX.Element {
  const published = ports
    .filter((one) => one.published > 0)
    .map((one) => `${one.published}${one.protocol === 'tcp' ? '' : `/${one.protocol}`}`);
  const port = [...new Set(published)].join(', ');
  return (
    <>
      <span className="wrap-anywhere">{shortImage(image)}</span> {port && <span>{t`Port ${port}`}</span>}
    </>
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
