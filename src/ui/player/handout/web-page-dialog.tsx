/** Saves a lesson and the simulator as one web page. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { type JSX, useState } from 'react';
import { slugOf } from '../../../lib/slug.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { downloadBlob } from '../../components/download.ts';
import { useAttempt } from '../../components/use-attempt.ts';
import { useOnce } from '../../components/use-once.ts';
import { Failure } from '../controls/failure.tsx';
import type { ExitProps } from './exit-props.ts';
import { webPageOf } from './web-page.ts';

export function WebPageDialog({ lesson, file, onClose }: ExitProps): JSX.Element {
  return (
    <Dialog title={t`Save as a web page`} width="w-[520px]" onClose={onClose}>
      <SavePage title={lesson.title} file={file} isUrged={false} startsAtOnce />
    </Dialog>
  );
}

interface Props {
  title: string;
  file: string;
  isUrged: boolean;
  startsAtOnce?: boolean;
}

export function SavePage({ title, file, isUrged, startsAtOnce }: Props): JSX.Element {
  const { isBusy, failure, attempt } = useAttempt();
  const [status, setStatus] = useState('');
  const save = (): void =>
    attempt(async () => {
      setStatus('');
      const page = await webPageOf(title, file);
      const [name, megabytes] = [`${slugOf(title)}.html`, Math.ceil(page.size / 1e6)];
      downloadBlob(name, page);
      setStatus(t`Saved as ${name} (${megabytes} MB).`);
    });
  useOnce(() => startsAtOnce && save());
  return (
    <>
      <p className="mb-2 text-t2">{t`One file holds the lesson and the simulator, and works offline. Mail it, or upload it to your learning platform.`}</p>
      <Button variant={isUrged ? 'inviting' : 'default'} icon={Download} aria-busy={isBusy} onClick={save}>
        {t`Save as a web page`}
      </Button>
      <p role="status" className="mt-2 min-h-[18px] text-small text-t2 wrap-anywhere">
        {isBusy ? t`Preparing the page…` : status}
      </p>
      <Failure message={failure} />
    </>
  );
}
