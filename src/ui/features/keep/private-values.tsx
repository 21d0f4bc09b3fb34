/** Names the values that placeholders stand for in the lesson, and lets the teacher put them in. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { Checkbox } from '../../components/fields.tsx';
import { setPrivateValues, useKeep } from './keep-state.ts';

export function PrivateValues(): JSX.Element | null {
  const { lecture, privateValues, hasMaskedTexts } = useKeep();
  if (!lecture || !(lecture.contents || hasMaskedTexts || privateValues)) return null;
  const replaced = (lecture.contents ?? [])
    .filter(({ is }) => is !== 'kept' && is !== 'left-out')
    .map(({ name }) => name);
  const names = lecture.needed?.join(', ');
  const hasPlaceholders = privateValues !== true;
  return (
    <div className="flex-none space-y-0.5 border-t border-line px-4 py-2 text-small wrap-anywhere">
      <Checkbox
        className="gap-2 font-[650] phone:min-h-11"
        isNeutral
        checked={hasPlaceholders}
        onChange={(isOn) => setPrivateValues(!isOn)}
      >
        {t`Replace private values with placeholders`}
      </Checkbox>
      {hasPlaceholders ? (
        <p translate="no" className="text-t2">
          {shortList([...new Set(replaced)])}
        </p>
      ) : (
        <p className="font-semibold text-danger">{t`Anyone who gets the lesson can read your passwords and keys.`}</p>
      )}
      {hasMaskedTexts && hasPlaceholders && <p>{t`They are also replaced in the texts that you have written.`}</p>}
      {names && hasPlaceholders && (
        <>
          <p>{t`The cluster behaves differently with placeholders for: ${names}`}</p>
          <Checkbox
            className="gap-2 font-[650] phone:min-h-11"
            isNeutral
            checked={privateValues === 'needed'}
            onChange={(isOn) => setPrivateValues(isOn && 'needed')}
          >
            {t`Put these values in the lesson`}
          </Checkbox>
        </>
      )}
    </div>
  );
}
