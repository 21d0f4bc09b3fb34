/**
 * How Go's `fmt` prints values with `%v`, `%+v` and `%s`: `map[a:b]`, `[a b]`, `{web 3}`, `<nil>`.
 * Source: Go `fmt: print.go` (`printValue`).
 */
import { exponential } from '../text/c-format.ts';
import { elementsOf, entriesOf, fieldValue, fromJson, type GoValue, isNil, type MaybeValue } from './go-value.ts';

/** Go prints nested pointers as addresses. There are no real ones here, so all print this. */
const address = '0xc000012345';

/** `fmt.Sprint` of one value. `withNames` stands for `%+v`, which names the fields of structs. */
export function printValue(value: MaybeValue, withNames = false, depth = 0): string {
  if (!value) return '<nil>';
  const { type } = value;
  const printInner = (inner: GoValue): string => printValue(inner, withNames, depth + 1);
  switch (type.kind) {
    case 'string':
    case 'bool':
    case 'int':
    case 'uint':
    case 'float':
      if (type.print) return type.print(value.value);
      return type.kind === 'float' ? printFloat(Number(value.value)) : String(value.value);
    case 'interface':
      return printValue(fromJson(value.value), withNames, depth);
    case 'slice':
      return `[${elementsOf(value).map(printInner).join(' ')}]`;
    case 'map': {
      const entries = entriesOf(value).map((entry) => `${entry.key}:${printInner(entry.value)}`);
      return `map[${entries.join(' ')}]`;
    }
    case 'pointer':
      return printPointer(value, withNames, depth);
    case 'struct': {
      if (type.print) return type.print(value.value);
      const fields = type.fields.map(
        (field) => (withNames ? `${field.name}:` : '') + printInner(fieldValue(value, field)),
      );
      return `{${fields.join(' ')}}`;
    }
  }
}

/** Implements `fmt.Sprint`, which adds a space between operands when neither is a string. */
export function sprint(values: readonly MaybeValue[]): string {
  let text = '';
  values.forEach((value, index) => {
    const before = values[index - 1];
    if (index > 0 && !isString(value) && !isString(before ?? null)) text += ' ';
    text += printValue(value);
  });
  return text;
}

/** `%v` of a floating-point number: shortest digits, an exponent from 1e21 on and below 1e-4. */
export function printFloat(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  const magnitude = Math.abs(value);
  return magnitude !== 0 && (magnitude < 1e-4 || magnitude >= 1e21) ? exponential(value) : String(value);
}

function printPointer(value: GoValue, withNames: boolean, depth: number): string {
  if (value.type.kind !== 'pointer' || isNil(value)) return '<nil>';
  const target = { type: value.type.to, value: value.value };
  const { kind } = target.type;
  const printer = 'print' in target.type && target.type.print;
  if (printer) return printer(target.value);
  if (depth > 0) return address;
  return kind === 'struct' || kind === 'map' || kind === 'slice' ? `&${printValue(target, withNames, 1)}` : address;
}

function isString(value: MaybeValue): boolean {
  return value?.type.kind === 'string';
}
