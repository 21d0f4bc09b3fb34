/** Kills or starts a node, or all nodes of a zone. */
import { Power } from 'lucide-react';
import type { JSX } from 'react';
import { Button, type ButtonProps } from '../../../components/button.tsx';

export function PowerButton({ isOn, ...button }: ButtonProps & { isOn: boolean }): JSX.Element {
  const variant = isOn ? 'default' : 'inviting';
  return <Button data-control="faults" data-start={isOn ? undefined : ''} variant={variant} icon={Power} {...button} />;
}
