/**
 * The types of PostgreSQL's parameters. A parameter gets its type from the first use that needs one, and later uses see
 * that type. A use that came before has to agree with it.
 */
import type { Type } from '../data.ts';
import { SqlError } from '../errors.ts';
import type { Session } from '../session.ts';

interface Term {
  readonly type: Type;
  readonly parameter?: number;
}

const numberOf = ({ parameters }: Session, { parameter, type }: Term): number | undefined =>
  parameters && type.kind === 'unknown' ? parameter : undefined;

/** Gives a term this type, if it is a parameter without one. */
export function deduce(session: Session, term: Term, { kind, title, bits, labels, element, isSingle }: Type): void {
  const number = numberOf(session, term);
  if (number === undefined || kind === 'unknown') return;
  const { types } = session.parameters!;
  const earlier = types.get(number);
  if (earlier && earlier.title !== title)
    throw new SqlError('42P08', `inconsistent types deduced for parameter $${number}`, undefined, {
      detail: `${earlier.title} versus ${title}`,
    });
  // A column's length and scale are no part of it.
  types.set(number, { kind, title, bits, labels, element, isSingle });
}

/** Notes uses that take any type, and so give none. */
export function leaveUntyped(session: Session, terms: readonly Term[]): void {
  for (const term of terms) {
    const number = numberOf(session, term);
    if (number !== undefined) session.parameters!.untyped.add(number);
  }
}

/** Refuses a statement, once it has been translated, if such a use is left. */
export function checkParameters({ parameters }: Session): void {
  if (!parameters?.untyped.size) return;
  const numbers = [...parameters.untyped];
  const typed = numbers.find((number) => parameters.types.has(number));
  throw new SqlError(
    typed ? '42P08' : '42P18',
    `could not determine data type of parameter $${typed ?? Math.min(...numbers)}`,
  );
}
