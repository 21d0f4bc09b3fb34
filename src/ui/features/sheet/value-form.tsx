/** Asks for the value that replaces a placeholder in a lab sheet, or a name or address from the author's swarm. */
import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useEffect, useRef, useState } from 'react';
import { Button } from '../../components/button.tsx';
import { lineField } from '../../components/control-classes.ts';
import { Form, verbatim } from '../../components/fields.tsx';
import { WithCode } from '../../components/with-code.tsx';
import { setPlaceholderValue, useSheet } from '../../player/sheet/sheet-store.ts';
import type { ValuePiece } from './pieces.ts';

const MAX_CHOICES = 12;

interface Props {
  piece: ValuePiece;
  onClose(): void;
  /** Is called in place of `onClose` once there is a value. */
  onSet?(): void;
  /** Goes on without the command that needs the value. */
  onSkip?(): void;
  /** Further choices. */
  children?: ReactNode;
}

export function ValueForm({ piece, onClose, onSet = onClose, onSkip, children }: Props): JSX.Element {
  const { key, written, value, choices = [], why } = piece;
  const [typed, setTyped] = useState<string | null>(null);
  const isUserValue = useSheet(({ open }) => Object.hasOwn(open?.saved.document.values ?? {}, key));
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    input.current?.focus();
    input.current?.form?.scrollIntoView({ block: 'nearest' });
  }, []);
  const text = typed ?? value ?? '';
  const applyValue = (chosen: string): void => {
    if (chosen !== value) setPlaceholderValue(key, chosen);
    onSet();
  };
  return (
    <Form
      className="flex w-full flex-wrap gap-1.5 rounded-control bg-accent-soft p-2 text-small"
      onSubmit={() => applyValue(text.trim())}
    >
      {value === null && why && (
        <p role="status" className="font-semibold">
          <WithCode text={why} />
        </p>
      )}
      <label className="grid w-full grid-cols-1 gap-0.5">
        {t`Value for ${written}`}
        <input
          ref={input}
          {...verbatim}
          value={text}
          onChange={({ target }) => setTyped(target.value)}
          className={`${lineField} font-mono`}
        />
      </label>
      {choices.slice(0, MAX_CHOICES).map((choice) => (
        <Button
          key={choice.value}
          size="small"
          translate="no"
          className="max-w-full"
          onClick={() => applyValue(choice.value)}
        >
          <span className="truncate">{choice.label}</span>
        </Button>
      ))}
      {children}
      <div className="flex w-full flex-wrap justify-end gap-1.5">
        {isUserValue && (
          <Button size="small" className="mr-auto" onClick={() => applyValue('')}>{t`Forget my value`}</Button>
        )}
        {onSkip && <Button size="small" variant="quiet" onClick={onSkip}>{t`Skip`}</Button>}
        <Button size="small" variant="quiet" onClick={onClose}>{t`Cancel`}</Button>
        <Button size="small" variant="primary" type="submit" disabled={text.trim() === ''}>{t`Use this value`}</Button>
      </div>
    </Form>
  );
}
