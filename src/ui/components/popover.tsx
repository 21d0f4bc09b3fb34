/** A button that opens a small dialog beside it, such as a form. Escape or a click outside closes it. */
import { type ReactNode, Suspense, useState } from 'react';
import type { Placement } from 'react-aria-components';
import { Button, type ButtonProps } from './button.tsx';
import { CollectKeys } from './early-keys.ts';
import { PopoverOverlay } from './lazy-overlays.ts';
import type { AnchoredPopoverProps } from './overlay-props.ts';

export interface PopoverProps extends Omit<ButtonProps, 'content'> {
  /** The accessible name of the dialog. */
  title: string;
  /** Rendered only while the popover is open; it may be a lazy component. */
  content: (close: () => void) => ReactNode;
  placement?: Placement;
}

export function Popover({ title, content, placement, ...button }: PopoverProps) {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const close = () => setAnchor(null);
  return (
    <>
      <Button
        {...button}
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        onClick={(event) => setAnchor(event.currentTarget)}
      />
      {anchor && (
        <AnchoredPopover anchor={anchor} title={title} placement={placement} onClose={close}>
          {content(close)}
        </AnchoredPopover>
      )}
    </>
  );
}

/** An open popover beside any element. */
export function AnchoredPopover(props: AnchoredPopoverProps) {
  return (
    <Suspense fallback={<CollectKeys onClose={props.onClose} />}>
      <PopoverOverlay {...props} />
    </Suspense>
  );
}
