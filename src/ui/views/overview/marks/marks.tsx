/** Draws the messages and requests that move through the Overview. It is mounted only while a layer has some. */
import { type JSX, type RefObject, useCallback, useRef } from 'react';
import { useCluster } from '../../../state/cluster-store.ts';
import { useGuide } from '../../../state/guide.ts';
import { useMarkLayer } from '../../shared/marks/mark-layer.ts';
import type { FrameInput } from '../../shared/marks/sprite.ts';
import { type MarkContext, markFrame } from './mark-frame.ts';

interface Props extends Pick<MarkContext, 'layout' | 'labels' | 'measure' | 'hasSubject'> {
  trails: RefObject<SVGGElement | null>;
}

export function Marks({ layout, labels, measure, hasSubject, trails }: Props): JSX.Element {
  const sprites = useRef<HTMLDivElement>(null);
  const theme = useCluster((state) => state.theme);
  const hasChosenRequest = useCluster(({ selection }) => selection?.startsWith('flow:') ?? false);
  const requestsFrom = useGuide((state) => state.requestsFrom);
  const frameAt = useCallback(
    (clock: FrameInput) =>
      markFrame({ layout, labels, measure, theme, hasChosenRequest, hasSubject, requestsFrom }, clock),
    [layout, labels, measure, theme, hasChosenRequest, hasSubject, requestsFrom],
  );
  useMarkLayer(frameAt, sprites, trails);
  return <div ref={sprites} aria-hidden="true" data-marks className="overview-flights" />;
}
