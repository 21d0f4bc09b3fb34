/** Opens the screen that keeps the current history as a lesson. */
import { t } from '@lingui/core/macro';
import { BookOpenCheck } from 'lucide-react';
import type { JSX } from 'react';
import { Button, type ButtonProps } from '../components/button.tsx';
import { useActivity } from '../state/activity/activity.ts';
import { useCapability } from '../state/capabilities.ts';
import { useCluster } from '../state/cluster-store.ts';
import { openDialog } from '../state/dialog.ts';
import { embeddedPartsIn } from './requested-view.ts';

/** A real swarm has no history to keep, and that of graded work or an incident would give its solution away. */
export function KeepButton(props: ButtonProps): JSX.Element | null {
  const isSimulated = useCapability('virtualTime');
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  const isHomework = useActivity(({ activity }) => activity.kind === 'homework');
  if (!isSimulated || isWithheld || isHomework || embeddedPartsIn(location.search) !== null) return null;
  return <Button icon={BookOpenCheck} {...props} onClick={() => openDialog('keep')}>{t`Keep as a lesson`}</Button>;
}
