/** Tells which distribution an image is certainly built on. The catalogue's `base` holds only for an image's default tag. */

import type { Image } from '../../engine/runtime/container.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { ImageBase } from './entries.ts';
import { metadataOfImage, originOf } from './metadata.ts';

/** Official images that have only Alpine variants besides their usual base. */
const OFFICIAL =
  /^(alpine|busybox|debian|ubuntu|centos|fedora|rockylinux|almalinux|amazonlinux|golang|node|php|python|ruby|haproxy|httpd|nginx|postgres|redis)$/;

export function isOfficial(image: Image): boolean {
  return OFFICIAL.test(originOf(image).repository);
}

/** Returns null if the base is in doubt. */
export function knownBaseOf(image: Image): ImageBase | null {
  if (image.origin === undefined) return null;
  if (/(^|-)alpine/.test(originOf(image).tag)) return 'alpine';
  return isOfficial(image) ? (metadataOfImage(image)?.base ?? null) : null;
}

/** A build step that may have replaced `/bin/sh`. */
const REPLACES_SH = /^\/bin\/sh -c (?!#\(nop\)).*(\bbash\b.*\/sh\b|\/sh\b.*\bbash\b|dpkg-reconfigure)/;

/** Returns true if the container's `sh` certainly is dash. */
export function hasDash({ image, files }: ProgramContext): boolean {
  if (!image || !/^(debian|ubuntu)$/.test(knownBaseOf(image) ?? '')) return false;
  const isLinked = ['/bin/sh', '/usr/bin/sh'].some((path) => files.linkAt(path));
  return !isLinked && !image.history?.some(({ createdBy }) => REPLACES_SH.test(createdBy));
}
