/** The input fields and the command preview that `CommandForm` dialogs share. */
import { createContext, Fragment, type JSX, useContext } from 'react';
import { Button } from '../../components/button.tsx';
import { Code } from '../../components/code.tsx';
import { lineField } from '../../components/control-classes.ts';
import { type FieldProps, labelledField, type Options, verbatim } from '../../components/fields.tsx';

/** Error messages by field name. */
export type FieldErrors = Partial<Record<string, string>>;

export const FieldErrorsContext = createContext<FieldErrors>({});

export const errorId = (field: string): string => `form-error-${field}`;

interface TextProps extends FieldProps<'input'> {
  name: string;
  label: string;
  keepsSpaces?: boolean;
}

export function TextField({ label, keepsSpaces, onChange, ...input }: TextProps): JSX.Element {
  const isInvalid = input.name in useContext(FieldErrorsContext);
  return (
    <label className={labelledField}>
      {label}
      <input
        {...verbatim}
        aria-invalid={isInvalid}
        aria-describedby={isInvalid ? errorId(input.name) : undefined}
        {...input}
        onChange={({ target }) => onChange(keepsSpaces ? target.value : target.value.trim())}
        className={`${lineField} w-full text-body`}
      />
    </label>
  );
}

interface ChoiceProps {
  label: string;
  value: string;
  options: Options;
  onChange(value: string): void;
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
    <Code className="font-mono text-small break-words">
      {[...command.matchAll(/\S+/g)].map(({ 0: word, index }) => (
        <Fragment key={index}>
          <span className="inline-block max-w-full">{word}</span>{' '}
        </Fragment>
      ))}
    </Code>
  );
}
