/** Validates faults against the table in `faults.ts`. */
import type { Field } from './fault-fields.ts';
import { FAULTS, type Fault, type FaultKind } from './faults.ts';

type Values = Readonly<Record<string, unknown>>;

export const isFaultKind = (kind: unknown): kind is FaultKind =>
  typeof kind === 'string' && Object.hasOwn(FAULTS, kind);

export const fieldsOfKind = (kind: FaultKind): readonly Field[] => FAULTS[kind];

/** Shows a value in an error. */
export function quoted(value: unknown): string {
  return (typeof value === 'string' || typeof value === 'object' ? JSON.stringify(value) : String(value)).slice(0, 80);
}

export const unknownFault = (name: unknown): string =>
  `there is no fault named ${quoted(name)}; the faults are ${Object.keys(FAULTS).join(', ')}`;

/** Returns why the value is not a fault, or null. Ranges and unknown fields are not checked. */
export function malformedFault(fault: unknown): string | null {
  const values: Values = Object(fault);
  if (!isFaultKind(values.kind)) return unknownFault(values.kind);
  for (const { name, label = name, use, expected, hasType } of fieldsOfKind(values.kind)) {
    const value = values[name];
    if (value !== undefined && !hasType(value)) return `${label} must be ${expected}, not ${quoted(value)}`;
    if (value === undefined && (use === 'required' || use === 'defaulted' || use === 'rest'))
      return `${label} is missing; it must be ${expected}`;
  }
  return null;
}

/** Returns an error for the first field that is out of range, or null. */
export function outOfRange(fault: Fault): string | null {
  const values: Values = fault;
  const wrong = fieldsOfKind(fault.kind).find(
    ({ name, isInRange }) => values[name] !== undefined && isInRange?.(values[name]) === false,
  );
  return wrong ? `${wrong.label ?? wrong.name} must be ${wrong.expected}` : null;
}

export function withoutUnknownFields(fault: Fault): Fault {
  const known = ['kind', ...fieldsOfKind(fault.kind).map(({ name }) => name)];
  return Object.fromEntries(Object.entries(fault).filter(([name]) => known.includes(name))) as Fault;
}
