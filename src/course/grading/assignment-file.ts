/** Reads and writes an assignment as one Markdown file. `docs/teaching.md` describes the format. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { stringify } from 'yaml';
import { slugOf } from '../../lib/slug.ts';
import { readLessonFile } from '../format/lesson-formats.ts';
import { idSchema } from '../format/lesson-id.ts';
import { formatVersion, list, name } from '../format/lesson-schema.ts';
import { BadLesson, LessonMistake } from '../format/markdown/mistake.ts';
import { lineCount } from '../format/markdown/read-blocks.ts';
import { FRONT_MATTER } from '../format/markdown/read-markdown.ts';
import { readYaml } from '../format/markdown/read-yaml.ts';
import { backquotesAround } from '../format/markdown/write-markdown.ts';
import {
  type Assignment,
  type CourseSource,
  instructionsSchema,
  lessonOfItem,
  predictionsSchema,
} from './assignment.ts';
import { packVersions, unpackVersions } from './earlier-versions.ts';

export const MAX_ASSIGNMENT = 4_000_000;
export const MAX_ITEMS = 30;
const MAX_VERSIONS = 1000;

type AssignmentIds = Pick<Assignment, 'id' | 'title' | 'items'>;

const frontMatter = v.strictObject({
  swarmscopeAssignment: formatVersion([1, 2], () => t`This assignment was made with a later version of Swarmscope.`),
  assignment: idSchema,
  title: v.pipe(name, v.trim()),
  instructions: instructionsSchema,
  predictions: predictionsSchema,
  lessons: v.pipe(
    list(idSchema, MAX_ITEMS),
    v.check(
      (ids) => ids.length > 0 && new Set(ids).size === ids.length,
      () => t`“lessons” must name at least one lesson, and each only once.`,
    ),
  ),
  earlier: v.optional(list(list(name, MAX_ITEMS), MAX_VERSIONS), []),
});

/** The ids of a lesson that is an assignment of its own, and of its only item. Saved results depend on these formulas. */
export function idsOfLessonFile(title: string, fileId?: string): { assignment: string; item: string } {
  if (fileId !== undefined) return { assignment: `lesson.${fileId}`, item: `own.${fileId}` };
  return { assignment: `lesson-${slugOf(title)}`, item: `own-${slugOf(title)}` };
}

/** Returns true if the assignment was read from a lesson file. */
export function isLessonFile({ id, title, items: [item, ...others] }: AssignmentIds): boolean {
  const ids = idsOfLessonFile(title, /^lesson\.(.+)/.exec(id)?.[1]);
  return id === ids.assignment && item?.id === ids.item && others.length === 0;
}

/** Returns true if a result with this assignment id can belong to it. One from before a lesson got its `id` can. */
export function answersTo(assignment: AssignmentIds, id: string): boolean {
  return id === assignment.id || (isLessonFile(assignment) && id === idsOfLessonFile(assignment.title).assignment);
}

/** A lesson file is an assignment of that one lesson, named by its `id` or else its title. Throws `BadLesson`. */
export function readAssignment(file: string, courseSource: CourseSource): Assignment {
  if (file.length > MAX_ASSIGNMENT) throw new BadLesson(t`This file is too large.`);
  const source = file.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const [head = '', opening = '', yaml = ''] = FRONT_MATTER.exec(source) ?? [];
  if (!/^(assignment|lessons|swarmscopeAssignment) *:/m.test(yaml)) {
    const { title, fileId } = readLessonFile(source, '');
    const ids = idsOfLessonFile(title, fileId);
    return { id: ids.assignment, title, items: [{ id: ids.item, source }] };
  }
  const {
    swarmscopeAssignment: format,
    assignment: id,
    lessons,
    earlier: versions,
    ...settings
  } = readYaml(frontMatter, yaml, lineCount(opening) + 1);
  const sources = readSources(source.slice(head.length), lineCount(head) + 1, [...lessons, ...versions.flat()]);
  const items = lessons.map((lesson) => ({ id: lesson, ...(sources.has(lesson) && { source: sources.get(lesson)! }) }));
  const earlier = unpackVersions(items, { versions, sources: Object.fromEntries(sources) });
  for (const item of new Set([...items, ...earlier.flat()])) {
    try {
      lessonOfItem(item, courseSource);
    } catch (error) {
      if (!(error instanceof BadLesson) || item.source === undefined) throw error;
      throw new BadLesson(t`In the lesson “${item.id}”: ${error.message}`);
    }
  }
  return { id, ...settings, ...(format && { format }), items, ...(earlier.length > 0 && { earlier }) };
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

export function writeAssignment({
  id: assignment,
  title,
  instructions,
  predictions,
  format,
  items,
  earlier,
}: Assignment): string {
  const { versions, sources } = packVersions({ items, earlier });
  const settings = stringify({
    swarmscopeAssignment: format,
    assignment,
    title,
    instructions: instructions?.trim() || undefined,
    predictions,
    lessons: items.map((item) => item.id),
    earlier: versions.length > 0 ? versions : undefined,
  });
  const texts = [...items, ...Object.entries(sources).map(([id, source]) => ({ id, source }))];
  const blocks = texts.flatMap(({ id: lesson, source }) => {
    if (source === undefined) return [];
    const fence = backquotesAround(source, 4);
    return [`\n${fence}lesson id=${lesson}\n${source.replace(/\n$/, '')}\n${fence}\n`];
  });
  return `---\n${settings}---\n${blocks.join('')}`;
}
