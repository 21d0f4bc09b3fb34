/** A word or two on a tinted background: a state, a count or a kind. It is not a control. */
import type { ComponentProps, JSX } from 'react';

const TONES = {
  plain: 'bg-raise text-t2',
  accent: 'bg-accent-soft text-accent',
  danger: 'bg-danger-soft text-danger',
};

type Props = ComponentProps<'span'> & { tone?: keyof typeof TONES };

export function Tag({ tone = 'plain', className = '', ...rest }: Props): JSX.Element {
  return (
    <span
      {...rest}
      className={`inline-flex items-center gap-1 rounded-tag px-1.5 text-small font-semibold ${TONES[tone]} ${className}`}
    />
  );
}
