/** Lets the user correct a part (code block) of a lab sheet: its kind, text and file name. The source is unchanged. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useRef, useState } from 'react';
import type { SheetPart } from '../../../course/sheets/sheet.ts';
import { Button } from '../../components/button.tsx';
import { fieldClass, lineField } from '../../components/control-classes.ts';
import { Form, Select, verbatim } from '../../components/fields.tsx';
import { correctPart, useSheet } from '../../player/sheet/sheet-store.ts';

const KIND_LABELS: Record<SheetPart['kind'], string> = {
  command: t`Commands to run`,
  file: t`A file to save`,
  output: t`Only to read`,
};

export function PartEditor({ part, onClose }: { part: SheetPart; onClose(): void }): JSX.Element {
  const [draft, setDraft] = useState(part);
  const { kind, text, path } = draft;
  const isCorrected = useSheet(({ open }) => open?.saved.document.corrections[part.id] !== undefined);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector<HTMLElement>('input:invalid, textarea')?.focus(), []);
  const submit = (): void => {
    correctPart(part.id, { kind, text, path: kind === 'file' ? path.trim() : '' });
    onClose();
  };
  const restore = (): void => {
    correctPart(part.id, null);
    onClose();
  };
  return (
    <Form
      ref={form}
      onSubmit={submit}
      className="flex flex-wrap justify-end gap-1.5 rounded-control bg-accent-soft p-2"
    >
      <Select
        aria-label={t`Kind of block`}
        value={kind}
        options={Object.entries(KIND_LABELS)}
        onChange={(chosen) => setDraft({ ...draft, kind: chosen as SheetPart['kind'] })}
        className="grow"
      />
      {kind === 'file' && (
        <input
          required
          aria-label={t`File name`}
          placeholder={t`File name`}
          autoCapitalize="off"
          value={path}
          onChange={({ target }) => setDraft({ ...draft, path: target.value })}
          className={`${lineField} w-32 grow font-mono`}
        />
      )}
      {kind === 'file' && part.path === '' && (
        <p className="text-t2">{t`Save replaces the whole file. If this is only a part of it, make the change in the Editor instead.`}</p>
      )}
      <textarea
        required
        {...verbatim}
        aria-label={t`Text of the block`}
        rows={Math.min(14, text.split('\n').length + 2)}
        value={text}
        onChange={({ target }) => setDraft({ ...draft, text: target.value })}
        className={`${fieldClass} w-full py-2 font-mono`}
      />
      {isCorrected && <Button size="small" className="mr-auto" onClick={restore}>{t`As in the sheet`}</Button>}
      <Button size="small" variant="quiet" onClick={onClose}>{t`Cancel`}</Button>
      <Button size="small" variant="primary" type="submit">{t`Apply`}</Button>
    </Form>
  );
}
