/** The button that opens the failure test, which fails each node and service in copies of the cluster. */
import { t } from '@lingui/core/macro';
import { FlaskConical } from 'lucide-react';
import type { JSX } from 'react';
import { canTestFailures } from '../../actions/can-test.ts';
import { openFailureTest, TEST_BUTTON_ID } from '../../actions/failure-test.ts';
import { Button } from '../../components/button.tsx';
import { useFailureTest } from '../../state/failure-test.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';

export function FailureTestButton(): JSX.Element | null {
  const isOpen = useFailureTest((state) => state.isOpen);
  // A lesson's step can change without a new snapshot.
  useHiddenParts();
  if (!canTestFailures()) return null;
  return (
    <Button
      id={TEST_BUTTON_ID}
      variant="quiet"
      size="small"
      icon={FlaskConical}
      aria-label={t`Failure test`}
      aria-expanded={isOpen}
      tooltip={t`Fail each node and each service in copies of the cluster, and see what survives.`}
      onClick={openFailureTest}
    >
      <span className="@max-2xl:hidden">{t`Failure test`}</span>
    </Button>
  );
}
