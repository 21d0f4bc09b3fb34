/** Shows an error that screen readers announce at once. Without a message, it renders nothing. */
import type { JSX } from 'react';

export function Alert({ message, className }: { message?: string | null; className: string }): JSX.Element | null {
  if (!message) return null;
  return (
    <p role="alert" className={className}>
      {message}
    </p>
  );
}
