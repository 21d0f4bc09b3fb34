/** A button that opens a menu. The items are data, so that the menu's code can load after its button. */
import { ChevronDown } from 'lucide-react';
import { Suspense, useState } from 'react';
import type { Placement } from 'react-aria-components';
import { Button, type ButtonProps } from './button.tsx';
import { CollectKeys } from './early-keys.ts';
import { MenuOverlay } from './lazy-overlays.ts';
import type { AnchoredMenuProps, MenuSection } from './overlay-props.ts';

export type { MenuItem, MenuSection } from './overlay-props.ts';

export interface MenuProps extends ButtonProps {
  /** A function is called only while the menu is open. */
  sections: readonly MenuSection[] | (() => readonly MenuSection[]);
  placement?: Placement;
  /** Shows a chevron after the label; true by default if there is a label. */
  chevron?: boolean;
}

export function Menu({ sections, placement, children, chevron = children !== undefined, ...button }: MenuProps) {
  const [open, setOpen] = useState<{ anchor: HTMLElement; focus: 'first' | 'last' | true } | null>(null);
  const close = () => setOpen(null);
  return (
    <>
      <Button
        {...button}
        aria-haspopup="menu"
        aria-expanded={open !== null}
        // A click without a click count came from the keyboard.
        onClick={(event) => setOpen({ anchor: event.currentTarget, focus: event.detail === 0 ? 'first' : true })}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
          event.preventDefault();
          event.stopPropagation();
          setOpen({ anchor: event.currentTarget, focus: event.key === 'ArrowDown' ? 'first' : 'last' });
        }}
      >
        {chevron ? (
          <>
            {children}
            <ChevronDown size={14} aria-hidden="true" className="-mr-0.5 flex-none" />
          </>
        ) : (
          children
        )}
      </Button>
      {open && (
        <AnchoredMenu
          {...open}
          label={button['aria-label'] ?? open.anchor.textContent}
          sections={typeof sections === 'function' ? sections() : sections}
          placement={placement}
          onClose={close}
        />
      )}
    </>
  );
}

/** An open menu beside any element, such as a context menu. */
export function AnchoredMenu(props: AnchoredMenuProps) {
  return (
    <Suspense fallback={<CollectKeys onClose={props.onClose} />}>
      <MenuOverlay {...props} />
    </Suspense>
  );
}
