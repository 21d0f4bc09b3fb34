/** A collapsible section of the failure test's report. */
import { ChevronRight } from 'lucide-react';
import type { JSX, ReactNode } from 'react';

/** A folded part of the report. */
export function Disclosure({
  summary,
  isOpen,
  children,
}: {
  summary: ReactNode;
  isOpen?: boolean;
  children: ReactNode;
}): JSX.Element {
  return (
    <details open={isOpen} className="[&[open]>summary>svg]:rotate-90">
      <summary className="flex min-h-6 cursor-pointer items-center justify-between gap-1 py-0.5 text-t2 phone:min-h-11">
        <span className="min-w-0">{summary}</span>
        <ChevronRight size={14} aria-hidden="true" className="mx-[5px] flex-none phone:mx-[15px]" />
      </summary>
      <div className="space-y-1 pb-1">{children}</div>
    </details>
  );
}
