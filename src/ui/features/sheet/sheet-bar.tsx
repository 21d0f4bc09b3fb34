/** On a phone, leads back to the lab sheet while it is collapsed or covered by the terminal. */
import { t } from '@lingui/core/macro';
import { ChevronUp } from 'lucide-react';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { showGuide } from '../../state/dock.ts';

export function SheetBar(): JSX.Element {
  const open = (): void => showGuide();
  return (
    <Button
      icon={ChevronUp}
      className="w-full rounded-none! border-x-0 font-semibold"
      onClick={open}
    >{t`Back to the sheet`}</Button>
  );
}
