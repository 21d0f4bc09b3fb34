/** Shows the user's own text with a tick for each, so that they see all that leaves. */
import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import type { SharedItem } from '../../protocol/own-text.ts';
import { Button } from './button.tsx';
import { Checkbox } from './fields.tsx';
import { labelOf } from './text-label.ts';

interface Choice {
  /** The ids of the texts that leave. */
  ticks: readonly string[];
  onChange(ticks: string[]): void;
}

/** The list never scrolls by itself, which would hide some of the text. */
export function TextList({ items, ...choice }: Choice & { items: readonly SharedItem[] }): JSX.Element {
  const headingOf = ({ beginsTicked, kind }: SharedItem): number =>
    !beginsTicked ? 3 : kind === 'line' || kind === 'input' ? 2 : Number(['file', 'config', 'packages'].includes(kind));
  const headings = [t`Commands`, t`Files`, t`Typed lines`, t`Stays here, unless you tick it`];
  const sections = Map.groupBy(items, headingOf);
  return (
    <>
      {headings.map((heading, index) => {
        const rows = Map.groupBy(sections.get(index) ?? [], (item) => (item.kind === 'line' ? item.id : labelOf(item)));
        return (
          rows.size > 0 && (
            <section key={heading} aria-label={heading} className="mb-4">
              <h3 className="pb-1 text-small font-[650] text-t2">{heading}</h3>
              <ul>
                {[...rows].map(([key, row]) => (
                  <Row key={key} items={row} {...choice} />
                ))}
              </ul>
            </section>
          )
        );
      })}
    </>
  );
}

/** What stays here opens on request, because the screen may be on a projector. */
function Row({ items, ticks, onChange }: Choice & { items: readonly SharedItem[] }): JSX.Element {
  const [first] = items as [SharedItem];
  const [isOpened, setOpened] = useState(first.beginsTicked);
  const ids = items.map(({ id }) => id);
  const ticked = ids.filter((id) => ticks.includes(id)).length;
  const label = labelOf(first, items.length);
  const isLine = first.kind === 'line' && first.beginsTicked;
  const tick = (isOn: boolean): void => {
    setOpened(true);
    onChange([...ticks.filter((id) => !ids.includes(id)), ...(isOn ? ids : [])]);
  };
  const texts = items.map((item) => <OwnText key={item.id} item={item} />);
  return (
    <li
      className={`grid items-start gap-x-4 border-t border-line py-1 ${isLine ? '' : 'grid-cols-[minmax(0,1fr)_minmax(0,2fr)] phone:grid-cols-1'}`}
    >
      <Checkbox className="min-h-6 gap-2.5 wrap-anywhere phone:min-h-11" checked={ticked > 0} onChange={tick}>
        {isLine ? texts : label}
      </Checkbox>
      {!isLine && (isOpened || ticked > 0) && <div className="space-y-2 py-0.5">{texts}</div>}
      {!isLine && !isOpened && ticked === 0 && (
        <Button
          variant="quiet"
          size="small"
          aria-label={t`Show: ${label}`}
          className="-ml-2 justify-self-start"
          onClick={({ currentTarget }) => {
            // This button goes, so the focus moves to the row's tick.
            currentTarget.closest('li')!.querySelector('input')!.focus();
            setOpened(true);
          }}
        >
          {t`Show`}
        </Button>
      )}
    </li>
  );
}

/** A text that is kept looks as it will leave. */
export function OwnText({ item: { text, masked = text } }: { item: SharedItem }): JSX.Element {
  return (
    <span
      className="block min-w-0 text-small [contain-intrinsic-block-size:auto_5lh] wrap-anywhere data-long:[content-visibility:auto]"
      data-long={text.length > 2000 || undefined}
    >
      <span translate="no" className="block font-mono whitespace-pre-wrap">
        {masked || text}
      </span>
      {masked === '' && <span className="text-t2">{t`This line stays here, because it holds an unticked file.`}</span>}
    </span>
  );
}
