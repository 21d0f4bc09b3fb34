/** The commands of npm that certainly fail in a build, for want of a lock file or a script. */
import type { ContainerFiles } from '../../engine/runtime/container-files.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { manifestIn, textsOf } from './packages.ts';

const LOCK_FILES = ['package-lock.json', 'npm-shrinkwrap.json'];
/** npm has a default for these. */
const IMPLIED_SCRIPT = /^(env|start|restart)$/;
const EDITS_MANIFEST = /package\.json|\bnpm (pkg|set-script|init)\b|\bnpx\b/;
const NO_LOCK_FILE = `npm error code EUSAGE
npm error The \`npm ci\` command can only install with an existing package-lock.json or npm-shrinkwrap.json.
swarmscope: copy your lock file into the image before this step, or use \`npm install\`, which needs none.
`;

/** Returns npm's error, or null. `knows` says whether the build is certain of a path. `commands` are those of its steps. */
export function npmFailure(
  files: ContainerFiles,
  [tool = '', verb, ...args]: readonly string[],
  knows: (path: string) => boolean,
  commands: readonly string[],
): string | null {
  const manifest = baseName(tool) === 'npm' && manifestIn(files, files.resolve('.'));
  if (!manifest) return null;
  if (verb === 'ci' || verb === 'clean-install') {
    const isElsewhere = args.some((word) => /^(--prefix|--workspace|-w)/.test(word));
    return !isElsewhere && LOCK_FILES.every((name) => knows(name) && !files.stat(name)) ? NO_LOCK_FILE : null;
  }
  const [name = ''] = args;
  if ((verb !== 'run' && verb !== 'run-script') || args.length !== 1 || name.startsWith('-')) return null;
  const mayExist = IMPLIED_SCRIPT.test(name) || commands.some((command) => EDITS_MANIFEST.test(command));
  return mayExist || Object.hasOwn(textsOf(manifest.scripts), name) ? null : `npm error Missing script: "${name}"\n`;
}
