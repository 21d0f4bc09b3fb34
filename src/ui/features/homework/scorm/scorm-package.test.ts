// @module-tag slow
import { strFromU8, strToU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { readAssignment } from '../../../../course/grading/assignment-file.ts';
import { buildPackage } from './scorm-package.ts';

const source = '---\ntitle: Of the course\n---\n\n## One\n\nText.\n';
const assignment = { id: '1-week', title: 'Tom & <Jerry>\u0007', items: [{ id: 'course' }, { id: 'incident-7' }] };
const page = {
  'index.html': strToU8('<link rel="manifest" href="./manifest.webmanifest" />\n<script>theme()</script>'),
  'manifest.webmanifest': strToU8('{}'),
  'assets/page.js': strToU8('run()'),
};

function built(masteryScore: number | null): Record<string, string> {
  const zip = buildPackage(assignment, (id) => (id === 'course' ? source : undefined), page, masteryScore);
  return Object.fromEntries(Object.entries(unzipSync(zip)).map(([name, file]) => [name, strFromU8(file)]));
}

describe('a package', () => {
  it('lists exactly its files in the manifest', () => {
    const { 'imsmanifest.xml': manifest, ...files } = built(null);
    const listed = [...manifest!.matchAll(/<file href="(.*)"/g)].map((match) => match[1]);
    expect(listed).toEqual(['assets/page.js', 'assignment.txt', 'index.html', 'private-storage.js']);
    expect(Object.keys(files).sort()).toEqual(listed);
    expect(manifest).toContain('<title>Tom &amp; &lt;Jerry&gt; </title>');
  });

  it('has a mastery score only if one was given', () => {
    expect(built(null)['imsmanifest.xml']).not.toContain('masteryscore');
    expect(built(75)['imsmanifest.xml']).toContain('<adlcp:masteryscore>75</adlcp:masteryscore>');
    expect(built(null)['index.html']).not.toContain('pass-mark');
    expect(built(75)['index.html']).toContain('<meta name="swarmscope-pass-mark" content="75" />');
  });

  it("holds the sources of the course's lessons", () => {
    const { items } = readAssignment(built(null)['assignment.txt']!, () => undefined);
    expect(items).toEqual([{ id: 'course', source }, { id: 'incident-7' }]);
  });

  it('replaces the storage before any other script runs', () => {
    expect(built(null)['index.html']).toMatch(
      /^<meta name="swarmscope-package".*\s*<script src=".\/private-storage.js">/,
    );
  });

  it('is not built if it could not open its assignment', () => {
    expect(() => buildPackage(assignment, () => undefined, page, null)).toThrow('no lesson “course”');
  });
});
