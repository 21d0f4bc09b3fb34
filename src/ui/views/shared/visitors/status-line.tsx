/** One statement on how the clients are doing. An icon repeats its colour. */
import { Check, Hourglass, type LucideIcon, TriangleAlert } from 'lucide-react';
import { type JSX, memo } from 'react';

export interface Status {
  tone: 'good' | 'waiting' | 'bad' | 'plain';
  text: string;
}

export const TONE_COLOURS: Record<Status['tone'], string> = {
  good: 'font-semibold text-good',
  waiting: 'font-semibold tracking-tight text-danger',
  bad: 'font-semibold tracking-tight text-danger',
  plain: 'text-t2',
};

const ICONS: Partial<Record<Status['tone'], LucideIcon>> = { good: Check, waiting: Hourglass, bad: TriangleAlert };

export const StatusLine = memo(function StatusLine(props: Status & { className?: string }): JSX.Element {
  const { tone, text, className = '' } = props;
  const Icon = ICONS[tone];
  return (
    <p className={`flex w-full gap-1 text-small ${TONE_COLOURS[tone]} ${className}`}>
      {Icon && <Icon size={14} aria-hidden="true" className="mt-0.5 flex-none" />}
      <span className="line-clamp-2 wrap-anywhere">{text}</span>
    </p>
  );
});
