/** The top bar's button that lists the values that an import has assumed for the running stack. */
import { t } from '@lingui/core/macro';
import { ListChecks } from 'lucide-react';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { openDialog } from '../../state/dialog.ts';

export default function AssumptionsButton({ iconOnly }: { iconOnly: boolean }): JSX.Element {
  return (
    <Button
      variant="quiet"
      aria-haspopup="dialog"
      onClick={() => openDialog('assumptions')}
      {...(iconOnly ? { icon: ListChecks, 'aria-label': t`Assumptions` } : { children: t`Assumptions` })}
    />
  );
}
