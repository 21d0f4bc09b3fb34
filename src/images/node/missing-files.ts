/** Whether a file that the simulated container lacks may be in a real one. */
import { skippedBuildOf } from '../../engine/runtime/skipped-build.ts';
import type { StandInReason } from '../../protocol/stand-in-reason.ts';
import { mayLackFiles } from '../catalogue/assumed-steps.ts';
import { bindMountOver, type Place } from './packages.ts';

const INSTALL_SCRIPT = /"(preinstall|install|postinstall|prepare)"\s*:\s*"(?!husky)/;

/** An imported stack seldom brings along the code that its host paths hold. */
export function mayExist({ image, config, files }: Place, path: string): boolean {
  const isInBareMount = config.mounts.some(
    ({ target }) =>
      `${path}/`.startsWith(`${target}/`) &&
      files.list(target)?.every((name) => !/\.[cm]?js$|^package\.json$/.test(name)),
  );
  if (!image?.history) return isInBareMount;
  const skipsScripts = files.stat('node_modules') !== null && INSTALL_SCRIPT.test(files.read('package.json') ?? '');
  return mayLackFiles(image) || skipsScripts;
}

/** Names the likely cause. A mount comes first, because it would hide the output of a build. */
export function missingFile(place: Place, file: string): StandInReason {
  const mount = bindMountOver(place, file);
  const skippedBuild = skippedBuildOf(place.image);
  return { is: 'missing-file', file, ...(mount ? { mount } : skippedBuild && { skippedBuild }) };
}
