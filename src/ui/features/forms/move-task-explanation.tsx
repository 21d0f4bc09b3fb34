/** Appears when the user drags a task. It explains that Swarm never moves one, and offers the closest commands. */
import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { subjectOf } from '../../actions/actions.ts';
import { runEffect } from '../../actions/effects.ts';
import { useCanFault } from '../../actions/quick-actions.ts';
import { Button, CloseButton } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { FixedAnchor } from '../../components/fixed-anchor.tsx';
import { AnchoredPopover } from '../../components/popover.tsx';
import { useIsPhone } from '../../state/breakpoints.ts';
import { closeDialog } from '../../state/dialog.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { serviceWithId } from '../../state/rows.ts';
import { objectElements } from '../../views/shared/objects/object-boxes.ts';
import { CommandText } from './form-fields.tsx';
import { type MoveOffer, moveOffers } from './move-offers.ts';

interface Props {
  snapshot: Snapshot;
  object: ObjectRef;
  to: string | null;
}

export function MoveTaskExplanation({ snapshot, object, to }: Props): JSX.Element {
  const [tileBox] = useState(() => objectElements().get(object)?.element.getBoundingClientRect());
  const isPhone = useIsPhone();
  // A lesson step that hides the fault controls does not expect a drain either.
  const areFaultsHidden = useHiddenParts(({ hidden }) => hidden.includes('faults'));
  const { task, container } = subjectOf(snapshot, object) ?? {};
  const offers = useCanFault() && !areFaultsHidden && task ? moveOffers(snapshot, task, to) : [];
  const isStandalone = container?.taskId === null;
  const hasVolume = serviceWithId(snapshot, task?.serviceId ?? null)?.mounts?.some(({ type }) => type === 'volume');
  const title = isStandalone ? t`A container stays on its host` : t`Swarm never moves a task`;
  const body = (
    <div className="grid grid-cols-1 gap-2.5 text-small">
      <p>
        {isStandalone
          ? t`Swarm does not manage this container. Create a service to let Swarm choose the nodes.`
          : t`The scheduler assigns a task to one node, for good. Swarm can only stop it, and start a new task elsewhere.`}{' '}
        {hasVolume && t`The files in a local volume stay behind.`}
      </p>
      {offers.map((offer) => (
        <OfferRow key={offer.label} {...offer} />
      ))}
    </div>
  );
  if (isPhone || !tileBox)
    return (
      <Dialog title={title} onClose={closeDialog} width="w-[420px]">
        {body}
      </Dialog>
    );
  return (
    <FixedAnchor box={tileBox}>
      {(anchor) => (
        <AnchoredPopover anchor={anchor} title={title} placement="right" onClose={closeDialog}>
          <div className="w-[360px] max-w-[calc(50vw-110px)]">
            <div className="mb-1 flex items-start justify-between gap-2">
              <h2 className="text-large font-bold">{title}</h2>
              <CloseButton size="small" aria-label={t`Close`} tooltip={false} onClick={closeDialog} />
            </div>
            {body}
          </div>
        </AnchoredPopover>
      )}
    </FixedAnchor>
  );
}

function OfferRow({ label, consequence, command }: MoveOffer): JSX.Element {
  const accept = (): void => {
    closeDialog();
    if (command) void runEffect({ type: 'command', host: null, command });
  };
  return (
    <div className="grid grid-cols-1 gap-1 border-t border-line pt-2.5 text-t2">
      <Button
        disabled={!command}
        onClick={accept}
        className="h-auto! min-h-8 font-semibold whitespace-normal! wrap-anywhere"
      >
        {label}
      </Button>
      <p>{consequence}</p>
      {command && <CommandText command={command} />}
    </div>
  );
}
