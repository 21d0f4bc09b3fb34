/** Masks the values that a stack file does not hold verbatim: folded, escaped, or put together with variables. */
import { LineCounter, type Scalar, visit } from 'yaml';
import { firstDocument, withIndentedQuotes } from '../../cli/compose/read-yaml.ts';
import { resolveScalar } from '../../cli/compose/resolve-scalar.ts';
import type { PrivateValues } from './private-values.ts';
import type { Mask } from './replace-values.ts';

/** The new text of each stack file that needs one. What `mask` finds in the text by itself is left to it. */
export function rewrittenStacks({ stackTexts, fill }: PrivateValues, mask: Mask): Map<string, string> {
  const rewritten = new Map<string, string>();
  for (const original of stackTexts) {
    const text = withIndentedQuotes(original.replace(/\r(?!\n)/g, '\n'));
    let [result, done] = ['', 0];
    visit(firstDocument(text, new LineCounter()) ?? null, {
      Scalar(key, node) {
        if (key === 'key' || !node.range) return;
        const [from, to] = node.range;
        const source = text.slice(from, to).trimEnd();
        const value = textOf(node);
        const wanted = maskedTemplate(value, fill, mask);
        const body = source.replace(/^[|>].*|^(["'])([\s\S]*)\1$/, '$2');
        if (wanted === value || wordsOf(mask(body)) === wordsOf(wanted)) return;
        result += text.slice(done, from) + JSON.stringify(wanted);
        done = from + source.length;
      },
    });
    if (done > 0) rewritten.set(original, result + text.slice(done));
  }
  return rewritten;
}

const wordsOf = (text: string): string => text.trim().replace(/\s+/g, ' ');

const textOf = ({ type, tag, value }: Scalar): string =>
  String(type === 'PLAIN' && !tag ? resolveScalar(String(value)).value : value);

/** Returns a text that fills in to the masked value. The variables before and after the credentials stay. */
function maskedTemplate(template: string, fill: Mask, mask: Mask): string {
  if (!template.includes('$')) return mask(template);
  const parts: string[] = mask(template).match(/\$(\$|\w+|\{[^}]*\})|[\s\S]/g) ?? [];
  const filled = parts.map((part) => mask(fill(part)));
  let rest = mask(fill(template));
  if (rest === fill(template)) return mask(template);
  let [from, to] = [0, parts.length];
  while (from < to && rest.startsWith(filled[from]!)) rest = rest.slice(filled[from++]!.length);
  while (from < to && rest.endsWith(filled[to - 1]!)) rest = rest.slice(0, -filled[--to]!.length);
  return [...parts.slice(0, from), rest.split('$').join('$$'), ...parts.slice(to)].join('');
}
