/** One line for who is here for the first time. It is not there on the next visit, whatever one does with it. */
import { t } from '@lingui/core/macro';
import { useEffect } from 'react';
import { embeddedIn } from '../../actions/requested-view.ts';
import { beginTour, declineTour, noteOffer, useTour } from '../../state/tour-state.ts';
import { useWatched } from '../../state/watched.ts';

export function TourOffer() {
  // It shows what one can do to a simulated swarm.
  const watched = useWatched();
  const isOffered = useTour((state) => state.isOffered) && embeddedIn(location.search) === null && !watched;
  useEffect(() => {
    if (isOffered) noteOffer();
  }, [isOffered]);
  if (!isOffered) return null;
  const button = 'rounded-control font-semibold text-t1 underline underline-offset-2 max-[720px]:min-h-11';
  return (
    <p className="px-5 text-small text-t2">
      {t`New here?`}{' '}
      <button type="button" onClick={beginTour} className={button}>
        {t`See the page in six stops`}
      </button>{' '}
      {t`or`}{' '}
      <button type="button" onClick={declineTour} className={button}>
        {t`not now`}
      </button>
    </p>
  );
}
