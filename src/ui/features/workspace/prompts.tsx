/** The workspace's questions: whether to save or to delete, and a file's name. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { Form } from '../../components/fields.tsx';

function focusAtEnd(input: HTMLInputElement | null): void {
  input?.focus();
  input?.setSelectionRange(input.value.length, input.value.length);
}

const takeFocus = (button: HTMLButtonElement | null): void => button?.focus();

const answerClass =
  'h-10 rounded-control border border-line2 bg-card px-3 text-small desktop:h-7 focus-visible:outline-2';

/** Asks whether to save, with nano's keys. */
export function UnsavedPrompt({ onAnswer }: { onAnswer(answer: 'yes' | 'no' | 'cancel'): void }): JSX.Element {
  return (
    <div
      role="alertdialog"
      aria-label="Save modified buffer?"
      className="flex flex-none flex-wrap items-center gap-2 bg-raise px-3 py-2"
      onKeyDown={(event) => {
        const key = event.key.toLowerCase();
        const cancels = key === 'escape' || (key === 'c' && event.ctrlKey);
        if (key !== 'y' && key !== 'n' && !cancels) return;
        event.preventDefault();
        if (cancels) onAnswer('cancel');
        else onAnswer(key === 'y' ? 'yes' : 'no');
      }}
    >
      <span className="mr-2 text-body font-[650]">Save modified buffer?</span>
      <button ref={(button) => button?.focus()} type="button" className={answerClass} onClick={() => onAnswer('yes')}>
        <b>Y</b>es
      </button>
      <button type="button" className={answerClass} onClick={() => onAnswer('no')}>
        <b>N</b>o
      </button>
      <button type="button" className={answerClass} onClick={() => onAnswer('cancel')}>
        Cancel
      </button>
    </div>
  );
}

/** The focus begins on Cancel, so that a key which is pressed once too often deletes nothing. */
export function DeletePrompt({ file, onAnswer }: { file: string; onAnswer(deletes: boolean): void }): JSX.Element {
  const question = t`Delete ${file}?`;
  return (
    <div
      role="alertdialog"
      aria-label={question}
      className="flex flex-none items-center gap-2 bg-raise px-3 py-1.5"
      onKeyDown={(event) => event.key === 'Escape' && onAnswer(false)}
    >
      <span className="min-w-0 flex-1 text-small font-[650] wrap-anywhere">{question}</span>
      <Button data-destructive variant="danger" onClick={() => onAnswer(true)}>{t`Delete`}</Button>
      <Button ref={takeFocus} variant="quiet" onClick={() => onAnswer(false)}>{t`Cancel`}</Button>
    </div>
  );
}

interface NamePromptProps {
  label: string;
  /** The button's text. */
  action: string;
  /** The field starts with it, so that Enter alone accepts it. */
  name: string;
  /** An empty answer cancels. */
  onAnswer(name: string): void;
}

export function NamePrompt({ label, action, name, onAnswer }: NamePromptProps): JSX.Element {
  return (
    <Form
      className="flex flex-none items-center gap-2 bg-raise px-3 py-2"
      onSubmit={(event) => onAnswer(String(new FormData(event.currentTarget).get('name') ?? '').trim())}
      onKeyDown={(event) => {
        if (event.key === 'Escape' || (event.key === 'c' && event.ctrlKey)) onAnswer('');
      }}
    >
      <label className="flex min-w-0 flex-1 items-center gap-2 text-small">
        <span className="flex-none">{label}</span>
        <input
          ref={focusAtEnd}
          name="name"
          defaultValue={name}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          className="h-7 min-w-0 flex-1 rounded-control border border-line2 bg-card px-2 font-mono text-small"
        />
      </label>
      <button type="submit" className={answerClass}>
        {action}
      </button>
    </Form>
  );
}
