/** The ids by which results name a lesson or an assignment. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';

export const idSchema = v.pipe(
  v.union([v.pipe(v.string(), v.maxLength(200)), v.pipe(v.number(), v.transform(String))]),
  v.check(
    (text) => /^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u.test(text),
    () => t`An id has only letters, digits, dots and hyphens.`,
  ),
);

/** Leaves room for the prefix that a lesson's id gets as that of an assignment. */
export const lessonIdSchema = v.optional(v.pipe(idSchema, v.maxLength(100)));

/** In base 36, the digits 10 to 35 are the letters a to z. */
export const randomLetters = (length: number): string =>
  Array.from({ length }, () => (10 + Math.floor(Math.random() * 26)).toString(36)).join('');

export const newFileId = (): string => randomLetters(10);

/** Gives an id to Markdown that begins with front matter and has none. */
export const withNewFileId = (source: string): string => source.replace(/^---\n/, `$&id: ${newFileId()}\n`);
