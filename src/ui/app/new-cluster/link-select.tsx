/** A choice inside a sentence, which looks like a link. */
import type { JSX } from 'react';

export function LinkSelect(props: {
  name: string;
  value: string;
  options: readonly (readonly [value: string, label: string])[];
  onChange: (value: string) => void;
}): JSX.Element {
  const { name, value, options, onChange } = props;
  // A native select is as wide as its longest option, so it lies unseen over the text of the chosen one.
  return (
    <span className="relative inline-block max-w-full rounded-sm text-accent outline-accent hover:underline has-focus-visible:outline-2">
      <span aria-hidden="true" translate="no">
        {options.find(([one]) => one === value)?.[1]}
      </span>
      <select
        aria-label={name}
        value={value}
        onChange={({ target }) => onChange(target.value)}
        className="absolute top-1/2 left-0 h-full min-h-6 w-full -translate-y-1/2 cursor-pointer bg-card text-t1 opacity-0 phone:min-h-11"
      >
        {options.map(([one, label]) => (
          <option key={one} value={one}>
            {label}
          </option>
        ))}
      </select>
    </span>
  );
}
