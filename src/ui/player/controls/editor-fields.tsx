/** The form fields of the editors for lessons and assignments. */
import { t } from '@lingui/core/macro';
import { type ComponentProps, type JSX, type ReactNode, useId, useState } from 'react';
import type { Check } from '../../../course/format/check.ts';
import { readCheckText } from '../../../course/format/lesson-file.ts';
import { BadLesson } from '../../../course/format/markdown/mistake.ts';
import { Alert } from '../../components/alert.tsx';
import { fieldClass } from '../../components/control-classes.ts';

export const wideField: string = `${fieldClass} w-full py-1.5`;

export function Labelled({ name, children }: { name: string; children: (id: string) => ReactNode }) {
  const id = useId();
  return (
    <div>
      <label htmlFor={id} className="mb-[2px] block text-small text-t2">
        {name}
      </label>
      {children(id)}
    </div>
  );
}

/** Edits a check as JSON. The change applies when the field loses the focus. */
export function CheckField({ check, onChange }: { check: Check; onChange: (check: Check) => void }) {
  const [text, setText] = useState(() => JSON.stringify(check));
  const [failure, setFailure] = useState('');
  const applyText = () => {
    try {
      onChange(readCheckText(text));
      setFailure('');
    } catch (error) {
      if (!(error instanceof BadLesson)) throw error;
      setFailure(error.message);
    }
  };
  return (
    <details className="mt-1 text-small">
      <summary className="cursor-pointer phone:min-h-11">{t`Check (JSON)`}</summary>
      <textarea
        aria-label={t`Check (JSON)`}
        rows={2}
        value={text}
        onChange={(event) => setText(event.target.value)}
        onBlur={applyText}
        className={`${wideField} mt-1 block font-mono break-all`}
      />
      <Alert message={failure} className="mt-1 text-danger" />
    </details>
  );
}

interface TextFieldProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  label: string;
  isTitle?: boolean;
  onChange(text: string): void;
}

export function TextField({ label, isTitle, onChange, ...input }: TextFieldProps): JSX.Element {
  const props = { maxLength: 200, className: isTitle ? `${wideField} font-[650]` : wideField, ...input };
  return (
    <Labelled name={label}>
      {(id) => <input id={id} {...props} onChange={({ target }) => onChange(target.value)} />}
    </Labelled>
  );
}
