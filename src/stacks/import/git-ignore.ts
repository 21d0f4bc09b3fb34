/** Applies the `.gitignore` files of a folder and its subfolders. */
import ignore from 'ignore';
import type { Files } from './project-files.ts';

export function gitIgnores(files: Files): (key: string) => boolean {
  const rules = ignore({ allowRelativePaths: true });
  // The rules of a deeper file come later, so they win.
  const keys = [...files.keys()].filter((key) => /(^|\/)\.gitignore$/.test(key)).sort((a, b) => a.length - b.length);
  for (const key of keys) {
    const folder = key.replace(/\.gitignore$/, '').replace(/[[\]*?]/g, '\\$&');
    const lines = files.get(key)!.split(/[\r\n\ufeff]+/);
    rules.add(lines.filter((line) => !/^(#|!?\s*$)/.test(line)).map((line) => fromTop(folder, line)));
  }
  return (key) => rules.ignores(key);
}

/** A pattern with a slash before its end starts at its file's folder, and any other at every depth below it. */
function fromTop(folder: string, line: string): string {
  if (folder === '') return line;
  const [, not = '', pattern = ''] = /^(!?)(.*)$/s.exec(line)!;
  return `${not}/${folder}${/\/\S/.test(pattern) ? pattern.replace(/^\//, '') : `**/${pattern}`}`;
}
