/** On a phone, leads back to the lab sheet while it is collapsed or covered by the terminal. */
import { t } from '@lingui/core/macro';
import { ChevronUp } from 'lucide-react';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { showGuide } from '../../state/dock.ts';

export function SheetBar(): JSX.Element {
  return <Button icon={ChevronUp} className="mx-2 font-semibold" onClick={showGuide}>{t`Back to the sheet`}</Button>;
}
