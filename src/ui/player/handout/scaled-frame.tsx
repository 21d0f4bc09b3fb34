/** A frame that has its real size inside, and shrinks to the width of its place. */
import { type ComponentProps, type JSX, useState } from 'react';

type Props = ComponentProps<'iframe'> & { title: string; src: string; width: number; height: number };

export function ScaledFrame({ title, src, width, height, ...frame }: Props): JSX.Element {
  const [scale, setScale] = useState(0.5);
  const measure = (place: HTMLDivElement): (() => void) => {
    const observer = new ResizeObserver(() => setScale(place.clientWidth / width));
    observer.observe(place);
    return () => observer.disconnect();
  };
  return (
    <div
      ref={measure}
      style={{ aspectRatio: width / height }}
      className="relative w-full overflow-hidden rounded-control bg-stage outline outline-line"
    >
      {/* The key loads a new page also if only the fragment has changed. */}
      <iframe
        key={src}
        {...{ ...frame, src, width, height }}
        title={title}
        style={{ scale }}
        className="absolute top-0 left-0 max-w-none origin-top-left"
      />
    </div>
  );
}
