/**
 * A node's own certificate: the fields stored on its disk, and when it is renewed.
 * `swarmkit: ca/renewer.go TLSRenewer`, `ca/config.go calculateRandomExpiry`
 */
import type { Micros } from '../../protocol/events.ts';
import type { Random } from '../kernel/random.ts';
import { seconds } from '../kernel/time.ts';
import type { CertificateReply } from '../manager/messages.ts';
import type { Issuer } from '../store/objects.ts';

export interface OwnCertificate {
  readonly issuedAt: Micros;
  readonly expiresAt: Micros;
  readonly issuer: Issuer;
}

/**
 * A certificate is renewed between these fractions of its lifetime, so that nodes do not all renew at once.
 * `CertLowerRotationRange`, `CertUpperRotationRange`
 */
const EARLIEST = 0.5;
const LATEST = 0.8;
const MINUTE: Micros = seconds(60);

/** The certificate that the authority has granted. */
export function certificateOf({
  issuedAt,
  expiresAt,
  issuer,
}: Extract<CertificateReply, { ok: true }>): OwnCertificate {
  return { issuedAt, expiresAt, issuer };
}

/**
 * Returns the time until the certificate should be renewed. As in SwarmKit, that is a whole number of minutes after it
 * was issued.
 */
export function renewalDelay({ issuedAt, expiresAt }: OwnCertificate, now: Micros, rng: Random): Micros {
  const minutes = (expiresAt - issuedAt) / MINUTE;
  const [least, most] = [Math.trunc(minutes * EARLIEST), Math.trunc(minutes * LATEST)];
  const chosen = most - least < 1 ? least : least + rng.int(most - least);
  return Math.max(0, issuedAt + chosen * MINUTE - now);
}

/** A random wait whose limit doubles with every failure. `docker/go-events: retry.go ExponentialBackoff` */
export function backoff(
  { base, factor, max }: { base: Micros; factor: Micros; max: Micros },
  failures: number,
  rng: Random,
): Micros {
  return rng.int(Math.min(base + factor * 2 ** (failures - 1), max));
}
