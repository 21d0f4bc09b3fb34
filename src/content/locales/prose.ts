/** Finds and replaces the prose in the Markdown of a lesson, a scene or a talk. Commands, checks and settings are never prose. */
import { isScalar, parseDocument, stringify, visit } from 'yaml';

/** Returns undefined to keep the text. */
type Replace = (text: string) => string | undefined;

const FRONT_MATTER = /^---\n[\s\S]*?\n(?=---\n)/;
const BLOCK_OR_LINE = /^(`{3,})(.*)\n([\s\S]*?)^\1$|^.+$/gm;
/** The mark of a heading, a list item or a note. */
const LINE_MARK = /^ *(?:(?:#+|[-*>]|\d+\.) +)*/;

const YAML_BLOCKS = ['predict', 'goals', 'hints'];
const PROSE_FIELDS = ['title', 'about', 'question', 'say', 'feedback'];

/** A text is a line of Markdown without its mark, or the value of a YAML field. One without a letter needs no translation. */
export function replaceProse(markdown: string, replace: Replace): string {
  const source = markdown.replaceAll('\r\n', '\n');
  const head = FRONT_MATTER.exec(source)?.[0] ?? '';
  const replaceWords: Replace = (text) => (/\p{L}/u.test(text) ? replace(text) : undefined);
  return replaceInYaml(head, replaceWords) + replaceInBody(source.slice(head.length), replaceWords);
}

/** Returns each text once, in reading order. */
export function proseOf(markdown: string): string[] {
  const texts = new Set<string>();
  replaceProse(markdown, (text) => void texts.add(text));
  return [...texts];
}

function replaceInBody(body: string, replace: Replace): string {
  return body.replace(BLOCK_OR_LINE, (whole, fence: string | undefined, name: string, content: string) => {
    if (fence === undefined) return replaceInLine(whole, replace);
    if (name === 'scene') return `${fence}${name}\n${replaceProse(content, replace)}${fence}`;
    if (YAML_BLOCKS.includes(name)) return `${fence}${name}\n${replaceInYaml(content, replace)}${fence}`;
    return whole;
  });
}

function replaceInLine(line: string, replace: Replace): string {
  const [mark] = LINE_MARK.exec(line)!;
  const text = replace(line.slice(mark.length));
  // A line break would end a heading or a table's row.
  return text === undefined ? line : mark + text.trim().replace(/\s*\n\s*/g, ' ');
}

/** Edits the source in place, because teachers copy a lesson of the course and should find its layout intact. */
function replaceInYaml(yaml: string, replace: Replace): string {
  let result = '';
  let copied = 0;
  visit(parseDocument(yaml), {
    Pair(_, { key, value }) {
      // A check or a cluster may have a label that is named like a field of prose.
      if (!isScalar(value)) return String(key) === 'answers' ? undefined : visit.SKIP;
      const text = PROSE_FIELDS.includes(String(key)) ? replace(String(value.value)) : undefined;
      if (text === undefined || text === value.value) return undefined;
      const [start, end] = value.range!;
      // Between braces, a comma would end a text without quotes.
      const isInBraces = /^\s*[,}]/.test(yaml.slice(end));
      const needsQuotes = isInBraces || stringify(text, { lineWidth: 0 }) !== `${text}\n`;
      result += yaml.slice(copied, start) + (needsQuotes ? JSON.stringify(text) : text);
      copied = yaml.slice(0, end).trimEnd().length;
      return undefined;
    },
  });
  return result + yaml.slice(copied);
}
