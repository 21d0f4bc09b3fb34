/** The requests of the Browser's current page, and the notices about all that it was denied or that failed in it. */
import { create } from 'zustand';
import type { HttpUrl } from '../address.ts';
import type { FrameNotice } from '../frame/messages.ts';
import type { CorsFault } from './cors.ts';
import type { Answered } from './keep-alive.ts';

export interface Exchange extends Answered {
  method: string;
  url: HttpUrl;
}

/** `subject` is an address, a cookie's name, a feature or an error message. */
export type Notice =
  | { kind: FrameNotice | 'denied' | 'cookie'; subject: string }
  | { kind: 'localhost'; subject: string; node: string }
  | { kind: 'cors'; subject: string; fault: CorsFault };

interface PageLog {
  /** The latest exchanges, oldest first. */
  exchanges: readonly (Exchange & { number: number })[];
  notices: readonly Notice[];
  /** The number of the page's requests that have no answer yet. */
  pending: number;
}

/** A page that polls would let the lists grow without end. */
const MAX_ENTRIES = 100;

export const usePageLog = create<PageLog>()(() => ({ exchanges: [], notices: [], pending: 0 }));

export const clearPageLog = (): void => usePageLog.setState({ exchanges: [], notices: [] });

export const setPending = (pending: number): void => usePageLog.setState({ pending });

export function logExchange(exchange: Exchange): void {
  const { exchanges } = usePageLog.getState();
  const number = (exchanges.at(-1)?.number ?? 0) + 1;
  usePageLog.setState({ exchanges: [...exchanges, { ...exchange, number }].slice(-MAX_ENTRIES) });
}

export function addNotice(notice: Notice): void {
  const { notices } = usePageLog.getState();
  if (notices.some(({ kind, subject }) => kind === notice.kind && subject === notice.subject)) return;
  usePageLog.setState({ notices: [...notices, notice].slice(-MAX_ENTRIES) });
}
