/** The messages between the Browser and its sandboxed frame. A page's scripts can forge the frame's, so they have a schema. */
import * as v from 'valibot';
import { DESTINATIONS } from '../../../../../protocol/browser-request.ts';
import type { Cookie } from '../cookie-jar.ts';

/** `blocked` names an address that the real browser has refused to load, and `type` a file of the wrong media type. */
const notice = v.picklist(['error', 'unsupported', 'blocked', 'type']);
export type FrameNotice = v.InferOutput<typeof notice>;

const storageArea = v.picklist(['localStorage', 'sessionStorage']);
export type StorageArea = v.InferOutput<typeof storageArea>;

const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/;
const token = v.pipe(v.string(), v.regex(TOKEN));
const line = v.pipe(v.string(), v.regex(/^[^\r\n]*$/));

const request = v.object({
  url: v.string(),
  method: token,
  headers: v.record(token, line),
  body: v.string(),
  destination: v.picklist(DESTINATIONS),
  mode: v.picklist(['cors', 'no-cors', 'same-origin']),
  credentials: v.picklist(['omit', 'same-origin', 'include']),
  redirect: v.picklist(['follow', 'error', 'manual']),
});
export type FrameRequest = v.InferOutput<typeof request>;

const message = v.variant('type', [
  v.object({ type: v.literal('started') }),
  v.object({ type: v.literal('fetch'), id: v.number(), request }),
  v.object({ type: v.literal('abort'), id: v.number() }),
  v.object({
    type: v.literal('navigate'),
    url: v.string(),
    post: v.nullable(v.object({ body: v.string(), type: line })),
    replaces: v.boolean(),
  }),
  /** The address changes, and the document stays. */
  v.object({ type: v.literal('move'), url: v.string(), replaces: v.boolean() }),
  /** Goes back or forward by one entry, or reloads. */
  v.object({ type: v.literal('go'), delta: v.picklist([-1, 0, 1]) }),
  v.object({ type: v.literal('cookie'), line: v.string() }),
  /** A null value removes the key, and a null key all of them. */
  v.object({ type: v.literal('store'), area: storageArea, key: v.nullable(v.string()), value: v.nullable(v.string()) }),
  v.object({ type: v.literal('notice'), kind: notice, subject: v.string() }),
]);
export type FrameMessage = v.InferOutput<typeof message>;

/** `isByUser` says that the user has just clicked or typed in the page. */
export const frameEnvelope = v.object({ message, isByUser: v.boolean() });

export interface FrameResponse {
  url: string;
  status: number;
  headers: Readonly<Record<string, string>>;
  body: string;
  isOpaque: boolean;
  isRedirected: boolean;
}

/** The cookies that scripts may read, and the cluster's time. */
export interface VisibleCookies {
  cookies: readonly Cookie[];
  nowMs: number;
}

/** The first message, which comes with the port for all others. */
export interface FrameStart extends VisibleCookies {
  url: string;
  html: string;
  runsScripts: boolean;
  storage: Record<StorageArea, [string, string][]>;
}

export type BrowserMessage =
  /** A null response is a network error. */
  | ({ type: 'response'; id: number; response: FrameResponse | null } & VisibleCookies)
  | ({ type: 'cookies' } & VisibleCookies)
  /** Back or Forward has led to another address of the same document. */
  | { type: 'moved'; url: string };
