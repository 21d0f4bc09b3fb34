/** Finds lines in the user's code. */
import type { FilePlace } from '../../protocol/failure-test.ts';
import type { TestSettings } from './baseline.ts';
import { isInstanceOf, type Request, UNKNOWN } from './page/page-call.ts';
import type { Subject } from './subjects.ts';

type Project = Pick<TestSettings, 'source'>;

const linesOf = ({ source }: Project): (FilePlace & { text: string })[] =>
  Object.entries(source?.project ?? {}).flatMap(([file, text]) =>
    /\.[cm]?[jt]s$/.test(file) && !file.includes('/node_modules/')
      ? text.split('\n').map((one, at) => ({ file, line: at + 1, text: one }))
      : [],
  );

function placesOf(project: Project, matches: (line: string) => boolean): FilePlace[] {
  return linesOf(project).flatMap(({ file, line, text }) => (matches(text) ? { file, line } : []));
}

/** Returns the first line that matches. */
export const lineInCode = (project: Project, matches: (line: string) => boolean): FilePlace | null =>
  placesOf(project, matches)[0] ?? null;

/** No mark is better than a wrong one. */
const only = (places: readonly FilePlace[]): FilePlace | null => (places.length === 1 ? places[0]! : null);

const HANDLER =
  /(?:\b(?:app|server|\w*router|routes?)|\)|^\s*)\.(get|post|put|patch|delete)\(\s*['"`](\/[^'"`]*)['"`]\s*,/i;

/** Returns the line that takes a request, as in Express, Koa and Hono. A router knows only the end of the path. */
export function handlerOf(request: Request, project: Project): FilePlace | null {
  const below = (prefix: string): FilePlace[] =>
    placesOf(project, (line) => {
      const [, method, path] = HANDLER.exec(line) ?? [];
      if (!method || !path || (prefix && path === '/')) return false;
      return isInstanceOf({ method: method.toUpperCase(), path: prefix + path.replace(/:\w+/g, UNKNOWN) }, request);
    });
  return only(below('')) ?? only(below(UNKNOWN));
}

const LOOPBACK =
  /(\bhost(name)?\b[^,;]*['"`]|\b(postgres(ql)?|mysql|redis):\/\/([^/'"`]*@)?)(localhost|127\.0\.0\.1)\b/i;

/** Returns the line that gives a client the loopback as its host, unless the service's variables do. */
export function loopbackInCode({ spec }: Subject, project: Project): FilePlace | undefined {
  if (spec.TaskTemplate.ContainerSpec?.Env?.some((entry) => /localhost|127\.0\.0\.1/.test(entry))) return undefined;
  return only(placesOf(project, (line) => LOOPBACK.test(line) && !/^\s*\/\//.test(line))) ?? undefined;
}

/** Returns true if the code may speak another protocol than HTTP, or hold an answer open. */
export const mayBeSilent = (project: Project): boolean =>
  lineInCode(project, (line) => /['"](node:)?(net|tls|http2)['"]|text\/event-stream/.test(line)) !== null;
