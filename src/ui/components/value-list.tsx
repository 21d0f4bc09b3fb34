/** Shows private values with their text, so that the user sees each one before it leaves. */
import { plural, t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import type { SharedItem } from '../../protocol/import.ts';
import { Button } from './button.tsx';
import { Checkbox } from './fields.tsx';
import { accentNote } from './surfaces.ts';
import { labelOf } from './value-label.ts';

interface Choice {
  /** The ids of the values that may leave. */
  included: readonly string[];
  onChange(included: string[]): void;
}

/** Without a choice, the values are only listed. The list never scrolls by itself, which would hide some of them. */
export function ValueList({ items, choice }: { items: readonly SharedItem[]; choice?: Choice }): JSX.Element {
  return (
    <ul className="space-y-1 text-small">
      {items.map((item) => (
        <li
          key={item.id}
          className="grid grid-cols-[minmax(0,2fr)_minmax(0,3fr)] items-start gap-x-3 phone:grid-cols-1"
        >
          {choice ? (
            <Checkbox
              className="gap-2 wrap-anywhere phone:min-h-11"
              checked={choice.included.includes(item.id)}
              onChange={(isOn) =>
                choice.onChange([...choice.included.filter((id) => id !== item.id), ...(isOn ? [item.id] : [])])
              }
              isNeutral
            >
              {labelOf(item)}
            </Checkbox>
          ) : (
            <span className="wrap-anywhere">{labelOf(item)}</span>
          )}
          <pre translate="no" className="max-h-20 overflow-y-auto font-mono whitespace-pre-wrap text-t2 wrap-anywhere">
            {item.text}
          </pre>
        </li>
      ))}
    </ul>
  );
}

/** The needed values come first. The others open on request, because the screen may be on a projector. */
export function ValueChoice({ items, ...choice }: Choice & { items: readonly SharedItem[] }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const needed = items.filter(({ isNeeded }) => isNeeded);
  const others = items.filter(({ isNeeded }) => !isNeeded);
  const missing = needed.flatMap(({ id }) => (choice.included.includes(id) ? [] : id));
  const count = others.length;
  const ticked = others.filter(({ id }) => choice.included.includes(id)).length;
  return (
    <>
      {needed.length > 0 && (
        <section aria-label={t`Needed values`} className={`${accentNote} mt-2 space-y-1.5`}>
          <p className="text-small font-[650]">
            {plural(needed.length, {
              one: 'The cluster behaves differently without this value',
              other: 'The cluster behaves differently without these # values',
            })}
          </p>
          <ValueList items={needed} choice={choice} />
          <Button
            size="small"
            aria-disabled={missing.length === 0}
            onClick={() => missing.length > 0 && choice.onChange([...choice.included, ...missing])}
          >
            {t`Include the needed values`}
          </Button>
        </section>
      )}
      {count > 0 && (
        <details className="mt-1" onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary className="cursor-pointer py-0.5 text-small text-t2">
            {t`Files and other values: ${ticked} of ${count} included`}
          </summary>
          {isOpen && <ValueList items={others} choice={choice} />}
        </details>
      )}
    </>
  );
}

/** The values of a lesson or sheet that leaves as its author has written it. */
export function WrittenValues({ items, children }: { items: readonly SharedItem[]; children: string }): JSX.Element {
  return (
    <section aria-label={children} className={`${accentNote} mb-3 space-y-1.5`}>
      <p className="text-small font-[650]">{children}</p>
      <ValueList items={items} />
    </section>
  );
}
