/** The form fields of assignments and lab sheets. */
import { type ComponentProps, type JSX, type ReactNode, useId } from 'react';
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
