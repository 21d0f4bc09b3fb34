/** Tells what the commands of a build that were only assumed to succeed may have added to a real image. */

import type { Image } from '../../engine/runtime/container.ts';

/** Commands that add no program, no account, and no file that the simulated image lacks. */
const INERT =
  /^((cd|chgrp|chmod|chown|dos2unix|echo|ls|mkdir|rm|set|true)( |$)|\S+ (-v|--version)$|(npm|yarn) (cache|config|prune)\b|(apk|apt|apt-get) (update|clean)\b)/;
const LOCAL_INSTALL =
  /^(npm (i|install|ci|clean-install|add)|yarn( install| add|(?=( -\S+)*$)))\b(?!.* (-g|--global)\b)/;
const ACCOUNT_TOOL = /^(adduser|addgroup|useradd|groupadd|usermod|groupmod) /;
const PACKAGE_MANAGER = /^(apk|apt|apt-get|(npm|yarn) .*(-g|global))\b/;
/** These packages bring only the tool of their name, which the catalogue finds in the step. */
const PLAIN_PACKAGES = /^(apk|apt|apt-get)( (add|install|-\S+|bash|ca-certificates|curl|dumb-init|tini|tzdata|wget))+$/;
const PROJECT_SCRIPT = /^(npm (run|test)|yarn (run|build|test)|tsc|COPY .*--from=.* \.\S*$)/;
const COPIES_PACKAGES = /^COPY( --\S+)+( \S*(node_modules\/?|\.json))+ \S+$/;

export function assumedCommands({ history = [] }: Image): string[] {
  return history
    .filter(({ createdBy, isExact, hasRunCode }) => !isExact && !hasRunCode && !createdBy.startsWith('ADD rootfs'))
    .flatMap(({ createdBy }) => {
      const [, instruction, script = createdBy] = /^\/bin\/sh -c (?:#\(nop\) +(.*)|(.*))/s.exec(createdBy) ?? [];
      if (instruction === undefined) return script.replace(/^(--\S+\s+)+/, '').split(/[;&|\n`()]/);
      return /^(COPY .*--from=|ADD .*(:\/\/|git@|\.(tar|t[gbx]z)))/.test(instruction) ? instruction : [];
    })
    .map((command) => command.trim().replace(/\s+/g, ' '))
    .filter((command) => command !== '' && !INERT.test(command) && !COPIES_PACKAGES.test(command));
}

const hasCommandBut = (image: Image, ...kinds: RegExp[]): boolean =>
  assumedCommands(image).some((command) => ![LOCAL_INSTALL, ACCOUNT_TOOL, ...kinds].some((kind) => kind.test(command)));

/** Returns true if a real image may have more of the application's files. */
export const mayLackFiles = (image: Image): boolean => hasCommandBut(image, PACKAGE_MANAGER);

/** Returns true if a real image may have more programs in its `PATH`. */
export const mayLackPrograms = (image: Image): boolean => hasCommandBut(image, PLAIN_PACKAGES, PROJECT_SCRIPT);

/** Returns true if a step may have created this user or group. */
export function mayHaveCreated(image: Image, name: string): boolean {
  if (mayLackPrograms(image) || ['/etc/passwd', '/etc/group'].some((path) => image.files?.[path])) return true;
  return assumedCommands(image).some(
    (command) =>
      /\/etc\/(passwd|group)/.test(command) ||
      (ACCOUNT_TOOL.test(command) && (command.includes('$') || command.split(/[ '"=,]/).includes(name))),
  );
}
