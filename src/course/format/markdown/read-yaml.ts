/** Reads the YAML parts of a Markdown lesson, and reports a mistake with its line in the whole file. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from 'yaml';
import { LessonMistake } from './mistake.ts';

/** The parser is slow on a large document. A saved cluster is one word, which costs little and does not count. */
const MAX_YAML = 30_000;
const SAVED_CLUSTER = /^moment: *["']?[\w.-]+/m;
/** In an indentation or after a key, it looks right and causes any kind of mistake. */
const NO_BREAK_SPACE = /^[ -]*([\w.-]+:)?\u00a0/m;

/** Parses and validates YAML that begins on `firstLine` of the file. Throws `LessonMistake`. */
export function readYaml<Schema extends v.GenericSchema>(
  schema: Schema,
  source: string,
  firstLine: number,
): v.InferOutput<Schema> {
  if (source.replace(SAVED_CLUSTER, '').length > MAX_YAML)
    throw new LessonMistake(firstLine, t`This block is too long.`);
  const lineCounter = new LineCounter();
  const document = parseDocument(source, { lineCounter, prettyErrors: false });
  const lineAt = (offset: number): number => firstLine + lineCounter.linePos(offset).line - 1;
  const [error] = [...document.errors, ...document.warnings];
  const mistakeAt = (offset: number, message: string): LessonMistake => {
    const spaced = source.search(NO_BREAK_SPACE);
    return spaced < 0
      ? new LessonMistake(lineAt(offset), message)
      : new LessonMistake(lineAt(spaced), t`This line has a no-break space. YAML needs an ordinary one.`);
  };
  if (error) {
    const reason = error.message;
    throw mistakeAt(
      error.pos[0],
      t`This is not valid YAML (${reason}). Put quotes around a text that contains a colon or begins with a symbol.`,
    );
  }
  const result = v.safeParse(schema, valuesOf(document, firstLine), { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  const keys = issue.path?.map(({ key }) => key) ?? [];
  throw mistakeAt(offsetOf(document.contents, keys), issueText(issue, keys));
}

/** Returns the number of lines that precede an item of a list. */
export function linesBeforeItem(source: string, index: number): number {
  return source.slice(0, offsetOf(parseDocument(source).contents, [index])).split('\n').length - 1;
}

function valuesOf(document: ReturnType<typeof parseDocument>, line: number): unknown {
  try {
    return document.toJS({ maxAliasCount: 0 }) ?? {};
  } catch (error) {
    if (error instanceof ReferenceError)
      throw new LessonMistake(line, t`YAML aliases are not allowed. Put quotes around a text that begins with *.`);
    throw error;
  }
}

/** Returns the offset of the deepest part of the path that exists. */
function offsetOf(root: unknown, keys: readonly unknown[]): number {
  let node = root;
  let offset = 0;
  for (const key of keys) {
    const pair = isMap(node) ? node.items.find((item) => isScalar(item.key) && item.key.value === key) : undefined;
    const found: unknown = isSeq(node) && typeof key === 'number' ? node.items[key] : pair?.key;
    if (!isNode(found)) break;
    offset = found.range?.[0] ?? offset;
    node = pair ? pair.value : found;
  }
  return offset;
}

function issueText(issue: v.BaseIssue<unknown>, keys: readonly unknown[]): string {
  const field = String(keys.findLast((key) => typeof key === 'string') ?? '');
  const { expected, received } = issue;
  if (issue.type === 'check') return issue.message;
  if (issue.type === 'custom') {
    const check = (JSON.stringify(issue.input) ?? '').slice(0, 120);
    return t`${check} is not a known check.`;
  }
  if (expected === 'never') return t`“${field}” is not a known field here.`;
  if (received === 'undefined') return t`“${field}” is missing.`;
  if (issue.type === 'max_length') return t`“${field}” is too long.`;
  if (expected === 'string' && received === 'Object')
    return t`“${field}” must be text. Put quotes around a text that contains a colon.`;
  return field
    ? t`“${field}” must be ${expected ?? ''}, not ${received}.`
    : t`This block must be ${expected ?? ''}, not ${received}.`;
}
