/** A row of a list that opens something: its name, and below that a line about it. */
import type { ComponentProps, JSX } from 'react';
import { listRow } from './control-classes.ts';

type Props = ComponentProps<'button'> & { name: string; about?: string };

export function ListButton({ name, about, className, ...button }: Props): JSX.Element {
  return (
    <button type="button" {...button} className={`${listRow} disabled:opacity-50 ${className}`}>
      <span className="block font-semibold">{name}</span>
      {about && <span className="block text-small text-t2">{about}</span>}
    </button>
  );
}
