/** The page's button. It is a native element, so the first paint needs no library code for it. */

import { type LucideIcon, Trash2, X } from 'lucide-react';
import type { ComponentProps, JSX, ReactNode } from 'react';
import { withShownWords } from './label-in-name.ts';
import { shortcutName } from './shortcut.ts';
import { useTooltip } from './tooltip.tsx';

/**
 * A screen has one `primary` button. One that changes the cluster is filled (`default`), and the rest are `quiet`.
 * `inviting` and `danger` are tints of `default`, and `inverse` of `primary`.
 */
export type ButtonVariant = 'primary' | 'default' | 'quiet' | 'inviting' | 'danger' | 'inverse';
export type ButtonSize = 'small' | 'medium' | 'large';

export interface ButtonProps extends Omit<ComponentProps<'button'>, 'title'> {
  variant?: ButtonVariant;
  /** 24, 32 or 36 px high; at least 44 px on a phone. */
  size?: ButtonSize;
  /** A button with only an icon needs an `aria-label`, which is also its default tooltip. */
  icon?: LucideIcon;
  tooltip?: ReactNode;
  /** The key that does the same. It is announced, and shown in the tooltip. */
  shortcut?: string;
}

const OUTLINED = 'outlined:border outlined:border-line2';

const variants: Record<ButtonVariant, string> = {
  primary: 'bg-accent font-[650] text-on-inverse focus-visible:outline-offset-2 enabled:hover:brightness-110',
  inverse: 'bg-inverse font-semibold text-on-inverse focus-visible:outline-offset-2',
  default: `bg-raise font-medium text-t1 enabled:hover:bg-line2/25 aria-pressed:bg-accent-soft aria-pressed:text-accent ${OUTLINED}`,
  inviting: `bg-accent-soft font-[650] text-accent enabled:hover:inset-ring enabled:hover:inset-ring-accent ${OUTLINED}`,
  quiet:
    'font-medium text-t2 enabled:hover:bg-raise enabled:hover:text-t1 aria-expanded:bg-raise aria-expanded:text-t1 aria-pressed:bg-raise aria-pressed:text-t1',
  danger: `bg-danger-soft font-[650] text-danger enabled:hover:inset-ring enabled:hover:inset-ring-danger ${OUTLINED}`,
};

const sizes: Record<ButtonSize, { text: string; square: string; icon: number }> = {
  small: { text: 'h-6 gap-1 px-2 text-small', square: 'size-6', icon: 14 },
  medium: { text: 'h-8 gap-1.5 px-2.5 text-body', square: 'size-8', icon: 16 },
  large: { text: 'h-9 gap-2 px-3.5 text-prominent', square: 'size-9', icon: 18 },
};

export function Button(props: ButtonProps) {
  const {
    variant = 'default',
    size = 'medium',
    icon: Icon,
    tooltip,
    shortcut,
    className = '',
    children,
    ...rest
  } = props;
  const isIconOnly = children === undefined;
  const name = rest['aria-label'];
  const hint = tooltip ?? (isIconOnly ? name : undefined);
  const isPopupOpen = rest['aria-expanded'] && rest['aria-haspopup'];
  const { triggerProps, overlay } = useTooltip(isPopupOpen ? undefined : hint, shortcut, rest);
  const shape = sizes[size];
  return (
    <>
      <button
        type="button"
        aria-keyshortcuts={shortcutName(shortcut)}
        {...rest}
        {...triggerProps}
        aria-label={name && typeof children === 'string' ? withShownWords(name, children) : name}
        className={`inline-flex flex-none items-center justify-center rounded-control whitespace-nowrap transition-colors duration-120 ease-chrome disabled:opacity-45 aria-disabled:cursor-default aria-disabled:opacity-45 phone:min-h-11 phone:min-w-11 ${variants[variant]} ${isIconOnly ? shape.square : shape.text} ${className}`}
      >
        {Icon && <Icon size={shape.icon} aria-hidden="true" className="flex-none" />}
        {children}
      </button>
      {overlay}
    </>
  );
}

type NamedButtonProps = ButtonProps & { 'aria-label': string };

/** A quiet button that shows only its icon. */
export function IconButton(props: NamedButtonProps & { icon: LucideIcon }): JSX.Element {
  return <Button variant="quiet" {...props} />;
}

/** The cross that closes, dismisses or clears something. */
export function CloseButton(props: NamedButtonProps): JSX.Element {
  return <IconButton icon={X} {...props} />;
}

/** The bin that removes or deletes something. */
export function RemoveButton(props: NamedButtonProps): JSX.Element {
  return <IconButton data-destructive icon={Trash2} {...props} />;
}
