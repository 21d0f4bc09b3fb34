/** The end of a long dialog, which stays in sight: what went wrong or is being done, and the buttons. */
import type { JSX, ReactNode } from 'react';
import { Alert } from '../../components/alert.tsx';

export function FormFooter(props: { failure: string; hint: string; children: ReactNode }): JSX.Element {
  const { failure, hint, children } = props;
  return (
    <div className="sticky bottom-0 -mx-5 mt-3 -mb-5 border-t border-line bg-card px-5 py-3">
      <Alert
        message={failure}
        className="mb-3 max-h-[30dvh] overflow-y-auto rounded-control bg-danger-soft px-3 py-2 whitespace-pre-wrap text-danger wrap-anywhere"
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
