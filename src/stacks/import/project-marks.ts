/** Recognises the files that make a folder a project, even without a stack file. */

/** Files here belong to dependencies or to tools. */
const FOREIGN = /(^|\/)(vendor|node_modules|\.devcontainer|\.github)\//;

export const isDockerfileName = (path: string): boolean =>
  /(^|\/)(docker|container)file[^/]*$|\.dockerfile$/i.test(path) && !/\.(dockerignore|md)$/i.test(path);

export const isDockerfile = (path: string, text: string): boolean =>
  isDockerfileName(path) && !FOREIGN.test(path) && /^[\ufeff \t]*FROM\s/im.test(text);

export const isManifest = (path: string): boolean => /(^|\/)package\.json$/.test(path) && !FOREIGN.test(path);
