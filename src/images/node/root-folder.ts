/** Simplified: of all the files that only root may change, Node.js and npm are denied just those in the image's `WORKDIR` and in empty volumes. */
import { holds, parentOf } from '../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { identityOf } from '../../lib/accounts.ts';
import { mayLackFiles } from '../catalogue/assumed-steps.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { originOf } from '../catalogue/metadata.ts';

const OPEN_FOLDER = /^\/(|tmp|var\/tmp|home\/[^/]+)$/;
export const GRANTS_ACCESS =
  /(?<!--)\b(chown|chgrp|chmod(?! +[ugoa]*\+x)|setfacl|adduser .*-h|useradd .*-d|usermod)\b|--chmod/;

type Process = Pick<ProgramContext, 'image' | 'config' | 'files'>;

const isRoot = ({ user }: Process['config']): boolean => !user || identityOf(user).user.number === '0';

/** Returns the target of an empty volume that holds this path, if the process's user certainly may not write to it. */
export function rootsVolumeAt({ image, config, files }: Process, path: string): string | null {
  if (isRoot(config) || !image || originOf(image).repository !== 'node') return null;
  const full = files.realPath(path);
  const mount = config.mounts
    .filter(({ target }) => full.startsWith(`${target}/`))
    .sort((a, b) => b.target.length - a.target.length)[0];
  if (mount?.type !== 'volume' || mount.readOnly || (mount.driver ?? 'local') !== 'local') return null;
  const { target } = mount;
  const { uid, gid, mode } = files.stat(target) ?? {};
  const isUntouched = uid === '0' && gid === '0' && mode === 0o755 && files.list(target)?.length === 0;
  if (!isUntouched || OPEN_FOLDER.test(target) || Object.keys(files.optionsOf(mount)).length > 0) return null;
  // The volume takes the owner of the image's directory.
  const steps = (image.history ?? []).map(({ createdBy }) => createdBy).reverse();
  const mayHaveFolder =
    mayLackFiles(image) ||
    holds(image.files ?? {}, target) ||
    steps.some(
      (step) =>
        !/\b(CMD|ENV|VOLUME)\b/.test(step) && (step.includes('$') || step.split(/[\s/"]/).includes(baseName(target))),
    );
  const switched = steps.findIndex((step) => /#\(nop\) +USER /.test(step));
  const asUser = switched < 0 ? [] : steps.slice(switched);
  const mayBeGiven =
    steps.some((step) => GRANTS_ACCESS.test(step) || /--chown|\b(install -|mkdir .*-m)/.test(step)) ||
    asUser.some((step) => !step.includes('#(nop)') || step.includes('WORKDIR'));
  return mayHaveFolder && mayBeGiven ? null : target;
}

/** Returns true if the process's user certainly may not create, change or remove this path. */
export function isRootOnly({ image, config, files }: Process, path: string): boolean {
  if (isRoot(config)) return false;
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
