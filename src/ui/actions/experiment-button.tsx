/** Opens the experiment that answers the question of a lesson or a scene. */
import { t } from '@lingui/core/macro';
import { ChartScatter } from 'lucide-react';
import type { JSX } from 'react';
import type { Prediction } from '../../course/format/lesson.ts';
import { Button } from '../components/button.tsx';
import { openWhatIf } from '../state/what-if.ts';

interface Props {
  predict: Prediction;
  /** It is what a presenter presses next. */
  isMain?: boolean;
  className?: string;
}

export function ExperimentButton({ predict: { experiment }, isMain, className = 'mt-1' }: Props): JSX.Element | null {
  if (!experiment) return null;
  const look = isMain ? ({ variant: 'primary', size: 'large' } as const) : ({ variant: 'inviting' } as const);
  return (
    <span className={`flex flex-none ${className}`}>
      <Button {...look} icon={ChartScatter} onClick={() => openWhatIf(experiment)}>
        {t`Try it on many copies`}
      </Button>
    </span>
  );
}
