/**
 * Writes `imsmanifest.xml`, which tells a learning platform what a SCORM package holds. There is one SCO (a launchable
 * unit), the page. Source: SCORM 1.2 Content Aggregation Model, 2.3.
 */
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { escapeHtml } from '../../../../lib/escape-html.ts';
import { sha256 } from '../../../../lib/sha256.ts';

export const LAUNCH_FILE = 'index.html';
const MAX_TITLE = 200;

/** Leaves out the characters that XML 1.0 cannot hold. */
function titleText(title: string): string {
  const allowed = title.replace(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ');
  return escapeHtml([...allowed].slice(0, MAX_TITLE).join(''));
}

/**
 * The identifiers depend on the assignment's id alone, so that a platform can match a replaced package to its records.
 * `masteryScore` is a percentage.
 */
export function writeManifest(assignment: Assignment, files: readonly string[], masteryScore: number | null): string {
  const id = `swarmscope-${sha256(assignment.id).slice(0, 16)}`;
  const title = `<title>${titleText(assignment.title)}</title>`;
  const mastery = masteryScore === null ? '' : `\n        <adlcp:masteryscore>${masteryScore}</adlcp:masteryscore>`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="${id}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="${id}-organization">
    <organization identifier="${id}-organization">
      ${title}
      <item identifier="${id}-item" identifierref="${id}-page" isvisible="true">
        ${title}${mastery}
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="${id}-page" type="webcontent" adlcp:scormtype="sco" href="${LAUNCH_FILE}">
${files.map((file) => `      <file href="${escapeHtml(encodeURI(file))}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}
