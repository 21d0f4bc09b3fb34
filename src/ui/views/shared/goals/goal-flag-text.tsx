import { Flag } from 'lucide-react';
import type { JSX } from 'react';

/** A small flag that says what an object still lacks to meet an exercise's goal. */
export function GoalFlagText({ text }: { text: string }): JSX.Element {
  return (
    <span className="flex items-start gap-1 rounded-[3px] border border-dashed border-t2 bg-stage px-1 text-small leading-4 text-t1">
      <Flag size={12} aria-hidden="true" className="mt-px flex-none" />
      {text}
    </span>
  );
}
