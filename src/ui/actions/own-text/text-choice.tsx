/** The body of the dialog in which the user sees their own text, and chooses what leaves. Every exit uses it. */
import { plural, t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import type { SharedItem } from '../../../protocol/own-text.ts';
import { Button } from '../../components/button.tsx';
import { singlePress } from '../../components/single-press.ts';
import { dialogFooter } from '../../components/surfaces.ts';
import { TextList } from '../../components/text-list.tsx';
import { useLatest } from '../../components/use-latest.ts';
import { type Exit, firstTicks, rememberChoice } from '../../state/sharing-choice.ts';

export const TEXT_CHOICE_WIDTH = 'w-[800px]';

export interface TextChoiceProps {
  exit: Exit;
  items: readonly SharedItem[];
  /** Says what leaves in any case. */
  intro: string;
  /** Says who can read it. */
  warning: string;
  buttons: readonly [without: string, withTicked: string];
  /** Returns the same texts as they would leave with these ticks. */
  preview(ticks: string[]): Promise<readonly SharedItem[]>;
  /** Says what the recipient gets with these ticks. */
  outcome?(ticks: string[], signal: AbortSignal): Promise<string>;
  onChosen(included: string[]): void;
}

export function TextChoice(props: TextChoiceProps): JSX.Element {
  const { exit, items, intro, warning, buttons, preview, outcome, onChosen } = props;
  const [ticks, setTicks] = useState(() => firstTicks(exit, items));
  const key = ticks.toSorted().join();
  const previewed = useLatest(key, () => preview(ticks));
  // The list is answered first, because the worker has one thread.
  const result = useLatest(outcome && previewed.isCurrent ? key : null, (signal) => outcome!(ticks, signal));
  const byId = new Map(previewed.value?.map((item) => [item.id, item]));
  const choose = (included: string[]): void => {
    rememberChoice(exit, items, included);
    onChosen(included);
  };
  return (
    <div {...singlePress}>
      <p className="-mt-2 mb-4">{intro}</p>
      <TextList items={items.map((item) => byId.get(item.id) ?? item)} ticks={ticks} onChange={setTicks} />
      <div className={`${dialogFooter} flex flex-wrap items-center justify-end gap-x-2.5 gap-y-2`}>
        {outcome && (
          <p role="status" aria-busy={!result.isCurrent} className="min-h-[2lh] basis-full wrap-anywhere">
            {previewed.failure ??
              (result.isCurrent ? (result.failure ?? result.value) : t`Replaying with the ticked text…`)}
          </p>
        )}
        <p className="min-w-48 flex-1 text-small text-t2">{warning}</p>
        <Button className="phone:basis-full" onClick={() => choose([])}>
          {buttons[0]}
        </Button>
        <Button className="phone:basis-full" onClick={() => choose(ticks)}>
          {buttons[1]}
        </Button>
      </div>
    </div>
  );
}

/** Says how much of the user's text leaves, once they have chosen. */
export function ChoiceSummary({ items, onChange }: { items: readonly SharedItem[]; onChange(): void }): JSX.Element {
  const kept = items.filter(({ is }) => is === 'kept').length;
  return (
    <p className="flex flex-wrap items-center gap-x-2">
      {kept === 0
        ? t`None of your own text is included.`
        : plural(items.length, { one: 'Your own text is included.', other: `${kept} of your # texts are included.` })}
      <Button size="small" onClick={onChange}>{t`Choose again`}</Button>
    </p>
  );
}
