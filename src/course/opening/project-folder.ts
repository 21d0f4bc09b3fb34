/** What the page and the command line both leave out when they read a project's folder. */

/** The largest `.env`, or other file beside a stack, that is read. */
export const MAX_FILE_BYTES = 500_000;

export const SKIPPED_FOLDERS: readonly string[] = ['.git', 'node_modules', '.venv', '__pycache__'];
