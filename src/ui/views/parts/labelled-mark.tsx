/** A small drawing whose label is both its tooltip and its accessible name. */
import type { ComponentProps, JSX } from 'react';
import { Tooltip } from '../../components/tooltip.tsx';

export function LabelledMark({ label, ...mark }: ComponentProps<'div'> & { label: string }): JSX.Element {
  return (
    <Tooltip content={label}>
      <div role="img" aria-label={label} {...mark} />
    </Tooltip>
  );
}
