/** All that the search reads or does, so that a test can stand in for any system. */
export interface Machine {
  platform: string;
  env: Readonly<Record<string, string | undefined>>;
  isRoot: boolean;
  isFile(path: string): boolean;
  /** Where Playwright's Chromium is, or would be after its download. */
  playwrightPath(): Promise<string>;
  say(line: string): void;
  /** Returns whether the program succeeded. */
  run(program: string, ...args: string[]): boolean;
}

/** A `problem` is one line, which ends with the command that helps. */
export type SearchResult = { path: string } | { problem: string };

/** Finds a Chrome, Edge or Chromium, and tries to install one if there is none. Never exits. */
export function lookForChromium(machine?: Machine): Promise<SearchResult>;

/** Returns the path that `lookForChromium` finds, or exits with its problem. */
export function findChromium(): Promise<string>;
