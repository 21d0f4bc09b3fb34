/** Form fields with their labels. */
import { type JSX, type ReactNode, useId } from 'react';
import { fieldClass } from './control-classes.ts';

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
