/** The last row of the workspace: what has happened to the file, and the buttons. */
import type { JSX, ReactNode } from 'react';
import { Button } from '../../components/button.tsx';

export function Footer({ status, children }: { status: ReactNode; children: ReactNode }): JSX.Element {
  return (
    <div className="flex flex-none flex-wrap items-center justify-end gap-x-1.5 gap-y-1 px-3 py-2.5 in-data-projected:py-0.5">
      <p role="status" className="min-w-24 flex-1 text-small/4 wrap-anywhere text-t3">
        {status}
      </p>
      {children}
    </div>
  );
}

/** A button that shows its keyboard shortcut. With `wide`, it is hidden on the narrowest screens. */
export function KeyButton(props: { keys: string; name: string; wide?: boolean; onClick(): void }): JSX.Element {
  const { keys, name, wide = false, onClick } = props;
  return (
    <Button variant={wide ? 'quiet' : 'default'} size="small" className={wide ? 'max-xs:hidden' : ''} onClick={onClick}>
      {name}
      <span aria-hidden="true" translate="no" className="font-mono text-t3 phone:hidden">
        {keys}
      </span>
    </Button>
  );
}
