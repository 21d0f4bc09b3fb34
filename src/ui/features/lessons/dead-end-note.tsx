/** A warning that the step cannot be completed as things stand, with the button that starts over. */
import { RotateCcw } from 'lucide-react';
import type { JSX } from 'react';
import { Button, type ButtonProps } from '../../components/button.tsx';
import { singlePress } from '../../components/single-press.ts';
import { dangerNote } from '../../components/surfaces.ts';
import { restartStep } from '../../player/play/lesson-controller.ts';

/** `action` labels the button, which restarts the step unless the other props say otherwise. */
export function DeadEndNote({
  action,
  className = '',
  children,
  ...button
}: ButtonProps & { action: string }): JSX.Element {
  return (
    <div data-obstacle="" className={`space-y-1 ${dangerNote} ${className}`}>
      {children}
      <Button
        data-destructive
        size="small"
        icon={RotateCcw}
        {...singlePress}
        onClick={() => void restartStep()}
        {...button}
      >
        {action}
      </Button>
    </div>
  );
}
