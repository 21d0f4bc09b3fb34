/** Packs a project as a ZIP file with one folder. */
import { strToU8, type Zippable, zipSync } from 'fflate';
import { holdsCredential } from '../../lib/credential-names.ts';
import type { ProjectExport } from '../../protocol/project-plan.ts';

/** The system whose file modes an entry has. */
const UNIX = 3;

/** A script stays executable, because an image may start it. */
export function zipProject({ name, files }: ProjectExport): Uint8Array<ArrayBuffer> {
  const entries: Zippable = {};
  for (const [path, text] of Object.entries(files)) {
    const mode = text.startsWith('#!') ? 0o100755 : 0o100644;
    entries[`${name}/${path}`] = [strToU8(text), { os: UNIX, attrs: mode * 2 ** 16 }];
  }
  return zipSync(entries) as Uint8Array<ArrayBuffer>;
}

/** The file is the user's own copy, so it holds everything, and they are told what to keep out of a repository. */
export const credentialFilesIn = ({ files }: ProjectExport): string[] =>
  Object.keys(files).filter((path) => holdsCredential(path, files[path]!));
