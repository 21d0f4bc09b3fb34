/** Recognises the example apps in an image's files, without loading their programs. */
import type { Image } from '../../engine/runtime/container.ts';

const PYTHON = /^(python[\d.]*|flask|gunicorn)$/;

/** Returns the blog's source, if it is in the image's working directory. */
export function blogSourceOf(image: Image | null): string | undefined {
  const folder = (image?.workingDir ?? '').replace(/\/$/, '');
  return Object.entries(image?.files ?? {}).find(
    ([path, { text }]) =>
      path.endsWith('.js') &&
      path.slice(0, path.lastIndexOf('/')) === folder &&
      /['"]mysql2?\b/.test(text ?? '') &&
      /\bFROM posts\b/i.test(text ?? ''),
  )?.[1].text as string | undefined;
}

/** Returns true if the command starts the blog. The program yields unless it is the published one, or in a recorded past. */
export function isBlog(image: Image, [command = '', ...args]: readonly string[]): boolean {
  const isScript = /(^|\/)node$/.test(command) && args.some((word) => word.endsWith('.js'));
  return (isScript || (command === 'npm' && args.includes('start'))) && blogSourceOf(image) !== undefined;
}

/** Returns true if the command runs the hit counter from a file copied into the image. */
export function isHitCounter({ files = {} }: Image, argv: readonly string[]): boolean {
  const name = (argv[0] ?? '').split('/').at(-1)!;
  return PYTHON.test(name) && Object.values(files).some(({ text }) => isHitCounterSource(text ?? ''));
}

function isHitCounterSource(text: string): boolean {
  return /\bFlask\(/.test(text) && /\.incr\(/.test(text);
}
