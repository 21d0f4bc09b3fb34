/**
 * Stands in for Lingui's macros in the English page and in the programs that Node.js runs. The text in the source is the result, so they
 * need no Babel, which would take most of their build's time.
 */
import { numberText } from '../../lib/number-text.ts';

export function t(parts: TemplateStringsArray | { message: string }, ...values: unknown[]): string {
  if ('message' in parts) return parts.message;
  return parts.reduce((text, part, index) => `${text}${values[index - 1] ?? ''}${part}`);
}

export function plural(count: number, forms: { other: string } & Record<string | number, string>): string {
  const form = forms[count] ?? (count === 1 ? forms.one : undefined) ?? forms.other;
  // The form already contains its values, whose own number signs (`entry #5`, `/#top`) must stay.
  return form.replace(/(?<![\w/])#(?![\w/])/g, numberText(count, 'en'));
}

export function select(value: string, choices: { other: string } & Record<string, string>): string {
  return choices[value] ?? choices.other;
}

export function Trans<Children>({ children }: { children: Children }): Children {
  return children;
}
