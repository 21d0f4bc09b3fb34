/** The sticky footer of a long dialog: an error, a hint or progress text, and the buttons. */
import type { JSX, ReactNode } from 'react';
import { Alert } from '../../components/alert.tsx';
import { dangerNote, dialogFooter } from '../../components/surfaces.ts';

export function FormFooter(props: { failure: string; hint: string; children: ReactNode }): JSX.Element {
  const { failure, hint, children } = props;
  return (
    <div className={`${dialogFooter} mt-3`}>
      <Alert
        message={failure}
        className={`${dangerNote} mb-3 max-h-[calc(30*var(--dvh))] overflow-y-auto whitespace-pre-wrap text-danger wrap-anywhere`}
      />
      <div className="flex flex-wrap items-center justify-end gap-x-2 gap-y-2">
        <p aria-live="polite" className="min-w-0 flex-1 basis-64 text-small text-t2 wrap-anywhere">
          {hint}
        </p>
        {children}
      </div>
    </div>
  );
}
