/** Shows the common actions of a node, task or service as buttons, such as those of the inspector. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { ObjectRef } from '../../protocol/events.ts';
import { Button, type ButtonSize } from '../components/button.tsx';
import { singlePress } from '../components/single-press.ts';
import { type ClusterState, useCluster } from '../state/cluster-store.ts';
import { actionsFor, subjectOf } from './actions.ts';
import { performAction } from './perform.ts';

function buttonStatesFor({ snapshot, picked }: ClusterState, reference: ObjectRef) {
  const subject = subjectOf(snapshot, reference);
  if (!subject) return [];
  return actionsFor(subject)
    .filter(({ isRare, isDebug }) => !isRare && !(isDebug && picked.length > 1))
    .map((action) => ({ action, label: action.label(subject), disabled: action.disabledReason(subject) }));
}

interface Props {
  reference: ObjectRef;
  size?: ButtonSize;
  className?: string;
}

export function ActionButtons({ reference, size, className = 'px-5 pt-3 phone:px-[14px]' }: Props): JSX.Element | null {
  // Subscribing to the texts alone avoids a render for every snapshot.
  useCluster((state) =>
    buttonStatesFor(state, reference)
      .map(({ label, disabled }) => `${label} ${disabled}`)
      .join(),
  );
  const buttons = buttonStatesFor(useCluster.getState(), reference);
  if (buttons.length === 0) return null;
  return (
    <fieldset className={`flex flex-wrap gap-2 ${className}`} aria-label={t`Actions`}>
      {buttons.map(({ action, label, disabled }) => (
        <Button
          key={action.id}
          size={size}
          aria-disabled={disabled ? true : undefined}
          shortcut={action.key}
          tooltip={disabled ?? (action.key && label)}
          data-destructive={action.isDebug ? undefined : ''}
          {...(!action.isRepeatable && singlePress)}
          onClick={() => performAction(action, reference)}
        >
          {label}
        </Button>
      ))}
    </fieldset>
  );
}
