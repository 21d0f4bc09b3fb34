/**
 * Simplified: any user may write anywhere in a container. To make up for that, a shell logs one warning when a user
 * other than root changes a path that only root could usually change, such as a file in `/etc`.
 */

import { type ContainerFiles, parentOf } from '../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { identityOf } from '../../lib/accounts.ts';

/** The root directory's own entries, and the system's directories. Applications often own a part of `/usr/src`. */
const ROOT_OWNED = /^\/(?:(?!tmp$)[^/]+$|(?:etc|s?bin|lib|root|usr(?!\/src\/)|var\/log)\/)/;

/** Returns the container's files, wrapped to log the warning. `shell` records that it was logged. */
export function notingPermissions(context: ProgramContext, shell: { hasNotedPermissions?: true }): ContainerFiles {
  const { files, config } = context;
  if (!config.user || identityOf(config.user).user.number === '0') return files;
  return files.onAccess((path, isChange) => {
    if (!isChange) return;
    const hasOtherOwner = [path, parentOf(path)].some((one) => (files.stat(one)?.uid ?? '0') !== '0');
    if (shell.hasNotedPermissions || !ROOT_OWNED.test(path) || hasOtherOwner) return;
    shell.hasNotedPermissions = true;
    context.log(
      'stderr',
      `swarmscope: file permissions are not simulated. Usually only root may change ${path}, and the user ${config.user} gets "Permission denied".`,
    );
  });
}
