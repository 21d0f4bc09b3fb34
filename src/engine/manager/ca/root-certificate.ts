/**
 * Creates the swarm's root certificate, at init or for a rotation, and the join tokens that identify it.
 * `swarmkit: ca/certificates.go CreateRootCA, CrossSignCACertificate`, `ca/config.go GenerateJoinToken`
 *
 * Simplified: there are no private keys; a certificate has the form, the names and the dates of a real one.
 * Only the start of its validity differs in the PEM text, which says an hour before the true time: join tokens are
 * derived from that text, and those in a user's saved files must stay valid.
 */
import { sha256 } from '../../../lib/sha256.ts';
import { BASE36, letters } from '../../kernel/ids.ts';
import type { Random } from '../../kernel/random.ts';
import { type Micros, SIMULATION_EPOCH_MS, seconds } from '../../kernel/time.ts';
import type { RootCertificate } from '../../store/objects.ts';
import { type ParsedCertificate, publicKeyOf, subjectOf, writeCertificate } from './x509.ts';

const ROOT_NAME = 'swarm-ca';
const ROOT_DAYS = 20 * 365;
/** Backdating keeps the root valid on machines whose clocks are a little behind. `cfssl: signer/signer.go FillTemplate` */
const BACKDATE_MINUTES = 5;
const MINUTE: Micros = seconds(60);
const WRITTEN_BACKDATE_MS = 3_600_000;

/** Creates a root certificate. `unixMs` is the true time, and `wallClock` the time on its manager. */
export function newRootCertificate(rng: Random, unixMs: number, wallClock: Micros): RootCertificate {
  const point = bytes(rng, 64);
  const certificate = writeRoot(point, rng, unixMs);
  const notBefore = (Math.round(wallClock / MINUTE) - BACKDATE_MINUTES) * MINUTE;
  return {
    certificate,
    digest: digestOf(certificate),
    subject: subjectOf(ROOT_NAME),
    publicKey: publicKeyOf(point),
    notBefore,
  };
}

/** Wraps a root certificate that the user supplied. */
export function givenRootCertificate(
  certificate: string,
  { subject, publicKey, notBefore }: ParsedCertificate,
): RootCertificate {
  return {
    certificate,
    digest: digestOf(certificate),
    subject,
    publicKey,
    notBefore: (notBefore - SIMULATION_EPOCH_MS) * 1000,
  };
}

/**
 * Cross-signs the new root with the old one, so that nodes that trust the old root can verify certificates from the new
 * one.
 * Simplified: its key is random bytes.
 */
export function crossSigned(rng: Random, unixMs: number): string {
  return writeRoot(bytes(rng, 64), rng, unixMs);
}

function writeRoot(point: readonly number[], rng: Random, unixMs: number): string {
  return writeCertificate({
    commonName: ROOT_NAME,
    issuer: ROOT_NAME,
    notBefore: unixMs - WRITTEN_BACKDATE_MS,
    notAfter: unixMs + ROOT_DAYS * 86_400_000,
    point,
    serial: bytes(rng, 20),
    signature: bytes(rng, 64),
  });
}

/** `SWMTKN-1-<digest of the root certificate>-<secret>` */
export function newJoinToken(rootDigest: string, rng: Random): string {
  return `SWMTKN-1-${rootDigest}-${letters(rng, BASE36, 25)}`;
}

/** Returns the root digest in a join token as 64 hex digits. */
export function tokenDigestHex(token: string): string {
  let value = 0n;
  for (const digit of token.split('-').at(-2) ?? '') value = value * 36n + BigInt(BASE36.indexOf(digit));
  return value.toString(16).padStart(64, '0');
}

function digestOf(certificate: string): string {
  return BigInt(`0x${sha256(certificate)}`)
    .toString(36)
    .padStart(50, '0');
}

function bytes(rng: Random, count: number): number[] {
  return Array.from({ length: count }, () => rng.int(256));
}
