/** The operators of `test` that order two numbers or two files' times, such as `-le` and `-nt`. */
export function isOrdered<Value extends number | bigint>(a: Value, operator: string, b: Value): boolean {
  if (a === b) return ['-eq', '-le', '-ge'].includes(operator);
  return (a < b ? ['-ne', '-lt', '-le', '-ot'] : ['-ne', '-gt', '-ge', '-nt']).includes(operator);
}
