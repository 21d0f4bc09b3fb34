/** Forms and their fields. */
import { type ComponentProps, type JSX, type ReactNode, useId } from 'react';
import { fieldClass, lineField } from './control-classes.ts';

/** A form that the page handles itself, so submitting it does not navigate. */
export function Form({ onSubmit, ...form }: ComponentProps<'form'>): JSX.Element {
  const submit: typeof onSubmit = (event) => {
    event.preventDefault();
    onSubmit?.(event);
  };
  return <form {...form} onSubmit={submit} />;
}

export type FieldProps<Tag extends 'input' | 'textarea' | 'select'> = Omit<ComponentProps<Tag>, 'onChange'> & {
  onChange(value: string): void;
};

/** The props that keep the browser from correcting a command or a name. */
export const verbatim = { autoCapitalize: 'off', autoComplete: 'off', spellCheck: false } as const;

export type Options = readonly (readonly [value: string, label: string])[];

export const optionElements = (options: Options): JSX.Element[] =>
  options.map(([value, label]) => (
    <option key={value} value={value}>
      {label}
    </option>
  ));

/** `children` are further options or groups, which come first. */
type SelectProps = FieldProps<'select'> & { options?: Options };

export function Select({ options = [], onChange, className = '', children, ...select }: SelectProps): JSX.Element {
  return (
    <select {...select} onChange={({ target }) => onChange(target.value)} className={`${lineField} ${className}`}>
      {children}
      {optionElements(options)}
    </select>
  );
}

export const labelledField = 'grid min-w-0 content-end gap-0.5 text-small text-t2';

/** A select below its label. */
export function SelectField({ label, className = '', ...select }: SelectProps & { label: string }): JSX.Element {
  const id = useId();
  return (
    <div className={labelledField}>
      <label htmlFor={id}>{label}</label>
      <Select id={id} {...select} className={`w-full text-body ${className}`} />
    </div>
  );
}

interface CheckboxProps {
  checked: boolean;
  onChange(isChecked: boolean): void;
  /** Uses the colour of text instead of the accent. */
  isNeutral?: boolean;
  className: string;
  children: ReactNode;
}

export function Checkbox({ checked, onChange, isNeutral, className, children }: CheckboxProps): JSX.Element {
  const inputClass = `size-4 flex-none ${isNeutral ? 'accent-(--t1)' : 'accent-accent'}`;
  return (
    <label className={`flex items-center ${className}`}>
      <input
        type="checkbox"
        checked={checked}
        onChange={({ target }) => onChange(target.checked)}
        className={inputClass}
      />
      {children}
    </label>
  );
}

export function NumberField(props: {
  label: string;
  value: number;
  min: number;
  max?: number;
  size?: string;
  onChange: (value: number) => void;
}): JSX.Element {
  const { label, value, min, max, size = 'h-8 w-24', onChange } = props;
  const id = useId();
  return (
    <div>
      <label htmlFor={id} className="block text-small text-t2">
        {label}
      </label>
      <input
        id={id}
        type="number"
        required
        min={min}
        max={max}
        value={Number.isNaN(value) ? '' : value}
        onChange={(event) => onChange(event.target.valueAsNumber)}
        className={`${fieldClass} ${size} font-mono phone:h-11`}
      />
    </div>
  );
}
