/** A request that a page can make, as far as it is known without running the page. */

/** Stands for a part of a method or an address that is computed while the page runs. A URL keeps it unescaped. */
export const UNKNOWN = '~~';

export interface PageCall {
  method: string;
  url: string;
  /** It is a `GET` that is known in full, and has no header of its own. */
  isPlain: boolean;
  /** It opens a connection that stays open, such as a WebSocket. */
  isLasting?: true;
}

export interface Request {
  method: string;
  /** With its query. */
  path: string;
}

const withoutQuery = (path: string): string => path.replace(/[?#].*/s, '');

/** `/items/7?full` becomes `/items/~~`, so that the requests for all items count as one. */
export const shapeOf = (path: string): string =>
  withoutQuery(path).replace(/(?<=\/)(\d+|[\da-f-]{20,})(?=\/|$)/gi, UNKNOWN);

const fits = (pattern: string, text: string): boolean =>
  new RegExp(`^${pattern.replace(/[^\w~]/g, '\\$&').replace(/(~~)+/g, '.*')}/?$`).test(text);

/** Returns true if the request is one that `call`, whose parts may be unknown, can make. */
export const isInstanceOf = (call: Request, request: Request): boolean =>
  fits(call.method, request.method) && fits(shapeOf(call.path), withoutQuery(request.path));

/** `DELETE /items/…` */
export const callText = ({ method, path }: Request): string =>
  `\`${`${method} ${withoutQuery(path)}`.replace(/(~~)+/g, '…')}\``;

/** Demonstrations of Swarm often have such an address, which works when it fails. */
export const isMeantToFail = (path: string): boolean =>
  /(^|[/_-])(crash|kill|die|exit|quit|shutdown|stop|fail|failure|error|throw|break|unhealthy|chaos|hang|freeze|stress|leak|oom|50\d)([_-][\w-]*)?\/?$/i.test(
    withoutQuery(path),
  );
