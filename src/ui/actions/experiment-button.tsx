/** Opens the experiment that answers the question of a lesson or a scene. */
import { t } from '@lingui/core/macro';
import { ChartScatter } from 'lucide-react';
import type { JSX } from 'react';
import type { Prediction } from '../../course/format/lesson.ts';
import { Button } from '../components/button.tsx';
import { openWhatIf } from '../state/what-if.ts';

export function ExperimentButton({ predict: { experiment } }: { predict: Prediction }): JSX.Element | null {
  if (!experiment) return null;
  return (
    <Button variant="inviting" icon={ChartScatter} onClick={() => openWhatIf(experiment)} className="self-start">
      {t`Try it on many copies`}
    </Button>
  );
}
