/** A button with a small picture of the page. `npm run cards` takes the pictures. */
import type { ComponentProps, JSX } from 'react';
import type { Theme } from '../look/palette.ts';

const pictures = import.meta.glob<string>('../../content/pictures/*.webp', { import: 'default', eager: true });

type Props = ComponentProps<'button'> & { picture: string; theme: Theme };

export function PictureCard({ picture, theme, children, ...rest }: Props): JSX.Element {
  return (
    <button
      type="button"
      {...rest}
      className="flex size-full flex-col overflow-hidden rounded-card bg-card text-left shadow-card hover:ring-2 hover:ring-accent aria-[current]:ring-2 aria-[current]:ring-accent"
    >
      <img
        src={pictures[`../../content/pictures/${picture}.${theme}.webp`]}
        alt=""
        draggable={false}
        className="aspect-9/4 w-full border-b border-line"
      />
      {children}
    </button>
  );
}
