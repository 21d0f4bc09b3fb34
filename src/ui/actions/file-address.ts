/**
 * Turns the address of a page on GitHub, Gist or GitLab into that of its raw file. For example,
 * `github.com/me/app/blob/main/stack.yml` becomes `https://raw.githubusercontent.com/me/app/main/stack.yml`.
 */
import { t } from '@lingui/core/macro';
import { gitlabRawAddress } from './gitlab-address.ts';

export const isLoopback = (hostname: string): boolean => /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

/** Returns the URL to fetch for a typed or linked address. A repository's folder stands for its file `index`. */
export function fileAddress(typed: string, page: string, index?: string): URL {
  const text = typed.trim();
  // `example.com/lab.md` gets a scheme, and `./lab.md` or `lab.md` is relative to this page.
  const address = /^[\w-]+(\.[\w-]+)+(:\d+)?\//.test(text) ? `https://${text}` : text;
  const base = /^[./]|\.(ya?ml|md|markdown|txt|json)$/i.test(address) ? page : undefined;
  const url = URL.canParse(address, base) ? new URL(address, base) : null;
  if (!url || !/^https?:$/.test(url.protocol))
    throw new Error(t`"${text}" is not the address of a file. Give one that begins with https://.`);
  if (url.username || url.password)
    throw new Error(t`The address contains a login, and none is ever sent. Download the file and choose it here.`);
  const { host } = url;
  const raw = rawAddress(url);
  const isFolder = raw?.pathname.endsWith('/');
  const isOtherGithubPage = !raw && /^(www\.|gist\.)?github\.com$/.test(host);
  if (isFolder ? !index : isOtherGithubPage)
    throw new Error(t`This is a page on ${host}, not a file. Open the file there and copy its address.`);
  const file = raw && isFolder ? new URL(index!, raw) : (raw ?? url);
  if (file.protocol === 'http:' && page.startsWith('https:') && !isLoopback(url.hostname))
    throw new Error(
      t`The browser does not let an https page fetch from http://${host}. Use an https address, or download the file and choose it here.`,
    );
  return file;
}

/** Returns the raw URL for a repository's or a gist's page, or else null. That of a folder ends in a slash. */
export function rawAddress({ host, origin, pathname, hash }: URL): URL | null {
  const path = pathname.replace(/(\.git)?\/?$/, '');
  if (/^(www\.)?github\.com$/.test(host)) {
    const [, repository, view = 'tree', rest = '/HEAD'] =
      /^(\/[^/]+\/[^/]+)(?:\/(blob|raw|tree)(\/.+))?$/.exec(path) ?? [];
    const slash = view === 'tree' ? '/' : '';
    return repository ? new URL(`https://raw.githubusercontent.com${repository}${rest}${slash}`) : null;
  }
  if (host === 'gist.github.com') {
    const [, gist, revision = '', file] = /^(\/[^/]+\/[\da-f]+)(?:\/raw)?(\/[\da-f]{40})?(\/.+)?$/.exec(path) ?? [];
    // `lab.md` has the anchor `#file-lab-md`, or `#file-lab-md-L3`. Without a name, a gist serves its first file.
    const named = /^#file-(.+?)(?:-([a-z]+))?(?:-L[\dC]+)*$/.exec(hash)?.slice(1).filter(Boolean).join('.');
    const filePath = file ?? (named ? `/${named}` : '');
    return gist ? new URL(`https://gist.githubusercontent.com${gist}/raw${revision}${filePath}`) : null;
  }
  return gitlabRawAddress(new URL(origin + path));
}

/** Returns the URLs for the usual spellings of a gist's file, whose anchor has lost capitals and underscores. */
export function gistNameVariants(raw: string): string[] {
  // The letters to capitalise, as in `my-lab`, `MY-LAB`, `My-lab` and `My-Lab`.
  const capitals = [/^$/, /.+/, /^./, /\b./g];
  return ['-', '_'].flatMap((separator) =>
    capitals.map((letters) =>
      raw.replace(/[^/.]+(?=(\.\w+)?$)/, (stem) =>
        stem.replace(letters, (one) => one.toUpperCase()).replaceAll('-', separator),
      ),
    ),
  );
}

/** Returns the top folder of the repository or gist that a raw file is in, or null. */
export function repositoryRoot(raw: string): string | null {
  const root =
    /^https:\/\/(raw\.githubusercontent\.com(\/[^/]+){2}(\/refs\/\w+)?\/[^/]+|gist\.githubusercontent\.com(\/[^/]+){2}\/raw)|^https?:.+?\/-\/raw\/[^/]+/;
  return root.exec(raw)?.[0].concat('/') ?? null;
}
