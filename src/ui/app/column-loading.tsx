/** Fills the side column while its code downloads. */
import { t } from '@lingui/core/macro';
import { LoadingBar } from '../components/progress-bar.tsx';

export function ColumnLoading() {
  return (
    <div className="space-y-2 px-4 py-3">
      <p role="status" className="text-small font-semibold text-t3">{t`Loading`}</p>
      <LoadingBar />
    </div>
  );
}
