/**
 * Reads GitLab's addresses. Any host can run GitLab, also under a sub-path, so it is recognised by its paths:
 * `/GROUP/PROJECT/-/blob/BRANCH/FILE`, and the older form without `/-`, which other sites can have too.
 */

const CURRENT_FORM = /^(.+?)\/-\/(blob|blame|edit|raw|tree)(\/.+)$/;
const OLDER_FORM = /^((?:\/[^/]+){2,}?)\/(blob|blame|raw|tree)(\/.+)$/;
const HAS_EXTENSION = /\.(ya?ml|md|markdown|txt|json|env)$/i;
/** The most folders above a GitLab, as in `/tools/gitlab`. */
const MAX_SUB_PATH = 2;

const isGitlabCom = ({ host }: URL): boolean => /^(www\.)?gitlab\.com$/.test(host);
const isNamedGitlab = ({ host, pathname }: URL): boolean =>
  /^(www\.)?gitlab\./.test(host) || /^\/gitlab\//.test(pathname);

function rawIn({ origin }: URL, [, project, view = 'tree', rest = '/HEAD']: readonly (string | undefined)[]): URL {
  return new URL(
    `${origin.replace('//www.gitlab.com', '//gitlab.com')}${project}/-/raw${rest}${view === 'tree' ? '/' : ''}`,
  );
}

/** Returns the raw URL for the page of a file, folder or project, or else null. That of a folder ends in a slash. */
export function gitlabRawAddress(url: URL): URL | null {
  const path = url.pathname;
  const current = CURRENT_FORM.exec(path);
  if (current) return rawIn(url, current);
  // Other pages, the API and uploaded files are fetched as they are.
  if (/\/(-|api\/v4|uploads)\//.test(path)) return null;
  const older = OLDER_FORM.exec(path);
  // On an unknown host, a file in the older form may be any site's. `gitlabGuess` is for that.
  const isFolder = older?.[2] === 'tree' && !HAS_EXTENSION.test(path);
  if (older) return isGitlabCom(url) || /^gitlab\./.test(url.host) || isFolder ? rawIn(url, older) : null;
  const isProject = /^(\/[^/]+){2,}$/.test(path) && (isGitlabCom(url) || !/\.\w+$/.test(path));
  return isProject && isNamedGitlab(url) ? rawIn(url, [path, path]) : null;
}

/** Returns the raw URL that a file's address in the older form would have if its host were a GitLab, or null. */
export function gitlabGuess(url: URL): URL | null {
  const isKnown = CURRENT_FORM.test(url.pathname) || /(^|\.)github(usercontent)?\.com$/.test(url.host);
  const older = isKnown ? null : OLDER_FORM.exec(url.pathname);
  return older && older[2] !== 'tree' ? rawIn(url, older) : null;
}

/** Returns the URL for a branch name with 0 to 3 slashes, because GitLab's does not show where the name ends. */
export function gitlabBranchVariants(raw: string): string[] {
  const extendBranch = (address: string): string => address.replace(/(\/-\/raw\/[^/]+)\/(?=[^/?]+\/)/, '$1%2F');
  return [raw, extendBranch(raw), extendBranch(extendBranch(raw)), extendBranch(extendBranch(extendBranch(raw)))];
}

/**
 * Returns the API URLs that a raw file can have, or none. Only the API allows cross-origin requests. An address does not
 * show where a sub-path ends and the project begins, so there is one URL for each possibility, the likeliest first.
 */
export function gitlabApiAddresses(url: URL): URL[] {
  const [, location, ref, file] = /^\/(.+?)\/-\/raw\/([^/]+)\/(.+)$/.exec(url.pathname) ?? [];
  if (!location || !file) return [];
  const parts = location.split('/');
  const longest = isGitlabCom(url) ? 0 : Math.max(0, Math.min(MAX_SUB_PATH, parts.length - 2));
  const lengths = Array.from({ length: longest + 1 }, (_, length) => length);
  const endsInGitlab = (length: number): number => Number(parts[length - 1] === 'gitlab');
  return lengths
    .sort((a, b) => endsInGitlab(b) - endsInGitlab(a))
    .map((length) => {
      const root = [url.origin, ...parts.slice(0, length)].join('/');
      const project = parts.slice(length).join('%2F');
      return new URL(
        `${root}/api/v4/projects/${project}/repository/files/${file.replaceAll('/', '%2F')}/raw?ref=${ref}`,
      );
    });
}
