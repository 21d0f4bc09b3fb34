/** Thin bars that show how far some work has come. */
import type { ComponentProps, JSX } from 'react';

const TRACK = 'h-1.5 overflow-hidden rounded-full bg-t1/12';
const FILL = 'h-full rounded-full bg-accent forced-color-adjust-none';

type Props = ComponentProps<'div'> & { value: number; max: number };

export function ProgressBar({ value, max, className = '', ...rest }: Props): JSX.Element {
  return (
    <div
      role="progressbar"
      aria-valuenow={value}
      aria-valuemin={0}
      aria-valuemax={max}
      {...rest}
      className={`${TRACK} ${className}`}
    >
      <div className={FILL} style={{ width: `${(100 * value) / Math.max(1, max)}%` }} />
    </div>
  );
}

/** The bar for a wait of unknown length. A text beside it tells screen readers. */
export function LoadingBar({ className = '' }: { className?: string }): JSX.Element {
  return (
    <div aria-hidden="true" className={`${TRACK} ${className}`}>
      <div className={`${FILL} w-1/3 motion-safe:animate-loading`} />
    </div>
  );
}
