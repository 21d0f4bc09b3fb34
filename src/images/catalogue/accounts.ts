/**
 * The users and groups of an image.
 *
 * Simplified: distribution images and images with a simulated program have the usual accounts, plus one named after the
 * image. An image that is built from an official one also has those that its steps may have created. All other images
 * accept any name.
 */
import type { Image } from '../../engine/runtime/container.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import { mayHaveCreated } from './assumed-steps.ts';
import { isOfficial } from './known-base.ts';
import { isPlainServer, metadataOf, originOf } from './metadata.ts';

/** Users and groups of Debian and Alpine, and those that official images add. */
const USUAL = new Set(
  [
    'root daemon bin sys sync games man lp mail news uucp proxy www-data backup nobody guest ftp sshd mysql',
    'adm tty disk dialout cdrom sudo wheel audio video staff users nogroup shadow operator',
  ].flatMap((names) => names.split(' ')),
);

/** Rarer ones, which only a built image has here. */
const RARE = /^(_apt|cron|halt|input|irc|kmem|kvm|list|netdev|ntp|ping|plugdev|shutdown|src|_?ssh|ubuntu|utmp)$/;

export function lacksAccount(image: Image, name: string, earlier: EarlierRules): boolean {
  const repository = originOf(image).repository;
  const metadata = metadataOf(repository);
  if (!metadata || isPlainServer(repository) || USUAL.has(name) || name === repository) return false;
  if (!image.history) return name !== image.user;
  return !earlier.includes('standInCode') && isOfficial(image) && !RARE.test(name) && !mayHaveCreated(image, name);
}
