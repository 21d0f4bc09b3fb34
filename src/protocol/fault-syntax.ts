/**
 * The two ways to write a fault: a script's `fault('port-close', 'node2', 4789, 'udp')`, and a lesson's `port-close node2
 * 4789/udp` or `link-quality node1 node2 delayMs=200 loss=0.1`. The readers throw a `TypeError` that says what is wrong.
 */
import { fieldsOfKind, isFaultKind, malformedFault, quoted, unknownFault } from './fault-checks.ts';
import type { Field } from './fault-fields.ts';
import type { Fault, FaultKind } from './faults.ts';

type Values = Record<string, unknown>;

const argumentsOf = (kind: FaultKind): Field[] =>
  fieldsOfKind(kind).filter(({ use }) => use !== 'setting' && use !== 'internal');
const settingsOf = (kind: FaultKind): Field[] => fieldsOfKind(kind).filter(({ use }) => use === 'setting');

const converted = ({ fromText }: Field, given: unknown): unknown =>
  fromText && typeof given === 'string' ? fromText(given) : given;

function kindNamed(name: unknown): FaultKind {
  const kind = typeof name === 'string' ? name.toLowerCase() : name;
  if (!isFaultKind(kind)) throw new TypeError(unknownFault(name));
  return kind;
}

function checked(kind: FaultKind, values: Values, surplus: readonly unknown[]): Fault {
  const fault = { kind, ...values };
  const extra = surplus.find((value) => value !== undefined);
  const problem = malformedFault(fault) ?? (extra === undefined ? null : `unexpected argument ${quoted(extra)}`);
  if (problem !== null) throw new TypeError(`${kind}: ${problem}`);
  return fault as Fault;
}

function readSettings(kind: FaultKind, given: readonly (readonly [string, unknown])[]): Values {
  const settings = settingsOf(kind);
  const names = settings.map(({ name }) => name).join(', ');
  if (given.length === 0) throw new TypeError(`${kind}: give at least one of the settings ${names}`);
  return Object.fromEntries(
    given.map(([key, value]) => {
      const setting = settings.find(({ name }) => name.toLowerCase() === key.toLowerCase());
      if (!setting) throw new TypeError(`${kind}: unknown setting ${quoted(key)}; the settings are ${names}`);
      return [setting.name, converted(setting, value)];
    }),
  );
}

/** Reads the arguments of a script's `fault(...)`. */
export function faultFromArguments(name: unknown, args: readonly unknown[]): Fault {
  const kind = kindNamed(name);
  const left = [...args];
  const values: Values = {};
  for (const field of argumentsOf(kind)) {
    if (field.use === 'rest' && left.some((one) => Array.isArray(one) && one.length === 0))
      throw new TypeError(`${kind}: ${field.name} must not be an empty list`);
    const value = field.use === 'rest' ? left.splice(0).flat() : (converted(field, left.shift()) ?? field.fallback);
    if (value !== undefined) values[field.name] = value;
  }
  if (settingsOf(kind).length > 0) {
    checked(kind, values, []);
    const settings = left.shift();
    Object.assign(values, readSettings(kind, typeof settings === 'object' ? Object.entries(settings ?? {}) : []));
  }
  return checked(kind, values, left);
}

/** Reads a lesson's fault. Unlike a script, a lesson spells out the arguments that have a default. */
export function readFault(text: string): Fault {
  const [name, ...words] = text.trim().split(/\s+/);
  const kind = kindNamed(name);
  const fields = argumentsOf(kind);
  const values: Values = {};
  for (const [index, field] of fields.entries()) {
    const separator = fields[index + 1]?.separator;
    if (separator && words[0]?.includes(separator)) words.splice(0, 1, ...words[0].split(separator));
    if (words.length > 0) values[field.name] = field.use === 'rest' ? words.splice(0) : converted(field, words.shift());
  }
  if (settingsOf(kind).length > 0) {
    const pairs = words.splice(0).map((word) => word.split('='));
    const given = pairs.map(([key = '', ...value]) => [key, value.join('=')] as const);
    Object.assign(values, readSettings(kind, given));
  }
  return checked(kind, values, words);
}

/** The inverse of `readFault`. Returns null if a lesson cannot express the fault. */
export function writeFault(fault: Fault): string | null {
  const values: Readonly<Values> = fault;
  const present = fieldsOfKind(fault.kind).filter(({ name }) => values[name] !== undefined);
  if (present.some(({ use }) => use === 'internal')) return null;
  if (settingsOf(fault.kind).length > 0 && !present.some(({ use }) => use === 'setting')) return null;
  const words = present.map(
    ({ name, use, separator = ' ' }) =>
      `${separator}${use === 'setting' ? `${name}=` : ''}${[values[name]].flat().join(' ')}`,
  );
  return `${fault.kind}${words.join('')}`;
}
