/**
 * Stands in for `@lingui/core/macro` in programs that Node.js runs without Vite (serve, watch, benchmarks, browser test code).
 * They are always in English, so the text in the source is the result.
 */

export function t(parts: TemplateStringsArray | { message: string }, ...values: unknown[]): string {
  if ('message' in parts) return parts.message;
  return parts.reduce((text, part, index) => `${text}${values[index - 1] ?? ''}${part}`);
}

export function plural(count: number, forms: { other: string } & Record<string | number, string>): string {
  const form = forms[count] ?? (count === 1 ? forms.one : undefined) ?? forms.other;
  return form.replaceAll('#', count.toLocaleString('en'));
}

export function select(value: string, choices: { other: string } & Record<string, string>): string {
  return choices[value] ?? choices.other;
}
