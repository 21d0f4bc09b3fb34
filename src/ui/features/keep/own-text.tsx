/** Lets the teacher choose which of their own text the lesson holds. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { ChoiceSummary, TEXT_CHOICE_WIDTH, TextChoice } from '../../actions/own-text/text-choice.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { accentNote } from '../../components/surfaces.ts';
import { labelOf } from '../../components/text-label.ts';
import { OwnText } from '../../components/text-list.tsx';
import { closeDialog } from '../../state/dialog.ts';
import { decideOnWords, includeTexts, listLectureTexts, setAsking, useKeep } from './keep-state.ts';

export function LectureChoice(): JSX.Element | null {
  const { texts, isAsking, lecture } = useKeep();
  if (!isAsking) return null;
  const cancel = (): void => (lecture ? setAsking(false) : closeDialog());
  return (
    <Dialog title={t`Your text in the lesson`} onClose={cancel} width={TEXT_CHOICE_WIDTH}>
      <TextChoice
        exit="keep"
        items={texts}
        intro={t`A lesson always holds the cluster's names, images, ports and faults. You also wrote this:`}
        warning={t`Whoever has the lesson can read what it holds.`}
        buttons={[t`Keep without my text`, t`Keep with the ticked text`]}
        preview={listLectureTexts}
        onChosen={includeTexts}
      />
    </Dialog>
  );
}

export function ChosenText(): JSX.Element | null {
  const { texts, included, repeated } = useKeep();
  if (texts.length === 0 && repeated.length === 0) return null;
  const items = texts.map((item) => ({ ...item, is: included.includes(item.id) ? 'kept' : 'replaced' }) as const);
  return (
    <div className="max-h-[55%] flex-none overflow-y-auto border-t border-line px-4 py-2 text-small wrap-anywhere">
      {items.length > 0 && <ChoiceSummary items={items} onChange={() => setAsking(true)} />}
      {repeated.length > 0 && <RepeatedValues />}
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
          <p>{labelOf(item)}</p>
          <OwnText item={item} />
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
