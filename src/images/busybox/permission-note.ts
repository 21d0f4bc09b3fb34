/** Simplified: any user may write anywhere. A shell says so once, when an ordinary user changes what belongs to root. */

import { type ContainerFiles, parentOf } from '../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { identityOf } from '../../lib/accounts.ts';

/** The root directory's own entries, and the system's directories. Applications often own a part of `/usr/src`. */
const ROOTS_OWN = /^\/(?:(?!tmp$)[^/]+$|(?:etc|s?bin|lib|root|usr(?!\/src\/)|var\/log)\/)/;

/** Returns the process's files. `shell` remembers the note. */
export function notingPermissions(context: ProgramContext, shell: { hasNotedPermissions?: true }): ContainerFiles {
  const { files, config } = context;
  if (!config.user || identityOf(config.user).user.number === '0') return files;
  return files.onChange((path) => {
    const isGivenAway = [path, parentOf(path)].some((one) => (files.stat(one)?.uid ?? '0') !== '0');
    if (shell.hasNotedPermissions || !ROOTS_OWN.test(path) || isGivenAway) return;
    shell.hasNotedPermissions = true;
    context.log(
      'stderr',
      `swarmscope: file permissions are not simulated. Usually only root may change ${path}, and the user ${config.user} gets "Permission denied".`,
    );
  });
}
