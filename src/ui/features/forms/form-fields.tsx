/** The input fields and the command preview that `CommandForm` dialogs share. */
import { type ComponentProps, createContext, Fragment, type JSX, useContext, useId } from 'react';
import { Button } from '../../components/button.tsx';
import { lineField } from '../../components/control-classes.ts';

/** Error messages by field name. */
export type FieldErrors = Partial<Record<string, string>>;

export const FieldErrorsContext = createContext<FieldErrors>({});

export const errorId = (field: string): string => `form-error-${field}`;

const LABEL_CLASSES = 'grid min-w-0 content-end gap-0.5 text-small text-t2';
const CONTROL_CLASSES = `${lineField} w-full text-body`;

interface TextProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  name: string;
  label: string;
  keepsSpaces?: boolean;
  onChange(value: string): void;
}

export function TextField({ label, keepsSpaces, onChange, ...input }: TextProps): JSX.Element {
  const isInvalid = input.name in useContext(FieldErrorsContext);
  return (
    <label className={LABEL_CLASSES}>
      {label}
      <input
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        aria-invalid={isInvalid}
        aria-describedby={isInvalid ? errorId(input.name) : undefined}
        {...input}
        onChange={({ target }) => onChange(keepsSpaces ? target.value : target.value.trim())}
        className={CONTROL_CLASSES}
      />
    </label>
  );
}

interface ChoiceProps {
  label: string;
  value: string;
  options: readonly (readonly [value: string, label: string])[];
  onChange(value: string): void;
}

export function SelectField({ label, value, options, onChange }: ChoiceProps): JSX.Element {
  const id = useId();
  return (
    <div className={LABEL_CLASSES}>
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={({ target }) => onChange(target.value)} className={CONTROL_CLASSES}>
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}

/** Buttons that fill in other fields. */
export function Presets({ label, value, options, onChange }: ChoiceProps): JSX.Element {
  return (
    <fieldset aria-label={label} className="flex flex-wrap gap-1.5">
      {options.map(([option, text]) => (
        <Button
          key={option}
          aria-pressed={option === value}
          onClick={() => onChange(option)}
          className="grow aria-pressed:inset-ring aria-pressed:inset-ring-accent"
        >
          {text}
        </Button>
      ))}
    </fieldset>
  );
}

/** Wraps between words only, so that no flag is broken at its hyphens. */
export function CommandText({ command }: { command: string }): JSX.Element {
  return (
    <code translate="no" className="font-mono text-small break-words">
      {[...command.matchAll(/\S+/g)].map(({ 0: word, index }) => (
        <Fragment key={index}>
          <span className="inline-block max-w-full">{word}</span>{' '}
        </Fragment>
      ))}
    </code>
  );
}
