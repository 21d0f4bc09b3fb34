/** The types that the overlays share with their triggers. */
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Placement } from 'react-aria-components';

export interface MenuItem {
  /** Needed only where two labels in a section are equal or the label changes while the menu is open. */
  id?: string;
  label: string;
  /** The label is an object's name, which the browser must not translate. */
  isName?: boolean;
  /** A second line, such as the command that the item runs. */
  description?: ReactNode;
  icon?: LucideIcon;
  shortcut?: string;
  /** The state of an item in a section that has a `selection`. */
  checked?: boolean;
  disabled?: boolean;
  danger?: boolean;
  onAction?: () => void;
  /** The item opens a menu of these. */
  submenu?: readonly MenuItem[];
}

export interface MenuSection {
  title?: string;
  /** Makes the items radio buttons (`single`) or checkboxes (`multiple`). */
  selection?: 'single' | 'multiple';
  items: readonly MenuItem[];
}

export interface AnchoredMenuProps {
  anchor: Element;
  label: string;
  sections: readonly MenuSection[];
  placement?: Placement | undefined;
  focus?: 'first' | 'last' | true;
  onClose: () => void;
}

export interface AnchoredPopoverProps {
  anchor: Element;
  title: string;
  placement?: Placement | undefined;
  onClose: () => void;
  children: ReactNode;
}
