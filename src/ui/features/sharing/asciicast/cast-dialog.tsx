/** Shows a terminal's recording whole, before it is saved. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import type { JSX } from 'react';
import { Alert } from '../../../components/alert.tsx';
import { Button } from '../../../components/button.tsx';
import { Dialog } from '../../../components/dialog.tsx';
import { downloadText } from '../../../components/download.ts';
import { dialogFooter, well } from '../../../components/surfaces.ts';
import { useLatest } from '../../../components/use-latest.ts';
import { terminalSize } from '../../../state/terminal-sessions.ts';
import { castOf, type MaskTexts } from './record-cast.ts';

interface Props {
  host: string;
  name: string;
  mask: MaskTexts;
  onClose(): void;
}

export function CastDialog({ host, name, mask, onClose }: Props): JSX.Element | null {
  const { value: cast, failure } = useLatest(host, () => castOf(host, terminalSize(host), mask));
  if (!cast && !failure) return null;
  const save = (file: string): void => {
    downloadText(name, file, 'application/x-asciicast');
    onClose();
  };
  return (
    <Dialog title={t`Save the terminal of ${host}`} onClose={onClose} width="w-[800px]">
      <Alert message={failure ?? ''} className="text-danger" />
      {cast && (
        <>
          <p className="-mt-2 mb-3">{t`The recording holds all of this, with your typed lines:`}</p>
          <pre translate="no" className={`${well} mb-3 p-3 font-mono text-small whitespace-pre-wrap wrap-anywhere`}>
            {cast.text}
          </pre>
          {cast.overwritten.length > 0 && (
            <p className="mb-3 text-small wrap-anywhere">
              {t`It also shows these words for a moment:`}{' '}
              <span translate="no" className="font-mono">
                {cast.overwritten.join(' ')}
              </span>
            </p>
          )}
          <div className={`${dialogFooter} flex justify-end`}>
            <Button icon={Download} onClick={() => save(cast.file)}>{t`Save the recording`}</Button>
          </div>
        </>
      )}
    </Dialog>
  );
}
