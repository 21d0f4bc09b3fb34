/** The buttons that zoom a large diagram. */
import { t } from '@lingui/core/macro';
import { ZoomIn, ZoomOut } from 'lucide-react';
import type { ComponentProps, JSX } from 'react';
import { Button } from '../../components/button.tsx';

const LEVELS = [0.5, 0.65, 0.8, 1];

export function ZoomButtons({ zoom, onZoom }: { zoom: number; onZoom(zoom: number): void }): JSX.Element {
  // A button at its limit is not `disabled`, so that it keeps the keyboard focus.
  const towards = (level: number | undefined): ComponentProps<typeof Button> => ({
    variant: 'quiet',
    size: 'small',
    'aria-disabled': level === undefined,
    onClick: () => onZoom(level ?? zoom),
  });
  return (
    <>
      <Button icon={ZoomOut} aria-label={t`Zoom out`} {...towards(LEVELS.findLast((level) => level < zoom))} />
      <Button icon={ZoomIn} aria-label={t`Zoom in`} {...towards(LEVELS.find((level) => level > zoom))} />
    </>
  );
}
