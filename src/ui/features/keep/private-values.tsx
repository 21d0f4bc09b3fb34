/** Lists the values that placeholders stand for in the lesson, and lets the teacher put them in. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Checkbox } from '../../components/fields.tsx';
import { ValueChoice } from '../../components/value-list.tsx';
import { setPrivateValues, useKeep } from './keep-state.ts';
import { includedIn } from './masked-draft.ts';
import { valuesOf } from './missing-values.ts';

export function PrivateValues(): JSX.Element | null {
  const { lecture, privateValues, hasMaskedTexts, replayed } = useKeep();
  if (!lecture || !(lecture.contents || hasMaskedTexts || privateValues === true)) return null;
  const hasPlaceholders = privateValues !== true;
  const included = Array.isArray(privateValues) ? privateValues : includedIn(lecture);
  return (
    <div className="max-h-[55%] flex-none space-y-0.5 overflow-y-auto border-t border-line px-4 py-2 text-small wrap-anywhere">
      <Checkbox
        className="gap-2 font-[650] phone:min-h-11"
        isNeutral
        checked={hasPlaceholders}
        onChange={(isOn) => setPrivateValues(!isOn)}
      >
        {t`Replace private values with placeholders`}
      </Checkbox>
      {hasMaskedTexts && hasPlaceholders && <p>{t`They are also replaced in the texts that you have written.`}</p>}
      {hasPlaceholders ? (
        <ValueChoice items={valuesOf(lecture, replayed?.difference)} included={included} onChange={setPrivateValues} />
      ) : (
        <p className="font-semibold text-danger">{t`Anyone who gets the lesson can read your passwords and keys.`}</p>
      )}
    </div>
  );
}
