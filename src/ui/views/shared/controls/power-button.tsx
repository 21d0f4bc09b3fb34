/** Kills or starts a node, or all nodes of a zone. */
import { t } from '@lingui/core/macro';
import { Power } from 'lucide-react';
import type { JSX } from 'react';
import { toggleNodePower } from '../../../actions/quick-actions.ts';
import { Button, type ButtonProps } from '../../../components/button.tsx';

/** However small the picture makes the button, it takes a touch in a square of 44 px. */
const TOUCH_AREA = 'relative pointer-coarse:after:absolute pointer-coarse:after:inset-[min(0px,50%_-_22px)]';

export function PowerButton({ isOn, className = '', ...button }: ButtonProps & { isOn: boolean }): JSX.Element {
  const variant = isOn ? 'default' : 'inviting';
  return (
    <Button
      data-control="faults"
      data-start={isOn ? undefined : ''}
      variant={variant}
      icon={Power}
      className={`${TOUCH_AREA} ${className}`}
      {...button}
    />
  );
}

/** `words` says how much of its label the button has room for. */
type NodePowerProps = ButtonProps & { node: string; isOn: boolean; words: 'none' | 'verb' | 'all' };

export function NodePowerButton({ node: name, words, ...button }: NodePowerProps): JSX.Element {
  const { isOn } = button;
  const label = isOn ? t`Kill ${name}` : t`Start ${name}`;
  return (
    <PowerButton
      {...button}
      data-action
      aria-label={label}
      tooltip={isOn ? t`Kill ${name}: cut its power without warning` : t`Start ${name} again`}
      onClick={() => toggleNodePower(name)}
    >
      {{ none: undefined, verb: isOn ? t`Kill` : t`Start`, all: label }[words]}
    </PowerButton>
  );
}
