/**
 * Tells the user, at the end of a build, that a real container may not be allowed to start its script.
 * Simplified: host files have no modes, so the simulated one always is.
 */
import type { Image } from '../engine/runtime/container.ts';
import { copiedCommand } from '../engine/runtime/copied-command.ts';
import { baseName } from './catalogue/image-tools.ts';

/** Returns null unless the image starts a copied file directly, and no step may have set its mode. */
export function executeNote(image: Image): string | null {
  const starts = [image.entrypoint, image.command].flatMap(([first = '', option, script = '']) =>
    option === '-c' ? (/^\s*(?:exec +)?(\S+)/.exec(script)?.[1] ?? []) : first,
  );
  const isPassedOn = image.entrypoint.length === 0 || /entrypoint/.test(image.entrypoint.join());
  const paths = starts.slice(0, isPassedOn ? 2 : 1).flatMap((word) => copiedCommand(image, word)?.path ?? []);
  const path = paths.find((one) => !image.history?.some(({ createdBy }) => maySetMode(createdBy, baseName(one))));
  if (path === undefined) return null;
  return `swarmscope: files have no modes here, so it is only assumed that ${path} is executable. On Docker, a file without that bit fails with "permission denied". To be sure, add after its COPY: RUN chmod +x ${path}\n`;
}

/** A pattern, a variable or a whole folder may include the file. */
const maySetMode = (step: string, name: string): boolean =>
  /\bchmod\b/.test(step) && (step.includes(name) || /[*$]| -R|--chmod/.test(step));
