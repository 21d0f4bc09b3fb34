/** A site is a line of one of the user's files, as one number. */

import type { CodeLine } from '../../../../protocol/code-lines.ts';
import type { Instrumented } from '../../bridge.ts';
import { call, native } from './host.ts';

export type Site = number;

/** More than the lines of a file that is instrumented. */
const SITES_PER_FILE = 2 ** 18;
/** Enough to get from a socket through a database's client. */
const FRAMES = 32;

const files: Omit<CodeLine, 'line'>[] = [];
/** The sites in a long call's arguments, and that of its name. */
const callSites = new Map<Site, Site>();
const firstSites = new Map<string, Site>();

export function instrumented(file: string, text: string, isModule: boolean): Instrumented {
  return native.unmetered(() => {
    const firstSite = files.length * SITES_PER_FILE;
    const result: Instrumented = JSON.parse(native.instrument(JSON.stringify({ firstSite, isModule }), text));
    files.push({ file, digest: result.digest });
    firstSites.set(file, firstSite);
    for (const [line, first] of Object.entries(result.callLines))
      callSites.set(firstSite + Number(line), firstSite + first);
    call('reportFile', result.digest);
    return result;
  });
}

export const isOwnFile = (file: string): boolean => firstSites.has(file);

export const lineOf = (site: Site): CodeLine => ({
  ...files[Math.floor(site / SITES_PER_FILE)]!,
  line: site % SITES_PER_FILE,
});

/** Returns the innermost of these frames that is the user's. */
export function siteAmong(frames: readonly NodeJS.CallSite[]): Site | undefined {
  for (const frame of frames) {
    const first = firstSites.get(frame.getFileName() ?? '');
    if (first !== undefined) return first + (frame.getLineNumber() ?? 1);
  }
  return undefined;
}

const OwnError = Error;

/** Returns the line that is running now, if the user's code is on the stack. */
export function runningSite(): Site | undefined {
  const { prepareStackTrace, stackTraceLimit } = OwnError;
  let site: Site | undefined;
  OwnError.stackTraceLimit = FRAMES;
  OwnError.prepareStackTrace = (_error, frames) => void (site = siteAmong(frames));
  try {
    void new OwnError().stack;
  } finally {
    OwnError.prepareStackTrace = prepareStackTrace;
    OwnError.stackTraceLimit = stackTraceLimit;
  }
  return site === undefined ? site : (callSites.get(site) ?? site);
}

export function reportListener(port: number): void {
  native.unmetered(() => {
    const site = runningSite();
    if (site !== undefined) call('reportListener', port, lineOf(site));
  });
}
