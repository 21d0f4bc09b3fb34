/** Leads from the lessons to the scenario in which learners deploy an application themselves. */
import { t } from '@lingui/core/macro';
import { Rocket } from 'lucide-react';
import type { JSX } from 'react';
import { openMyApp } from '../../../actions/my-app.ts';
import { Button } from '../../../components/button.tsx';

export function MyAppButton({ className }: { className?: string }): JSX.Element {
  return (
    <Button variant="inviting" icon={Rocket} className={className} onClick={() => void openMyApp()}>
      {t`Run my own app`}
    </Button>
  );
}
