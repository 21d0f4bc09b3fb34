/** Offers the tour during the first visit only. */
import { t } from '@lingui/core/macro';
import { useEffect } from 'react';
import { Button } from '../../components/button.tsx';
import { beginTour, noteOffer, useTour } from '../../state/tour-state.ts';

export function TourOffer() {
  const isOffered = useTour((state) => state.isOffered);
  useEffect(() => {
    if (isOffered) noteOffer();
  }, [isOffered]);
  if (!isOffered) return null;
  return (
    <Button variant="quiet" onClick={beginTour} className="text-accent! max-[1279px]:hidden">
      {t`Take the tour`}
    </Button>
  );
}
