/** Simplified: of all the files that only root may change, Node.js and npm are denied just those in the image's `WORKDIR`. */
import { parentOf } from '../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { identityOf } from '../../lib/accounts.ts';
import { originOf } from '../catalogue/metadata.ts';

const OPEN_FOLDER = /^\/(|tmp|var\/tmp|home\/[^/]+)$/;
export const GRANTS_ACCESS =
  /(?<!--)\b(chown|chgrp|chmod(?! +[ugoa]*\+x)|setfacl|adduser .*-h|useradd .*-d|usermod)\b|--chmod/;

/** Returns true if the process's user certainly may not create, change or remove this path. */
export function isRootOnly(
  { image, config, files }: Pick<ProgramContext, 'image' | 'config' | 'files'>,
  path: string,
): boolean {
  if (!config.user || identityOf(config.user).user.number === '0') return false;
  if (!image?.history || !image.workingDir || originOf(image).repository !== 'node') return false;
  const folder = files.resolve(image.workingDir);
  const full = files.realPath(path);
  if (OPEN_FOLDER.test(folder) || !full.startsWith(`${folder}/`)) return false;
  if (config.mounts.some(({ target }) => `${full}/`.startsWith(`${target}/`))) return false;
  const steps = image.history.map(({ createdBy }) => createdBy).reverse();
  const made = steps.findLastIndex((step) => /#\(nop\) +WORKDIR /.test(step));
  // BuildKit gives the folder to the current user, and so may an earlier copy.
  if (steps.slice(0, made).some((step) => /#\(nop\) +USER |--chown/.test(step))) return false;
  if (steps.some((step) => GRANTS_ACCESS.test(step))) return false;
  return !steps.some((step) => step.includes('--chown')) || (parentOf(full) === folder && !files.stat(full));
}
