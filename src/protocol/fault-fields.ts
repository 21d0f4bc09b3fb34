/** The kinds of field from which the table in `faults.ts` is built, and the types that follow from a list of fields. */

/**
 * How a script or a lesson gives a field:
 * - `required`: as the next argument.
 * - `defaulted`: as the next argument, which a script may leave out.
 * - `optional`: as the next argument, or not at all.
 * - `rest`: as all remaining arguments.
 * - `setting`: by name, after the arguments. A fault that has settings needs at least one.
 * - `internal`: never. Only commands and the page set it.
 */
export type FieldUse = 'required' | 'defaulted' | 'optional' | 'rest' | 'setting' | 'internal';

export interface Field<Name extends string = string, Value = unknown, Use extends FieldUse = FieldUse> {
  readonly name: Name;
  readonly use: Use;
  /** Replaces the name in errors. */
  readonly label?: string;
  /** Completes "NAME must be ...". */
  readonly expected: string;
  hasType(value: unknown): value is Value;
  /** A value out of range is well-formed, and the engine refuses it. */
  isInRange?(value: Value): boolean;
  /** Converts an argument that is written as text. */
  fromText?(text: string): unknown;
  readonly fallback?: Value;
  /** In a lesson, this joins the field to the one before it, as in `4789/udp`. */
  readonly separator?: string;
}

type Plain<Name extends string, Value> = Field<Name, Value, 'required'>;

export function field<Name extends string, Value>(
  name: Name,
  expected: string,
  hasType: (value: unknown) => value is Value,
): Plain<Name, Value> {
  return { name, use: 'required', expected, hasType };
}

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';

export const text = <Name extends string>(name: Name, expected: string): Plain<Name, string> =>
  field(name, expected, isText);

export function texts<Name extends string>(name: Name, expected: string): Field<Name, string[], 'rest'> {
  const hasType = (value: unknown): value is string[] => Array.isArray(value) && value.every(isText);
  return { name, use: 'rest', expected, hasType };
}

export function number<Name extends string>(name: Name, least: number, most: number): Plain<Name, number> {
  return {
    ...field(name, `a number from ${least} to ${most}`, (value): value is number => Number.isFinite(value)),
    isInRange: (value) => value >= least && value <= most,
    fromText: (word) => (/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(word) ? Number(word) : word),
  };
}

export function whole<Name extends string>(name: Name, least: number, most: number): Plain<Name, number> {
  return {
    ...number(name, least, most),
    expected: `a whole number from ${least} to ${most}`,
    isInRange: (value) => Number.isInteger(value) && value >= least && value <= most,
  };
}

/** One of these lower-case words. Scripts and lessons may write it in any letter case. */
export function word<Name extends string, const Word extends string>(name: Name, ...words: Word[]): Plain<Name, Word> {
  const expected = `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
  return {
    ...field(name, expected, (value): value is Word => words.includes(value as Word)),
    fromText: (given) => given.toLowerCase(),
  };
}

export const defaulted = <Name extends string, Value>(
  plain: Plain<Name, Value>,
  fallback: NoInfer<Value>,
): Field<Name, Value, 'defaulted'> => ({ ...plain, use: 'defaulted', fallback });

const usedAs =
  <Use extends FieldUse>(use: Use) =>
  <Name extends string, Value>(plain: Plain<Name, Value>): Field<Name, Value, Use> => ({ ...plain, use });

export const optional = usedAs('optional');
export const setting = usedAs('setting');
export const internal = usedAs('internal');

type ValueOf<One> = One extends Field<string, infer Value> ? Value : never;
type Values<Fields extends readonly Field[], Use extends FieldUse> = {
  [One in Extract<Fields[number], { use: Use }> as One['name']]: ValueOf<One>;
};

/** The object that has these fields. */
export type ObjectOf<Fields extends readonly Field[]> = Values<Fields, 'required' | 'defaulted' | 'rest'> &
  Partial<Values<Fields, 'optional' | 'setting' | 'internal'>>;

type AtLeastOne<All> = { [Name in keyof All]: Partial<All> & Pick<All, Name> }[keyof All];

type Given<Value> = Value extends string ? Value | Uppercase<Value> | Capitalize<Value> : Value;

/** The arguments with which a script gives these fields. */
export type ArgumentsOf<Fields extends readonly Field[]> = Fields extends readonly [
  infer First extends Field,
  ...infer Others extends readonly Field[],
]
  ? {
      required: [Given<ValueOf<First>>, ...ArgumentsOf<Others>];
      defaulted: [Given<ValueOf<First>>?, ...ArgumentsOf<Others>];
      optional: [Given<ValueOf<First>>?, ...ArgumentsOf<Others>];
      rest: [string | readonly string[], ...(string | readonly string[])[]];
      setting: [AtLeastOne<Values<Fields, 'setting'>>];
      internal: ArgumentsOf<Others>;
    }[First['use']]
  : [];
