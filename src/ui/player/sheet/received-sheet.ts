/** Tells a lab sheet from the other things that a user can drop, paste or link to, and opens it. */
import { t } from '@lingui/core/macro';
import { MAX_LESSON } from '../../../course/format/lesson-schema.ts';
import { isSheet } from '../../../course/sheets/is-sheet.ts';
import { decodeTextOrNull } from '../../../lib/decode-text.ts';
import { activityReady } from '../../state/activity/activity.ts';
import { newSheet } from './saved-sheet.ts';
import { openSheet, reportSheetFailure } from './sheet-activity.ts';

/** Rejects with a message for the user. */
export async function textOf(file: Blob): Promise<string> {
  const megabytes = MAX_LESSON / 1e6;
  if (file.size > MAX_LESSON) throw new Error(t`This file is larger than ${megabytes} MB, which is the limit.`);
  const text = decodeTextOrNull(new Uint8Array(await file.arrayBuffer()));
  if (text === null || text.includes('\0'))
    throw new Error(t`This file is not UTF-8 text. Save it as Markdown with the encoding UTF-8.`);
  return text;
}

/** Returns false if the text is in one of our own formats. */
export function openIfSheet(text: string, address = '', name = address): boolean {
  if (!isSheet(text, name)) return false;
  // The cluster to return to may still be opening.
  void activityReady()
    .then(() => openSheet(newSheet(text, address)))
    .catch(reportSheetFailure);
  return true;
}
