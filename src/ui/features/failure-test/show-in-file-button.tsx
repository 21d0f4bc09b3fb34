/** The button that opens the line of the stack file to which a finding of the failure test refers. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { FilePlace } from '../../../protocol/failure-test.ts';
import { Button } from '../../components/button.tsx';

export interface ShowInFileProps {
  onShowPlace(place: FilePlace): void;
}

export function ShowInFileButton(
  props: ShowInFileProps & { place: FilePlace | null; service: string },
): JSX.Element | null {
  const { place, service, onShowPlace } = props;
  return (
    place && (
      <Button
        size="small"
        aria-label={t`Show in the file: ${service}`}
        tooltip={`${place.file}:${place.line}`}
        onClick={() => onShowPlace(place)}
      >
        {t`Show in the file`}
      </Button>
    )
  );
}
