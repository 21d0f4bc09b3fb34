/** An image in a lesson. It is only ever an `img`, in which an SVG runs no script and loads nothing. */
import { t } from '@lingui/core/macro';
import { ImageOff } from 'lucide-react';
import { type JSX, useState } from 'react';
import type { Block } from '../../../course/format/blocks.ts';

export function LessonImage({ alt, url }: Extract<Block, { kind: 'image' }>): JSX.Element {
  const [failedUrl, setFailedUrl] = useState<string | null>(null);
  if (url === null || url === failedUrl)
    return (
      <p className="flex gap-2 rounded-control border border-dashed border-line2 px-2.5 py-1.5 text-body text-t2">
        <ImageOff size={16} role="img" aria-label={t`Image not available`} className="mt-0.5 flex-none" />
        <span className="min-w-0">{alt}</span>
      </p>
    );
  // Most diagrams with a transparent background are drawn for white paper.
  return (
    <img
      referrerPolicy="no-referrer"
      src={url}
      alt={alt}
      onError={() => setFailedUrl(url)}
      className="mx-auto block h-auto max-w-full rounded-control bg-[#fff] text-[#000]"
    />
  );
}
