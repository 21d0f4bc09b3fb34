/** Rebuilds the request of an import from its scenario, so that it can be repeated with other choices. */
import type { ImportRequest } from '../../protocol/import.ts';
import type { Start } from '../../protocol/start.ts';

/** The request is empty if the scenario was not made for an imported stack. */
export function requestOf({ imported, files = {}, provisions }: Start): ImportRequest {
  if (!imported) return {};
  const own = new Set(imported.ownFiles);
  const unread = imported.assumptions.flatMap(({ kind, name }) => (kind === 'file' ? name : []));
  return {
    ...imported.request,
    ...(unread.length > 0 && { unread }),
    files: Object.fromEntries(Object.entries(files).filter(([path]) => own.has(path))),
    stackFiles: imported.stackFiles,
    spareFiles: {},
    ...(provisions?.dependencies && { dependencies: provisions.dependencies }),
  };
}
