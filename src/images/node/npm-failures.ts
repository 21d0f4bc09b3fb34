/** The commands of npm that certainly fail in a build, for want of a lock file, a script or a permission. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { isRecord } from '../../protocol/is-record.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { jsonObject } from '../servers/http-server.ts';
import { installationOf, manifestIn, textsOf } from './packages.ts';
import { GRANTS_ACCESS, isRootOnly } from './root-folder.ts';

const LOCK_FILES = ['package-lock.json', 'npm-shrinkwrap.json'];
/** npm has a default for these. */
const IMPLIED_SCRIPT = /^(env|start|restart)$/;
const EDITS_MANIFEST = /package\.json|\bnpm (pkg|set-script|init)\b|\bnpx\b/;
const NO_LOCK_FILE = `npm error code EUSAGE
npm error The \`npm ci\` command can only install with an existing package-lock.json or npm-shrinkwrap.json.
swarmscope: copy your lock file into the image before this step, or use \`npm install\`, which needs none.
`;

const RENEWS_LOCK_FILE = /\bnpm (i|install|add|update)\b(?!.* (-g|--global)\b)/;
const STALE_LOCK_FILE = `npm error code EUSAGE
npm error \`npm ci\` can only install packages when your package.json and package-lock.json are in sync. Please update your lock file with \`npm install\` before continuing.
`;

/** Simplified: only names are compared, and not versions. */
function unlockedPackages(files: ProgramContext['files'], manifest: Record<string, unknown>): string[] {
  const text = files.read('npm-shrinkwrap.json') ?? files.read('package-lock.json') ?? '';
  const { packages } = jsonObject(text.replace(/^\ufeff/, '')) ?? {};
  if (!isRecord(packages)) return [];
  const names = Object.keys({ ...textsOf(manifest.dependencies), ...textsOf(manifest.devDependencies) });
  return names.filter((name) => !Object.hasOwn(packages, `node_modules/${name}`));
}

/** npm exits with the negative number of a system error. */
export const exitCodeOf = (error: string): number => (error.startsWith('npm error code EACCES') ? 243 : 1);

/** Returns npm's error, or null. `knows` says whether the build is certain of a path. `commands` are those of its steps. */
export function npmFailure(
  context: ProgramContext,
  words: readonly string[],
  knows: (path: string) => boolean,
  commands: readonly string[],
): string | null {
  const { files } = context;
  const [tool = '', verb, ...args] = words;
  const manifest = baseName(tool) === 'npm' && manifestIn(files, files.resolve('.'));
  if (!manifest) return null;
  if (args.some((word) => /^(--prefix|--workspace|-w)/.test(word))) return null;
  if ((verb === 'ci' || verb === 'clean-install') && LOCK_FILES.every((name) => knows(name) && !files.stat(name)))
    return NO_LOCK_FILE;
  const mayBeRenewed = commands.some((command) => EDITS_MANIFEST.test(command) || RENEWS_LOCK_FILE.test(command));
  const unlocked =
    (verb === 'ci' || verb === 'clean-install') && !mayBeRenewed ? unlockedPackages(files, manifest) : [];
  if (unlocked.length > 0)
    return `${STALE_LOCK_FILE}${unlocked.map((name) => `npm error Missing: ${name} from lock file\n`).join('')}`;
  const modules = files.resolve('node_modules');
  const addsPackages =
    installationOf(words) && Object.keys(textsOf(manifest.dependencies)).length > 0 && !files.stat(modules);
  if (addsPackages && isRootOnly(context, modules) && !commands.some((command) => GRANTS_ACCESS.test(command)))
    return `npm error code EACCES\nnpm error Error: EACCES: permission denied, mkdir '${modules}'\nswarmscope: this folder belongs to root. Put USER after this step.\n`;
  const [name = ''] = args;
  if ((verb !== 'run' && verb !== 'run-script') || args.length !== 1 || name.startsWith('-')) return null;
  const mayExist = IMPLIED_SCRIPT.test(name) || commands.some((command) => EDITS_MANIFEST.test(command));
  return mayExist || Object.hasOwn(textsOf(manifest.scripts), name) ? null : `npm error Missing script: "${name}"\n`;
}
