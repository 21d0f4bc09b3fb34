/** Finds a file that a lab sheet's command needs: in the sheet's folder, its code blocks, or a bundled project. */
import { knownProjectIn } from '../../../content/examples/known-projects.ts';
import { REPOSITORIES, readClone } from '../../../protocol/repositories.ts';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import { COMPOSE_NAMES, fileTypeOf } from '../file-shapes.ts';
import { pathOf } from '../pages.ts';
import type { Sheet, SheetDocument, SheetPart } from '../sheet.ts';
import { isFolderNamed } from '../sheet-scenario.ts';

/** Texts by their paths, which are relative to the terminal's directory or to `~`. */
export type Files = Readonly<Record<string, string>>;

export interface FileOffer {
  source: 'folder' | 'listing' | 'ours';
  /** The path within the folder, the listing's beginning, or our project's name. */
  name: string;
  files: Files;
}

const MAX_OFFERS = 3;

/** Moves the files below `prefix` to `target`, and drops the others. */
const rebase = (files: Files, prefix: string, target: string): Files =>
  Object.fromEntries(
    Object.entries(files).flatMap(([path, text]) =>
      path.startsWith(prefix) ? [[target + path.slice(prefix.length), text]] : [],
    ),
  );

export const asRepository = (url: string, files: Files): Files =>
  rebase(files, '', `~/${REPOSITORIES}/${readClone(['clone', url])?.name}/`);

/** Returns the folder's files if they are certainly the missing ones, so that they are supplied without asking. */
export function unambiguousFiles(
  lack: Lack,
  document: SheetDocument,
  part: SheetPart,
  directory: string,
): Files | undefined {
  const { folder } = document;
  if (!folder) return undefined;
  if (lack.kind === 'repository')
    return isFolderNamed(folder.name, readClone(['clone', lack.name])?.name ?? '')
      ? asRepository(lack.name, folder.files)
      : undefined;
  if (lack.kind !== 'file') return undefined;
  const { location } = part.page === 0 ? document : (document.pages?.[part.page - 1] ?? {});
  const pageDirectory = location?.startsWith('file:') ? pathOf(location).replace(/[^/]*$/, '') : '';
  const candidates = inFolder(lack.name, folder);
  const isEntered = (prefix: string): boolean => prefix !== '' && `${directory}/`.endsWith(`/${prefix}`);
  // Killercoda keeps a scenario's files beside its index.
  const scenarioDirectory = (prefix: string): string => prefix.replace(/assets\/$/, '');
  const isAssets = (prefix: string): boolean =>
    pageDirectory.startsWith(scenarioDirectory(prefix)) &&
    Object.hasOwn(folder.files, `${scenarioDirectory(prefix)}index.json`) &&
    prefix !== scenarioDirectory(prefix);
  // Of several matches, the one in the terminal's directory wins, then the assets, the page's directory and the root.
  return [isEntered, isAssets, (prefix: string) => prefix === pageDirectory, (prefix: string) => prefix === '']
    .map((isMeant) => candidates.find(({ prefix }) => isMeant(prefix)))
    .find(Boolean)?.files;
}

/** Finds `app/db.env`, or else `db.env`, in any directory (`prefix`) of the folder, with the files beside it. */
function inFolder(
  missing: string,
  { name: folderName, files }: NonNullable<SheetDocument['folder']>,
): (FileOffer & { prefix: string })[] {
  const segments = missing.split('/');
  // Drops leading directories from the missing path until its `tail` is found.
  for (const cut of segments.keys()) {
    const tail = segments.slice(cut).join('/');
    const head = missing.slice(0, missing.length - tail.length);
    const nameByPrefix = new Map<string, string>();
    for (const path of Object.keys(files))
      for (const name of tail === COMPOSE_NAMES[0] ? COMPOSE_NAMES : [tail]) {
        const at = `/${path}/`.indexOf(`/${name}/`);
        if (at >= 0 && !nameByPrefix.has(path.slice(0, at))) nameByPrefix.set(path.slice(0, at), name);
      }
    if (nameByPrefix.size > 0)
      return [...nameByPrefix].map(([prefix, name]) => {
        // `compose.yaml` also stands for the other names that Compose looks for.
        const renamed = name === tail ? {} : { [missing]: files[prefix + name] ?? '' };
        return { source: 'folder', name: prefix + name, prefix, files: { ...rebase(files, prefix, head), ...renamed } };
      });
  }
  if (!isFolderNamed(folderName, segments.at(-1)!)) return [];
  return [{ source: 'folder', name: folderName, prefix: '', files: rebase(files, '', `${missing}/`) }];
}

/** Returns what the user can choose to supply as the file `missing`. */
export function fileOffers(missing: string, sheet: Sheet, document: SheetDocument, part: SheetPart): FileOffer[] {
  const at = sheet.parts.findIndex(({ id }) => id === part.id);
  const nearestFirst = [...sheet.parts.slice(0, Math.max(0, at)).toReversed(), ...sheet.parts.slice(at + 1, at + 3)];
  const listing = nearestFirst.find(({ kind, text }) => {
    const type = kind === 'command' ? null : fileTypeOf(text, '');
    return type?.names.test(missing) && !type.isExcerpt && !type.mayBeOutput;
  });
  const text = [document, ...(document.pages ?? [])].map(({ source }) => source).join('\n');
  const project = knownProjectIn(text);
  const bundledFiles = project?.filesFor(missing, registryUserIn(text, project.image, document.values));
  const beginning = listing?.text.trim().replace(/\s+/g, ' ').slice(0, 40);
  return [
    ...(document.folder ? inFolder(missing, document.folder).slice(0, MAX_OFFERS) : []),
    ...(listing ? [{ source: 'listing', name: beginning!, files: { [missing]: `${listing.text}\n` } } as const] : []),
    ...(project && bundledFiles ? [{ source: 'ours', name: project.name, files: bundledFiles } as const] : []),
  ];
}

/** The account under which the sheet pushes an image, if it is a placeholder that the user has filled in. */
function registryUserIn(text: string, image: string, values: SheetDocument['values']): string | undefined {
  return Object.entries(values).find(([written]) => text.includes(`${written}/${image}`))?.[1];
}
