/**
 * A container's view of the file system: its writable layer, mounted volumes and host directories, and its task's
 * secrets and configs. Sources: `moby: daemon/volumes_unix.go`, `daemon/container_operations_unix.go setupSecretFiles`;
 * error messages are busybox's.
 *
 * Simplified: a file is a string with an owner and a mode, and only secrets and configs enforce those. Images contain
 * little more than their directories.
 */
import { accountOf, identityOf } from '../../lib/accounts.ts';
import { memoized } from '../../lib/memoized.ts';
import type { Micros } from '../../protocol/events.ts';
import { type Container, type ContainerConfig, type ContainerMount, carriedList, type Volume } from './container.ts';

/** A file, or an explicitly created directory (`text` is null). */
export interface FileNode {
  text: string | null;
  mode: number;
  uid: string;
  gid: string;
  writtenAt: Micros;
  /** A file of the image that has been removed here (a whiteout of overlayfs). */
  gone?: true;
  /** The target of a symbolic link. */
  link?: string;
  /** An exec or `docker cp` has written it. */
  byUser?: true;
}

/** Files by path, relative to the tree's own root `/`. Parent directories need no node. */
export type FileTree = Record<string, FileNode>;

/** A read-only file that the daemon mounts into a container. */
export interface MountedFile {
  readonly path: string;
  readonly text: string;
  readonly mode: number;
  readonly uid: string;
  readonly gid: string;
}

/** The top-level directories of every image. */
const ROOT_FOLDERS: readonly string[] = [
  'bin',
  'dev',
  'etc',
  'home',
  'lib',
  'media',
  'mnt',
  'opt',
  'proc',
  'root',
  'run',
  'sbin',
  'srv',
  'sys',
  'tmp',
  'usr',
  'var',
];

const FOLDER_MODE = 0o755;
const FILE_MODE = 0o644;
/** Linux's limit on the symbolic links in one path. */
const MAX_LINKS = 40;

/** The container fields that file access needs. */
interface FileOwner extends Pick<Container, 'files' | 'createdAt'> {
  config: Pick<ContainerConfig, 'mounts' | 'workingDir' | 'files' | 'carried'> & { user?: string };
}

/** A path resolved to the tree that holds it. */
export interface TreePath {
  readonly tree: FileTree;
  readonly path: string;
  readonly readOnly: boolean;
}

/** Returns the root of a volume or a bind mount. Its path is empty or starts with a slash. `opens`: its files are needed. */
export type MountedTrees = (mount: ContainerMount, opens: boolean) => TreePath & { options?: Volume['options'] };

/** For the files of an image, which has no mounts. */
export const NO_MOUNTS: MountedTrees = () => ({ tree: {}, path: '', readOnly: false });

/** Returns the image's file contents by path. */
export type ImageFiles = () => Readonly<Record<string, string>>;

export type WriteResult = { readonly ok: true } | { readonly ok: false; readonly message: string };

const READ_ONLY = 'Read-only file system';
const WRITTEN: WriteResult = { ok: true };

export class ContainerFiles {
  private readonly container: FileOwner;
  private readonly mounted: MountedTrees;
  private readonly now: Micros;
  private readonly imageFiles: ImageFiles;
  private isUsers = false;
  private observer: ((path: string, isChange: boolean) => void) | null = null;

  constructor(container: FileOwner, mounted: MountedTrees, now: Micros, imageFiles: ImageFiles) {
    this.container = container;
    this.mounted = mounted;
    this.now = now;
    let texts: ReturnType<ImageFiles> | null = null;
    this.imageFiles = () => {
      texts ??= imageFiles();
      return texts;
    };
  }

  /** Marks the files that are written through this view from now on as the user's. */
  asUser(): this {
    this.isUsers = true;
    return this;
  }

  /**
   * From now on, reports each real path that this view looks up. With `isChange`, it is a path of the container's own
   * layer that this view is about to change, or tests for that.
   */
  onAccess(observer: (path: string, isChange: boolean) => void): this {
    const before = this.observer;
    this.observer = (path, isChange) => {
      before?.(path, isChange);
      observer(path, isChange);
    };
    return this;
  }

  /** Normalizes a path: absolute, without `.`, `..` or double slashes. */
  resolve(path: string): string {
    return normalized(path.startsWith('/') ? path : `${this.container.config.workingDir || ''}/${path}`);
  }

