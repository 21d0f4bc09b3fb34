/** The words of a start command that a real image built from `node` certainly does not know. */

import { mayLackFiles, mayLackPrograms } from '../catalogue/assumed-steps.ts';
import { isFurtherProgram } from '../catalogue/base-programs.ts';
import { findProgram } from '../catalogue/find-program.ts';
import { isOneShot } from '../catalogue/image-tools.ts';
import { originOf } from '../catalogue/metadata.ts';
import { PACKAGES } from './dependencies/carried.ts';
import { installedVersion, manifestIn, type Place, textsOf, WITH_EXPRESS } from './packages.ts';

/** `npm/cli: lib/utils/cmd-list.js`, with commands of older versions. npm also takes the beginning of each. */
const NPM_COMMANDS =
  `access add-user adduser approve-scripts audit author bin bugs cache ci cit clean-install-test completion
  config create ddp dedupe deny-scripts deprecate diff dist-tags docs doctor edit exec explain explore find-dupes fund get
  help-search hlep home hook ic info init innit install-ci-test install-clean install-scripts install-test isntall-clean issues
  it la link list ll ln login logout ls ogr org outdated owner pack ping pkg prefix profile prune publish query rb rebuild
  remove repo restart rm root rum run-script sbom search set-script show shrinkwrap sit stage stars start stop team test token
  trust tst udpate undeprecate uninstall unlink unpublish unstar update upgrade urn verison version view whoami why x`.split(
    /\s+/,
  );
/** Programs of the image that the catalogue does not list, or that Corepack provides. */
const UNLISTED =
  /^(corepack|nodejs|yarnpkg|pnp[mx]|docker-entrypoint\.sh|python.*|g\+\+|cc|gpg.*|svn|hg|patch|xz|convert|identify|magick)$/;

/** Returns npm's output if it has no such command, or null. */
export function unknownNpmCommand(verb = ''): string | null {
  if (!/^[a-z][a-z:-]*$/.test(verb) || NPM_COMMANDS.some((name) => name.startsWith(verb))) return null;
  return `Unknown command: "${verb}"\n\nTo see a list of supported npm commands, run:\n  npm help\n`;
}

/** `isInScript`: npm starts it, and so also looks among the programs of the packages. */
export function lacksProgram(place: Place, word: string, isInScript: boolean): boolean {
  const { image, config, files } = place;
  if (!image?.history || originOf(image).repository !== 'node') return false;
  if (word.includes('/')) {
    const path = files.resolve(word);
    const isInProject = Boolean(image.workingDir) && path.startsWith(`${image.workingDir}/`);
    return isInProject && !path.includes('/node_modules/') && !files.stat(path) && !mayLackFiles(image);
  }
  if (mayLackPrograms(image) || UNLISTED.test(word) || isOneShot(word)) return false;
  if (isFurtherProgram(originOf(image).tag.includes('alpine') ? 'alpine' : 'debian', word)) return false;
  const findsPackages = isInScript || config.env.some((entry) => /^PATH=.*node_modules/.test(entry));
  if (findsPackages && mayHavePackagePrograms(place)) return false;
  const { history: _, ...pulled } = { ...image, entrypoint: [], command: [] };
  return findProgram({ image: pulled, config, files, earlier: [] }, word).kind === 'none';
}

/** Returns true if a package is installed that is not simulated, and so may bring any program. */
export function mayHavePackagePrograms(place: Place): boolean {
  const { config, files, image } = place;
  const listed = Object.keys(textsOf(manifestIn(files, files.resolve('.'))?.dependencies));
  const installed = Object.keys(image?.files ?? {}).flatMap(
    (path) => /\/node_modules\/(\w[^/]*|@)/.exec(path)?.[1] ?? [],
  );
  const names = [
    ...installed,
    ...(files.list('node_modules') ?? []).filter((name) => !name.startsWith('.')),
    ...listed.filter((name) => installedVersion(place, name, '.') !== null),
  ];
  return mountsProject({ config, files }) || names.some((name) => ![...PACKAGES, ...WITH_EXPRESS].includes(name));
}

/** A real host's folder may hold packages that were not brought along. */
export const mountsProject = ({ config, files }: Omit<Place, 'image'>): boolean =>
  config.mounts.some(({ target }) => `${files.resolve('node_modules')}/`.startsWith(`${target}/`));
