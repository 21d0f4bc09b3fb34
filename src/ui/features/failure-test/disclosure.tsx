/** A collapsible section of the failure test's report. */
import { ChevronRight } from 'lucide-react';
import type { JSX, ReactNode } from 'react';

export function Disclosure(props: { summary: ReactNode; isOpen?: boolean; children: ReactNode }): JSX.Element {
  const { summary, isOpen, children } = props;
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
