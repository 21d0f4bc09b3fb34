/**
 * Takes the code blocks out of a lab sheet before the Markdown lexer sees it. They can then have any length and any
 * indentation, as they can in the Markdown dialects that tutorials are written for.
 */
import { withoutTags } from './html.ts';

export interface Fence {
  /** The text after the opening and the closing fence, such as `.term1` or `{{exec}}`. */
  info: string;
  text: string;
}

/** Precedes the index of a block, on the line that stands for it. `splitFrontMatter` leaves no such character. */
export const FENCE_MARK = '\uE000';

/**
 * Matches the start of a fence, a Jekyll `highlight`, `<pre>`, `<script>`, `<style>` or an HTML comment. The first
 * group is the indentation, with any quote or list marker.
 */
const OPENING =
  /^([ \t>]{0,40}(?:(?:[-*+]|\d{1,3}[.)]) {1,4})?)(?:(`{3,9}|~{3,9})([^`]*)$|\{%-? ?highlight ([^%]*)%\}|<(pre|script|style)\b([^>]*)>|(<!--))/;

/** Returns the lines with a `FENCE_MARK` in place of each code block. Scripts, styles and comments are dropped. */
export function extractFences(body: string): { lines: string[]; fences: Fence[] } {
  const source = dedent(body.split('\n'));
  const lines: string[] = [];
  const fences: Fence[] = [];
  for (let at = 0; at < source.length; at++) {
    const opening = OPENING.exec(source[at]!);
    if (!opening) {
      lines.push(source[at]!);
      continue;
    }
    const [whole, prefix = '', fence, infoString, language, tag, attributes, comment] = opening;
    const closer = fence ?? closerOf(tag, comment);
    const hasCommandOnFenceLine = /^ ?(\$|sudo|docker(-\w+)?) [a-z-]+( |$)/.test(infoString ?? '');
    // The loop collects the lines up to the closer, and `afterCloser` gets what follows the closer on its line.
    const inner: string[] = [];
    let afterCloser = '';
    for (
      let line: string | undefined = hasCommandOnFenceLine ? infoString : source[at]!.slice(whole.length);
      line !== undefined;
      line = source[++at]
    ) {
      if (prefix.includes('>')) line = line.replace(/^\s*>/, '');
      const end = line.indexOf(closer);
      const after = line.slice(end + closer.length).replace(/^[`~]+/, '');
      const beginsWithCloser = end >= 0 && end === line.search(/\S/);
      if (fence && inner.length > 0 && beginsWithCloser && /^[\w.]+$/.test(after)) {
        // The next block begins, so the author has forgotten to close this one.
        at--;
        break;
      }
      const closes = end >= 0 && (!fence || /^\s*(\{|$)/.test(after));
      inner.push(closes ? line.slice(0, end) : line);
      if (!closes) continue;
      afterCloser = after;
      const isClosedTwice = fence && end > line.search(/\S/) && source[at + 1]?.trim() === fence;
      if (isClosedTwice) at++;
      break;
    }
    if (!comment && (!tag || tag === 'pre')) {
      const text = dedent(inner.map((line) => line.trimEnd()))
        .join('\n')
        .replace(/^\s*\n/, '')
        .trimEnd();
      const info = `${hasCommandOnFenceLine ? '' : (infoString ?? language ?? attributes)} ${fence ? afterCloser : ''}`;
      const blank = prefix.replace(/[^>\t]/g, ' ').trimEnd();
      lines.push(blank, prefix + FENCE_MARK + fences.length, blank);
      fences.push({ info: info.trim().slice(0, 300), text: tag ? withoutTags(text) : text });
    }
    if (!fence && afterCloser.trim()) lines.push(afterCloser);
  }
  return { lines, fences };
}

function closerOf(tag: string | undefined, comment: string | undefined): string {
  if (tag) return `</${tag}>`;
  return comment ? '-->' : '{% endhighlight %}';
}

export function dedent(lines: readonly string[]): string[] {
  const indents = lines.map((line) => line.search(/\S/)).filter((indent) => indent >= 0);
  const common = indents.reduce((least, indent) => Math.min(least, indent), indents[0] ?? 0);
  return lines.map((line) => line.slice(common));
}
