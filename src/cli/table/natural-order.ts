/**
 * The order of names in listings: numbers in them by value, `node2` before `node10`; digits come before other characters.
 * Source: `fvbommel/sortorder: natsort.go` (`NaturalLess`).
 */

/** Compares two names for `sort`. */
export function compareNaturally(a: string, b: string): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  // The differing number may start before this position.
  let from = at;
  while (isDigit(a, from - 1)) from--;
  if (isDigit(a, from) && isDigit(b, from)) {
    const order = compareNumbers(numberAt(a, from), numberAt(b, from));
    if (order !== 0) return order;
  }
  if (at === a.length || at === b.length) return a.length - b.length;
  if (isDigit(a, at) !== isDigit(b, at)) return isDigit(a, at) ? -1 : 1;
  return a[at]! < b[at]! ? -1 : 1;
}

/** Compares digit strings of any length by value. If the values are equal, the shorter comes first. */
function compareNumbers(a: string, b: string): number {
  const [left, right] = [a.replace(/^0+/, ''), b.replace(/^0+/, '')];
  if (left === right) return a.length - b.length;
  return left.length - right.length || (left < right ? -1 : 1);
}

function numberAt(text: string, from: number): string {
  let end = from;
  while (isDigit(text, end)) end++;
  return text.slice(from, end);
}

function isDigit(text: string, at: number): boolean {
  const code = text.charCodeAt(at);
  return code >= 48 && code <= 57;
}
