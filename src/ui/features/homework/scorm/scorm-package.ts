/** Builds a SCORM 1.2 package from an assignment and the files of the page that is running. */
import { t } from '@lingui/core/macro';
import { strFromU8, strToU8, zipSync } from 'fflate';
import type { Assignment, CourseSource } from '../../../../course/grading/assignment.ts';
import { readAssignment, writeAssignment } from '../../../../course/grading/assignment-file.ts';
import { withoutEarlierVersions } from '../../../../course/grading/earlier-versions.ts';
import { PACKAGE_MARK } from '../../../state/is-scorm-package.ts';
import { LAUNCH_FILE, writeManifest } from './manifest.ts';
import { ASSIGNMENT_FILE, PASS_MARK } from './packaged-assignment.ts';
import privateStorage from './private-storage.js?raw';

/** The files of a build, by their paths. */
export type PageFiles = Readonly<Record<string, Uint8Array>>;

const STORAGE_SCRIPT = 'private-storage.js';
/** A student should not install one assignment as an app. */
const WEB_MANIFEST = 'manifest.webmanifest';

/** Returns the ZIP file. Throws `BadLesson` if the package could not open the assignment. */
export function buildPackage(
  assignment: Assignment,
  courseSource: CourseSource,
  page: PageFiles,
  masteryScore: number | null,
): Uint8Array<ArrayBuffer> {
  const items = assignment.items.map(({ id, source = courseSource(id) }) => ({ id, ...(source && { source }) }));
  const text = writeAssignment({ ...withoutEarlierVersions(assignment), items });
  // This only validates: the package must open the assignment without the lessons of the course.
  readAssignment(text, () => undefined);
  const { [WEB_MANIFEST]: _, ...appFiles } = page;
  const files = {
    ...appFiles,
    [LAUNCH_FILE]: strToU8(launchPage(strFromU8(page[LAUNCH_FILE]!), masteryScore)),
    [STORAGE_SCRIPT]: strToU8(privateStorage),
    [ASSIGNMENT_FILE]: strToU8(text),
  };
  const manifest = writeManifest(assignment, Object.keys(files).sort(), masteryScore);
  return zipSync({ 'imsmanifest.xml': strToU8(manifest), ...files });
}

function launchPage(html: string, masteryScore: number | null): string {
  if (!html.includes('<script')) throw new Error(t`The site did not send the page of Swarmscope.`);
  const passMark = masteryScore === null ? '' : `<meta name="${PASS_MARK}" content="${masteryScore}" />`;
  const headTags = `<meta name="${PACKAGE_MARK}" content="scorm-1.2" />${passMark}\n    <script src="./${STORAGE_SCRIPT}"></script>`;
  return html.replace(/ *<link rel="manifest"[^>]*>\n/, '').replace('<script', `${headTags}\n    <script`);
}
