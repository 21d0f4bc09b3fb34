/** Says where the learner finds the files that the lesson has replaced. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Code } from '../../components/code.tsx';
import { accentNote, dangerNote } from '../../components/surfaces.ts';
import { useRestoreNotice } from '../../player/play/learner-files.ts';

const MAX_LISTED = 3;

export function KeptFilesNotice({ className }: { className: string }): JSX.Element {
  const { moved, failure } = useRestoreNotice();
  const { length: count } = moved;
  return (
    <div aria-live="polite" className={`flex-none text-small wrap-anywhere ${className}`}>
      {count > 0 && (
        <p className={`mt-1.5 ${accentNote}`}>
          {plural(count, { one: 'Your earlier file is kept as:', other: 'Your # earlier files are kept as:' })}{' '}
          <Code className="block font-mono whitespace-pre-line">
            {moved.slice(0, MAX_LISTED).join('\n')}
            {count > MAX_LISTED && ' …'}
          </Code>
        </p>
      )}
      {failure !== null && (
        <p className={`mt-1.5 ${dangerNote}`}>
          {t`Your files could not be carried over: ${failure}. Look for them under Open > My work.`}
        </p>
      )}
    </div>
  );
}
