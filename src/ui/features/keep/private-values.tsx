/** Lists the values that placeholders stand for in the lesson, and lets the teacher put them in. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Checkbox } from '../../components/fields.tsx';
import { accentNote } from '../../components/surfaces.ts';
import { labelOf } from '../../components/value-label.ts';
import { ValueChoice, ValueList } from '../../components/value-list.tsx';
import { decideOnWords, setPrivateValues, useKeep } from './keep-state.ts';
import { includedIn } from './masked-draft.ts';
import { valuesInGoals, valuesOf } from './missing-values.ts';

export function PrivateValues(): JSX.Element | null {
  const { lecture, privateValues, repeated, replayed } = useKeep();
  if (!lecture || !(lecture.contents || repeated.length > 0 || privateValues === true)) return null;
  const hasPlaceholders = privateValues !== true;
  const included = Array.isArray(privateValues) ? privateValues : includedIn(lecture);
  const values = valuesOf(lecture, replayed?.difference);
  const inGoals = valuesInGoals(lecture, replayed).filter(
    ({ id }) => !values.some((one) => one.id === id && one.isNeeded),
  );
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
      {repeated.length > 0 && hasPlaceholders && <RepeatedValues />}
      {inGoals.length > 0 && hasPlaceholders && (
        <section aria-label={t`Values in goals`} className={`${accentNote} mt-2 space-y-1.5`}>
          <p className="font-[650]">{t`The goals of an exercise ask for these values. Unticked, they ask for a placeholder.`}</p>
          <ValueList items={inGoals} choice={{ included, onChange: setPrivateValues }} />
        </section>
      )}
      {hasPlaceholders ? (
        <ValueChoice items={values} included={included} onChange={setPrivateValues} />
      ) : (
        <p className="font-semibold text-danger">{t`Anyone who gets the lesson can read your passwords and keys.`}</p>
      )}
    </div>
  );
}

function RepeatedValues(): JSX.Element {
  const { repeated, wordChoices } = useKeep();
  const options = [
    { stays: true, label: t`Keep my words` },
    { stays: false, label: t`Use a placeholder` },
  ];
  return (
    <section aria-label={t`Values in your words`} className={`${accentNote} mt-2 space-y-1.5`}>
      <p className="font-[650]">{t`Your words repeat these private values, whole or in part. Students read what you keep.`}</p>
      {repeated.map((item) => (
        <div key={item.id} role="radiogroup" aria-label={labelOf(item)}>
          <ValueList items={[item]} />
          <div className="flex flex-wrap gap-x-4">
            {options.map(({ stays, label }) => (
              <label key={label} className="flex min-h-6 cursor-pointer items-center gap-1.5 phone:min-h-11">
                <input
                  type="radio"
                  name={`words-${item.id}`}
                  checked={wordChoices[item.id] === stays}
                  onChange={() => decideOnWords(item.id, stays)}
                />
                {label}
              </label>
            ))}
          </div>
        </div>
      ))}
    </section>
  );
}
