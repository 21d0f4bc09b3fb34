/** The ways to define a function on single values. */
import type { Cell, Type } from '../data.ts';
import type { Session } from '../session.ts';
import type { Value } from '../values/cells.ts';
import { converted, strict, type Term } from './terms.ts';

/** Returns null if the arguments do not fit. */
export type Definition = (session: Session, args: Term[]) => Term | null;

/** The functions of both servers and of each. A key may list several names. */
export type Definitions = Record<'shared' | 'postgres' | 'mysql', Record<string, Definition>>;

/** Defines a pure function. The last `optional` parameters may be left out. */
export function typed<Args extends (Value | undefined)[]>(
  parameters: Type[],
  result: Type,
  compute: (...cells: Args) => Cell,
  optional = 0,
): Definition {
  return (session, args) => {
    if (args.length > parameters.length || args.length < parameters.length - optional) return null;
    const terms = args.map((arg, i) => converted(session, arg, { type: parameters[i]! }));
    return terms.every((term) => term !== null) ? strict(session, result, terms, compute) : null;
  };
}

export const nullary =
  (make: (session: Session) => Term): Definition =>
  (session, args) =>
    args.length === 0 ? make(session) : null;

export const unary =
  (make: (session: Session, a: Term) => Term | null): Definition =>
  (session, [a, more]) =>
    a && !more ? make(session, a) : null;

export const binary =
  (make: (session: Session, a: Term, b: Term) => Term | null): Definition =>
  (session, [a, b, more]) =>
    a && b && !more ? make(session, a, b) : null;
