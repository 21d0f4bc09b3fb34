/** Turns the address of a page on GitHub, Gist or GitLab into that of its raw file. */
import { t } from '@lingui/core/macro';

export const isLoopback = (hostname: string): boolean => /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

/** Returns the address to fetch for one that a user has typed or linked to. A repository's folder stands for its file `index`. */
export function fileAddress(typed: string, page: string, index?: string): URL {
  const text = typed.trim();
  const address = /^[\w-]+(\.[\w-]+)+(:\d+)?\//.test(text) ? `https://${text}` : text;
  const base = /^[./]|\.(ya?ml|md|markdown|txt|json)$/i.test(address) ? page : undefined;
  const url = URL.canParse(address, base) ? new URL(address, base) : null;
  if (!url || !/^https?:$/.test(url.protocol))
    throw new Error(t`"${text}" is not the address of a file. Give one that begins with https://.`);
  if (url.username || url.password)
    throw new Error(t`The address contains a login, and none is ever sent. Download the file and choose it here.`);
  const { host } = url;
  const raw = rawAddress(url);
  if (raw?.pathname.endsWith('/') ? !index : !raw && /^(www\.|gist\.)?github\.com$/.test(host))
    throw new Error(t`This is a page on ${host}, not a file. Open the file there and copy its address.`);
  const file = raw?.pathname.endsWith('/') ? new URL(index!, raw) : (raw ?? url);
  if (file.protocol === 'http:' && page.startsWith('https:') && !isLoopback(url.hostname))
    throw new Error(
      t`The browser does not let an https page fetch from http://${host}. Use an https address, or download the file and choose it here.`,
    );
  return file;
}

/** The address of a folder ends in a slash. Returns null unless the address is a repository's or a gist's page. */
export function rawAddress({ host, origin, pathname, hash }: URL): URL | null {
  const path = pathname.replace(/(\.git)?\/?$/, '');
  const inRepository = (root: string, view = 'tree', rest = '/HEAD'): URL =>
    new URL(root + rest + (view === 'tree' ? '/' : ''));
  if (/^(www\.)?github\.com$/.test(host)) {
    const [, repository, view, rest] = /^(\/[^/]+\/[^/]+)(?:\/(blob|raw|tree)(\/.+))?$/.exec(path) ?? [];
    return repository ? inRepository(`https://raw.githubusercontent.com${repository}`, view, rest) : null;
  }
  if (host === 'gist.github.com') {
    const [, gist, revision = '', file] = /^(\/[^/]+\/[\da-f]+)(?:\/raw)?(\/[\da-f]{40})?(\/.+)?$/.exec(path) ?? [];
    // The anchor of `lab.md` is `#file-lab-md`, or `#file-lab-md-L3` for a line. Without a name, a gist serves its first file.
    const named = /^#file-(.+?)(?:-([a-z]+))?(?:-L[\dC]+)*$/.exec(hash)?.slice(1).filter(Boolean).join('.');
    return gist
      ? new URL(`https://gist.githubusercontent.com${gist}/raw${revision}${file ?? (named ? `/${named}` : '')}`)
      : null;
  }
  // Any host can run GitLab. Its paths tell it.
  const [, project, view, rest] = /^(.+)\/-\/(blob|raw|tree)(\/.+)$/.exec(path) ?? [];
  if (project) return inRepository(`${origin}${project}/-/raw`, view, rest);
  return host === 'gitlab.com' && /^(\/[^/-][^/]*){2,}$/.test(path) ? inRepository(`${origin}${path}/-/raw`) : null;
}

/** The anchor of a gist's file has lost its capitals and underscores. Returns the addresses that its usual spellings have. */
export function gistSpellings(raw: string): string[] {
  const capitals = [/^$/, /.+/, /^./, /\b./g];
  return ['-', '_'].flatMap((joint) =>
    capitals.map((letters) =>
      raw.replace(/[^/.]+(?=(\.\w+)?$)/, (stem) =>
        stem.replace(letters, (one) => one.toUpperCase()).replaceAll('-', joint),
      ),
    ),
  );
}

/** GitLab's address does not tell where a branch with slashes ends. Returns it for a branch with up to three, which are encoded. */
export function gitlabBranchings(raw: string): string[] {
  const longer = (address: string): string => address.replace(/(\/-\/raw\/[^/]+)\/(?=[^/?]+\/)/, '$1%2F');
  return [raw, longer(raw), longer(longer(raw)), longer(longer(longer(raw)))];
}

/** Returns the top folder of the repository or gist that a raw file is in, or null. */
export function repositoryRoot(raw: string): string | null {
  const root =
    /^https:\/\/(raw\.githubusercontent\.com(\/[^/]+){2}(\/refs\/\w+)?\/[^/]+|gist\.githubusercontent\.com(\/[^/]+){2}\/raw)|^https?:.+?\/-\/raw\/[^/]+/;
  return root.exec(raw)?.[0].concat('/') ?? null;
}

/** GitLab allows cross-origin requests for its API, but not for raw files. */
export function gitlabApiAddress({ origin, pathname }: URL): URL | null {
  const [, project, ref, path] = /^\/(.+?)\/-\/raw\/([^/]+)\/(.+)$/.exec(pathname) ?? [];
  const encoded = (text = ''): string => text.replaceAll('/', '%2F');
  return project
    ? new URL(`${origin}/api/v4/projects/${encoded(project)}/repository/files/${encoded(path)}/raw?ref=${ref}`)
    : null;
}
