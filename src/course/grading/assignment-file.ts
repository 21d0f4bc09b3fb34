/** Reads and writes an assignment as one Markdown file. `docs/teaching.md` describes the format. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { stringify } from 'yaml';
import { readLessonFile } from '../format/lesson-formats.ts';
import { formatVersion, list, name } from '../format/lesson-schema.ts';
import { BadLesson, LessonMistake } from '../format/markdown/mistake.ts';
import { lineCount } from '../format/markdown/read-blocks.ts';
import { FRONT_MATTER } from '../format/markdown/read-markdown.ts';
import { readYaml } from '../format/markdown/read-yaml.ts';
import { type Assignment, type CourseSource, lessonOfItem, predictionsSchema } from './assignment.ts';

export const MAX_ASSIGNMENT = 4_000_000;
export const MAX_ITEMS = 30;
const MAX_SLUG = 60;

const id = v.pipe(
  v.union([name, v.pipe(v.number(), v.transform(String))]),
  v.check(
    (text) => /^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u.test(text),
    () => t`An id has only letters, digits, dots and hyphens.`,
  ),
);

const frontMatter = v.strictObject({
  swarmscopeAssignment: formatVersion(1, () => t`This assignment was made with a later version of Swarmscope.`),
  assignment: id,
  title: v.pipe(name, v.trim()),
  predictions: predictionsSchema,
  lessons: v.pipe(
    list(id, MAX_ITEMS),
    v.check(
      (ids) => ids.length > 0 && new Set(ids).size === ids.length,
      () => t`“lessons” must name at least one lesson, and each only once.`,
    ),
  ),
});

/** Returns an id made of the words of a title. Saved results depend on this formula. */
export function slugOf(title: string): string {
  const words = title
    .normalize('NFKC')
    .toLowerCase()
    .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? ['lesson'];
  return [...words.join('-')].slice(0, MAX_SLUG).join('');
}

/** Returns true if the assignment was read from a lesson file. */
export function isLessonFile({ id, title, items: [item, ...others] }: Assignment): boolean {
  const slug = slugOf(title);
  return id === `lesson-${slug}` && item?.id === `own-${slug}` && others.length === 0;
}

/** A lesson file is an assignment of that one lesson, with an id from its title. Throws `BadLesson`. */
export function readAssignment(file: string, courseSource: CourseSource): Assignment {
  if (file.length > MAX_ASSIGNMENT) throw new BadLesson(t`This file is too large.`);
  const source = file.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const [head = '', opening = '', yaml = ''] = FRONT_MATTER.exec(source) ?? [];
  if (!/^(assignment|lessons|swarmscopeAssignment) *:/m.test(yaml)) {
    const { title } = readLessonFile(source, '');
    return { id: `lesson-${slugOf(title)}`, title, items: [{ id: `own-${slugOf(title)}`, source }] };
  }
  const { assignment, title, predictions, lessons } = readYaml(frontMatter, yaml, lineCount(opening) + 1);
  const sources = readSources(source.slice(head.length), lineCount(head) + 1, lessons);
  const items = lessons.map((lesson) => ({ id: lesson, ...(sources.has(lesson) && { source: sources.get(lesson)! }) }));
  for (const item of items) {
    try {
      lessonOfItem(item, courseSource);
    } catch (error) {
      if (!(error instanceof BadLesson) || item.source === undefined) throw error;
      throw new BadLesson(t`In the lesson “${item.id}”: ${error.message}`);
    }
  }
  return { id: assignment, title, predictions, items };
}

function readSources(body: string, firstLine: number, ids: readonly string[]): Map<string, string> {
  const sources = new Map<string, string>();
  const lines = body.split('\n');
  for (let at = 0; at < lines.length; at++) {
    if (lines[at]!.trim() === '') continue;
    const [, fence, lesson = ''] = /^(`{4,})lesson id=(\S+)\s*$/.exec(lines[at]!) ?? [];
    const line = firstLine + at;
    if (!fence)
      throw new LessonMistake(line, t`Only blocks that begin with “\`\`\`\`lesson id=ID” can follow the settings.`);
    if (!ids.includes(lesson) || sources.has(lesson))
      throw new LessonMistake(line, t`“${lesson}” must be listed in “lessons”, and have only one block.`);
    const end = lines.findIndex((text, index) => index > at && text.trimEnd() === fence);
    if (end < 0) throw new LessonMistake(line, t`This block is not closed. End it with the backquotes that begin it.`);
    sources.set(lesson, `${lines.slice(at + 1, end).join('\n')}\n`);
    at = end;
  }
  return sources;
}

export function writeAssignment({ id: assignment, title, predictions, items }: Assignment): string {
  const settings = stringify({
    swarmscopeAssignment: 1,
    assignment,
    title,
    predictions,
    lessons: items.map((item) => item.id),
  });
  const blocks = items.flatMap(({ id: lesson, source }) => {
    if (source === undefined) return [];
    const longest = (source.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 3);
    const fence = '`'.repeat(longest + 1);
    return [`\n${fence}lesson id=${lesson}\n${source.replace(/\n$/, '')}\n${fence}\n`];
  });
  return `---\n${settings}---\n${blocks.join('')}`;
}
