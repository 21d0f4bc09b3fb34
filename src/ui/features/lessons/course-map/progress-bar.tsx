/** A thin bar for the share of completed lessons. The figures stand beside it, so it is decorative. */
import type { Standing } from '../../../player/store/standing.ts';

export function ProgressBar({ standing: { done, total } }: { standing: Standing }) {
  return (
    <div aria-hidden="true" className="h-1 overflow-hidden rounded-full bg-line">
      <div className="h-full bg-accent" style={{ width: `${(100 * done) / Math.max(total, 1)}%` }} />
    </div>
  );
}
