/** Shows a command as the terminal does: light on dark in both themes. */
import type { ComponentProps, JSX } from 'react';

const BACKGROUND = 'rounded-control bg-terminal text-left text-small outlined:border outlined:border-line2';

export function CommandBlock({ className = '', children, ...rest }: ComponentProps<'div'>): JSX.Element {
  return (
    <div {...rest} className={`${BACKGROUND} ${className}`}>
      <div data-theme="dark" className="contents text-t1">
        {children}
      </div>
    </div>
  );
}

/** A command that runs when it is pressed. The focus ring lies outside, where it contrasts with the background. */
export function CommandBlockButton({ className = '', children, ...rest }: ComponentProps<'button'>): JSX.Element {
  return (
    <button
      type="button"
      {...rest}
      className={`${BACKGROUND} ring-accent transition-shadow duration-120 ease-chrome focus-visible:outline-offset-2 enabled:hover:ring-2 disabled:opacity-60 phone:min-h-11 ${className}`}
    >
      <span data-theme="dark" className="contents text-t1">
        {children}
      </span>
    </button>
  );
}