  /** Normalizes a path and follows its symbolic links. */
  realPath(path: string): string {
    const full = this.resolve(path);
    if (this.isAllFromImage()) return full;
    const unresolved = full.split('/').slice(1);
    // `real` is the part resolved so far. At a link, the walk starts again from the root with the link's target.
    let real = '';
    for (let links = 0; unresolved.length > 0;) {
      const next = `${real}/${unresolved.shift()}`;
      const link = this.nodeAt(next)?.link;
      if (link === undefined || ++links > MAX_LINKS) real = next;
      else {
        unresolved.unshift(
          ...this.resolve(link.startsWith('/') ? link : `${real}/${link}`)
            .split('/')
            .slice(1),
        );
        real = '';
      }
    }
    return real.replace(/^\/\//, '/');
  }

  /** Returns the symbolic link at this path without following it, or null if there is none. */
  linkAt(path: string): FileNode | null {
    const node = this.nodeAt(this.entryPath(path));
    return node?.link === undefined ? null : node;
  }

  makeLink(path: string, target: string): WriteResult {
    const full = this.entryPath(path);
    if (this.linkAt(full) || !this.isFree(full)) return refused('File exists');
    if (!this.isFolder(parentOf(full))) return refused('No such file or directory');
    const location = this.writable(full);
    if (!location) return refused(READ_ONLY);
    location.tree[location.path] = { ...fileNode(null, this.now), text: target, mode: 0o777, link: target };
    return WRITTEN;
  }

  /** Returns a file's text, or null if it is missing or access is denied. */
  read(path: string): string | null {
    return this.isDenied(path) ? null : (this.stat(path)?.text ?? null);
  }

  /** Returns true for a secret or config whose owner and mode deny the user access. */
  isDenied(path: string): boolean {
    const file = this.givenFile(this.realPath(path));
    if (!file) return false;
    const { config } = this.container;
    const { user, group } = identityOf(config.user ?? '');
    const groups = [group, ...carriedList(config, 'GroupAdd').map(accountOf)];
    // The read bit of the owner, the group or the others applies. Root may read everything.
    const bit = file.uid === user.number ? 0o400 : groups.some(({ number }) => number === file.gid) ? 0o040 : 0o004;
    return user.number !== '0' && (file.mode & bit) === 0;
  }

  /** Returns the file or directory, or null if the path does not exist. */
  stat(path: string): FileNode | null {
    const full = this.realPath(path);
    this.observer?.(full, false);
    return this.statReal(full);
  }

  private statReal(full: string): FileNode | null {
    const given = this.givenFile(full);
    if (given) return { ...given, writtenAt: this.container.createdAt };
    const { tree, path: inside } = this.locate(full);
    const node = Object.hasOwn(tree, inside) ? tree[inside]! : null;
    if (node) return node.gone || node.link !== undefined ? null : node;
    const text = tree === this.container.files ? this.imageText(full) : null;
    if (text !== null) return fileNode(text, this.container.createdAt);
    return this.hasFolder(full) ? fileNode(null, this.container.createdAt) : null;
  }

  /** Returns true if the image contains this file. */
  imageHas(path: string): boolean {
    return this.imageText(this.resolve(path)) !== null;
  }

  private imageText(full: string): string | null {
    const imageFiles = this.imageFiles();
    return Object.hasOwn(imageFiles, full) ? imageFiles[full]! : null;
  }

  isFolder(path: string): boolean {
    const node = this.stat(path);
    return node !== null && node.text === null;
  }

  /** Returns false for a directory that the image is only assumed to have, since the name may mean a file. */
  isKnownFolder(path: string): boolean {
    return this.isFolder(path) && !this.isFree(path);
  }

  /** Returns true if a file can be created here: nothing exists, or only a directory that the image is assumed to have. */
  isFree(path: string): boolean {
    const full = this.realPath(path);
    const node = this.stat(full);
    if (!node || node.text !== null) return node === null;
    const isMounted = this.container.config.mounts.some(({ target }) => target === full);
    return !isMounted && !this.nodeAt(full) && !CERTAIN_FOLDERS.test(full) && this.list(full)?.length === 0;
  }

  /** Returns the sorted names in a directory, or null if it does not exist. */
  list(path: string): string[] | null {
    if (!this.isFolder(path)) return null;
    const full = this.realPath(path);
    const names = new Set<string>();
    const take = (candidate: string): void => {
      const rest = below(full, candidate);
      if (rest) names.add(rest.split('/')[0]!);
    };
    if (full === '/') for (const name of ROOT_FOLDERS) names.add(name);
    for (const mount of this.container.config.mounts) take(mount.target);
    for (const { path: given } of this.given()) take(given);
    const { tree, path: inside } = this.locate(full);
    if (tree === this.container.files) for (const name in this.imageFiles()) if (!tree[name]) take(name);
    for (const name in tree) {
      const rest = below(inside, name);
      if (rest && !tree[name]!.gone) names.add(rest.split('/')[0]!);
    }
    return [...names].sort();
  }

  /** Writes or appends to a file. */
  write(path: string, text: string, append = false): WriteResult {
    const full = this.realPath(path);
    const existing = this.statReal(full);
    const file = existing?.text === null ? null : existing;
    if (!file && this.isKnownFolder(full)) return refused('Is a directory');
    if (!file && !this.isFolder(parentOf(full))) return refused('nonexistent directory');
    const location = this.writable(full);
    if (!location) return refused(READ_ONLY);
    const { gone: _, ...node } = file ?? { mode: FILE_MODE, uid: '0', gid: '0', text: '' };
    const before = append ? (node.text ?? '') : '';
    location.tree[location.path] = {
      ...node,
      text: before + text,
      writtenAt: this.now,
      ...(this.isUsers && { byUser: true }),
    };
    return WRITTEN;
  }

  /** Creates a directory. With `parents`, it behaves like `mkdir -p`. */
  makeFolder(path: string, parents: boolean): WriteResult {
    const full = this.realPath(path);
    if (this.stat(full)) return parents && this.isFolder(full) ? WRITTEN : refused('File exists');
    if (!this.isFolder(parentOf(full))) {
      if (!parents) return refused('No such file or directory');
      const above = this.makeFolder(parentOf(full), true);
      if (!above.ok) return above;
    }
    const location = this.writable(full);
    if (!location) return refused(READ_ONLY);
    location.tree[location.path] = fileNode(null, this.now);
    return WRITTEN;
  }

  isWritable(path: string): boolean {
    return this.writable(this.realPath(path)) !== null;
  }

  /** Changes the mode or the owner. */
  change(path: string, attributes: Partial<Pick<FileNode, 'mode' | 'uid' | 'gid'>>): WriteResult {
    const node = this.stat(path);
    const location = this.writable(this.realPath(path));
    if (!node || !location) return refused(node ? READ_ONLY : 'No such file or directory');
    location.tree[location.path] = { ...node, ...attributes };
    return WRITTEN;
  }

  /** Removes a file, or a directory and its contents. */
  remove(path: string, recursive: boolean): WriteResult {
    const full = this.entryPath(path);
    const node = this.linkAt(full) ?? this.stat(full);
    if (!node) return refused('No such file or directory');
    if (node.text === null && !recursive) return refused('is a directory');
    const location = this.writable(full);
    if (!location) return refused(READ_ONLY);
    if (this.container.config.mounts.some(({ target }) => target === full)) return refused('Resource busy');
    for (const name of Object.keys(location.tree))
      if (name === location.path || below(location.path, name)) delete location.tree[name];
    if (location.tree !== this.container.files) return WRITTEN;
    for (const name in this.imageFiles())
      if (name === full || below(full, name)) location.tree[name] = { ...fileNode(null, this.now), gone: true };
    return WRITTEN;
  }

  /** Returns the driver options of a mount's volume. */
  optionsOf(mount: ContainerMount): Volume['options'] {
    return this.mounted(mount, false).options ?? {};
  }

  // ---- path resolution

  /** Follows the symbolic links in all but the last component. */
  private entryPath(path: string): string {
    const full = this.resolve(path);
    return this.resolve(this.realPath(parentOf(full)) + full.slice(full.lastIndexOf('/')));
  }

  /** Returns true if nothing has been mounted, written or built in. The catalogue's images have no symbolic links. */
  private isAllFromImage(): boolean {
    const { config, files } = this.container;
    for (const _name in files) return false;
    return config.mounts.length === 0;
  }

  private nodeAt(full: string): FileNode | undefined {
    const { tree, path } = this.locate(full);
    return tree[path];
  }

  /** Returns the task's secrets and configs. */
  private given(): readonly MountedFile[] {
    return this.container.config.files ?? [];
  }

  private givenFile(full: string): MountedFile | undefined {
    // `/var/run` is a link to `/run`.
    const linked = full.startsWith('/var/run/') ? full.slice('/var'.length) : full;
    return this.given().find(({ path }) => path === full || path === linked);
  }

  /** Resolves a path to the mount with the longest matching prefix, or else to the container's layer. */
  private locate(full: string): TreePath {
    let inner: ContainerMount | undefined;
    for (const mount of this.container.config.mounts) {
      const isAbove = full === mount.target || below(mount.target, full) !== null;
      if (isAbove && (!inner || mount.target.length > inner.target.length)) inner = mount;
    }
    const { files } = this.container;
    const isReadOnly = !inner && this.container.config.carried?.ReadonlyRootfs === true;
    if (!inner || inner.type === 'tmpfs') return { tree: files, path: full, readOnly: isReadOnly };
    const root = this.mounted(inner, true);
    const parts = [root.path.slice(1), inner.subpath, below(inner.target, full)];
    return { tree: root.tree, path: `/${parts.filter(Boolean).join('/')}`, readOnly: inner.readOnly || root.readOnly };
  }

  /** Returns where a write to this path goes, or null if it is read-only. */
  private writable(full: string): TreePath | null {
    const location = this.locate(full);
    const isGivenFolder = full === '/run/secrets' && this.given().length > 0;
    if (this.givenFile(full) || isGivenFolder || location.readOnly) return null;
    if (location.tree === this.container.files) this.observer?.(full, true);
    return location;
  }

  /** Returns true for the image's directories, mount points and the parents of files. */
  private hasFolder(full: string): boolean {
    if (full === '/') return true;
    const { mounts } = this.container.config;
    const isAbove = (path: string): boolean => path === full || below(full, path) !== null;
    if (mounts.some(({ target }) => isAbove(target)) || this.given().some(({ path }) => isAbove(path))) return true;
    const { tree, path } = this.locate(full);
    if (path === '/' || Object.keys(tree).some((name) => below(path, name) !== null)) return true;
    if (tree !== this.container.files) return false;
    const imageFiles = Object.keys(this.imageFiles());
    if (imageFiles.some((name) => below(full, name) !== null)) return true;
    const [first = ''] = full.slice(1).split('/');
    // The image's deeper directories are assumed to exist, except where some of its files are modelled.
    const isKnown = parentOf(full) !== '/etc' && imageFiles.some((name) => parentOf(name) === parentOf(full));
    return !isKnown && ROOT_FOLDERS.includes(first) && IMAGE_FOLDERS.test(full);
  }
}

/** Folders that images are likely to have, such as `/etc/nginx`. A name like `a.conf`, or one in `bin`, is a file. */
const IMAGE_FOLDERS =
  /^\/(?:bin|dev|etc|home|lib|media|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var|etc\/[a-z-]+(?:\.d)?|usr\/s?bin|usr\/(?:lib|local|share)(?:\/(?!s?bin\/)[a-z-]+(?:\.d)?)*|var\/(?:cache|lib|log|run|tmp|www)(?:\/[a-z-]+)?)$/;

/** Those of them that cannot be meant as the name of a new file. */
const CERTAIN_FOLDERS =
  /^\/(?:[a-z]*|(?:usr|var)\/[a-z]+|usr\/local\/(?:bin|etc|lib|sbin|share)|var\/www\/html|.*\.d)$/;

/** Returns the path relative to a directory, or null if it is outside it. */
function below(folderPath: string, path: string): string | null {
  const slash = folderPath === '/' ? 0 : folderPath.length;
  return path.length > slash + 1 && path[slash] === '/' && path.startsWith(folderPath) ? path.slice(slash + 1) : null;
}

const normalized = memoized((path) => {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
});

/** Returns true if a tree has a file or directory at this path. */
export function holds(tree: FileTree, path: string): boolean {
  return Object.keys(tree).some((name) => name === path || below(path, name) !== null);
}

export function fileNode(text: string | null, writtenAt: Micros): FileNode {
  return { text, mode: text === null ? FOLDER_MODE : FILE_MODE, uid: '0', gid: '0', writtenAt };
}

export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}

function refused(message: string): WriteResult {
  return { ok: false, message };
}
