/**
 * X.509 certificates as PEM text. Writes root certificates, and parses those that a user passes to `docker swarm ca`.
 * Sources: RFC 5280 section 4.1, ITU-T X.690; fields as `swarmkit: ca/certificates.go CreateRootCA` fills them.
 *
 * Simplified: the signature is random bytes and is never verified.
 */
import { decodeBase64, encodeBase64, utf8Bytes } from '../../../lib/base64.ts';
import { calendarOf, unixMsOf } from '../../../lib/text/date-format.ts';

/** The fields of a certificate that the swarm uses. */
export interface ParsedCertificate {
  /** Its subject and its public key in base64, as Docker's JSON has them. */
  readonly subject: string;
  readonly publicKey: string;
  /** Unix time in milliseconds. */
  readonly notBefore: number;
  readonly notAfter: number;
}

export interface CertificateFields {
  readonly commonName: string;
  readonly issuer: string;
  /** Unix time in milliseconds. */
  readonly notBefore: number;
  readonly notAfter: number;
  /** 64 bytes: a point of the curve P-256. */
  readonly point: readonly number[];
  readonly serial: readonly number[];
  /** 64 bytes. */
  readonly signature: readonly number[];
}

type Bytes = readonly number[];

/** Object identifiers, DER-encoded. */
const ECDSA_WITH_SHA256 = [0x2a, 0x86, 0x48, 0xce, 0x3d, 0x04, 0x03, 0x02];
const EC_PUBLIC_KEY = [0x2a, 0x86, 0x48, 0xce, 0x3d, 0x02, 0x01];
const P256 = [0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07];
const COMMON_NAME = [0x55, 0x04, 0x03];
const BASIC_CONSTRAINTS = [0x55, 0x1d, 0x13];
const KEY_USAGE = [0x55, 0x1d, 0x0f];

const TAG = {
  boolean: 0x01,
  integer: 0x02,
  bits: 0x03,
  octets: 0x04,
  oid: 0x06,
  printable: 0x13,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  set: 0x31,
  version: 0xa0,
  extensions: 0xa3,
} as const;

/** Writes a CA certificate as PEM. */
export function writeCertificate(fields: CertificateFields): string {
  const algorithm = sequence(tlv(TAG.oid, ECDSA_WITH_SHA256));
  const body = sequence(
    tlv(TAG.version, integer([2])),
    integer(fields.serial),
    algorithm,
    name(fields.issuer),
    sequence(utcTime(fields.notBefore), utcTime(fields.notAfter)),
    name(fields.commonName),
    keyInfo(fields.point),
    tlv(TAG.extensions, sequence(keyUsage(), basicConstraints())),
  );
  const [r, s] = [fields.signature.slice(0, 32), fields.signature.slice(32)];
  const signature = tlv(TAG.bits, [0, ...sequence(integer(r), integer(s))]);
  return pem('CERTIFICATE', sequence(body, algorithm, signature));
}

/** Parses the certificates in a PEM text. Returns null if the text is invalid. */
export function readCertificates(text: string): ParsedCertificate[] | null {
  const blocks = [...text.matchAll(/-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\s]*)-----END CERTIFICATE-----/g)];
  const certificates = blocks.map(([, base64]) => readCertificate(decodeBase64(base64!)));
  return certificates.length > 0 && certificates.every((certificate) => certificate !== null) ? certificates : null;
}

/** Returns true if the PEM text contains a private key. */
export function holdsPrivateKey(text: string): boolean {
  return /-----BEGIN (?:EC |RSA )?PRIVATE KEY-----[A-Za-z0-9+/=\s]+-----END (?:EC |RSA )?PRIVATE KEY-----/.test(text);
}

/**
 * Normalises PEM blocks for comparison: no text between them and one newline after each. `swarmkit: ca/certificates.go
 * NormalizePEMs`
 */
export function normalizePem(text: string): string {
  const blocks = text.match(/-----BEGIN ([A-Z ]+)-----[\s\S]*?-----END \1-----/g) ?? [];
  return blocks.map((block) => `${block.replace(/\r/g, '')}\n`).join('');
}

/** A distinguished name in base64: `TLSInfo.CertIssuerSubject`. */
export function subjectOf(commonName: string): string {
  return encodeBase64(name(commonName));
}

/** A public key's description in base64: `TLSInfo.CertIssuerPublicKey`. */
export function publicKeyOf(point: Bytes): string {
  return encodeBase64(keyInfo(point));
}

// ---- reading

function readCertificate(bytes: Bytes): ParsedCertificate | null {
  const certificate = child(bytes, 0);
  const body = certificate && child(certificate.content, 0);
  if (!body || body.tag !== TAG.sequence) return null;
  let at = 0;
  const next = (): Element | null => {
    const element = child(body.content, at);
    at = element?.end ?? at;
    return element;
  };
  // The body's fields: an optional version, serial number, algorithm, issuer, validity, subject, public key.
  const first = next();
  if (first?.tag === TAG.version) next();
  const [, , validity, subject, key] = [next(), next(), next(), next(), next()];
  if (!validity || !subject || !key) return null;
  const from = child(validity.content, 0);
  const until = from && child(validity.content, from.end);
  if (!from || !until) return null;
  const [notBefore, notAfter] = [readTime(from), readTime(until)];
  if (Number.isNaN(notBefore + notAfter)) return null;
  return { subject: encodeBase64(subject.whole), publicKey: encodeBase64(key.whole), notBefore, notAfter };
}

interface Element {
  readonly tag: number;
  readonly content: Bytes;
  readonly whole: Bytes;
  readonly end: number;
}

/** Parses the DER element (tag, length, content) that begins at `at`. Returns null if it is truncated. */
function child(bytes: Bytes, at: number): Element | null {
  const tag = bytes[at];
  const lengthByte = bytes[at + 1];
  if (tag === undefined || lengthByte === undefined) return null;
  // Below 0x80 this byte is the length. Otherwise its low bits say how many bytes of length follow.
  const lengthBytes = lengthByte < 0x80 ? 0 : lengthByte & 0x7f;
  let length = lengthBytes === 0 ? lengthByte : 0;
  for (let i = 0; i < lengthBytes; i++) length = length * 256 + (bytes[at + 2 + i] ?? 0);
  const from = at + 2 + lengthBytes;
  const end = from + length;
  if (lengthBytes > 4 || end > bytes.length) return null;
  return { tag, content: bytes.slice(from, end), whole: bytes.slice(at, end), end };
}

/** Parses `YYMMDDhhmmssZ` (years 1950 to 2049) or `YYYYMMDDhhmmssZ` to Unix milliseconds. NaN if invalid. */
function readTime({ tag, content }: Element): number {
  const digits = String.fromCharCode(...content);
  const match = /^(\d{2}|\d{4})(\d{2})(\d{2})(\d{2})(\d{2})(\d{2})Z$/.exec(digits);
  if (!match || (tag !== TAG.utcTime && tag !== TAG.generalizedTime)) return Number.NaN;
  const [writtenYear = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = match.slice(1).map(Number);
  const year = writtenYear >= 100 ? writtenYear : writtenYear < 50 ? 2000 + writtenYear : 1900 + writtenYear;
  return unixMsOf({ year, month: month - 1, day, hour, minute, second });
}

// ---- writing

/** Encodes one DER element: tag, length, value. */
function tlv(tag: number, content: Bytes): number[] {
  return [tag, ...lengthOf(content.length), ...content];
}

function lengthOf(length: number): number[] {
  if (length < 0x80) return [length];
  return length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
}

function sequence(...parts: readonly Bytes[]): number[] {
  return tlv(TAG.sequence, parts.flat());
}

/** Encodes a positive integer. A leading zero keeps its first bit from being read as a sign. */
function integer(bytes: Bytes): number[] {
  const firstDigit = bytes.findIndex((byte) => byte !== 0);
  const significant = bytes.slice(Math.max(0, firstDigit));
  return tlv(TAG.integer, significant[0]! >= 0x80 ? [0, ...significant] : significant);
}

function name(commonName: string): number[] {
  return sequence(tlv(TAG.set, sequence(tlv(TAG.oid, COMMON_NAME), tlv(TAG.printable, utf8Bytes(commonName)))));
}

function keyInfo(point: Bytes): number[] {
  return sequence(sequence(tlv(TAG.oid, EC_PUBLIC_KEY), tlv(TAG.oid, P256)), tlv(TAG.bits, [0, 4, ...point]));
}

/** The key may sign certificates and revocation lists. */
function keyUsage(): number[] {
  const critical = tlv(TAG.boolean, [0xff]);
  return sequence(tlv(TAG.oid, KEY_USAGE), critical, tlv(TAG.octets, tlv(TAG.bits, [1, 0x06])));
}

function basicConstraints(): number[] {
  const critical = tlv(TAG.boolean, [0xff]);
  return sequence(tlv(TAG.oid, BASIC_CONSTRAINTS), critical, tlv(TAG.octets, sequence(tlv(TAG.boolean, [0xff]))));
}

function utcTime(unixMs: number): number[] {
  const { year, month, day, hour, minute, second } = calendarOf(unixMs);
  const digits = [year % 100, month + 1, day, hour, minute, second].map((part) => String(part).padStart(2, '0'));
  return tlv(TAG.utcTime, utf8Bytes(`${digits.join('')}Z`));
}

// ---- text

function pem(label: string, bytes: Bytes): string {
  const lines = encodeBase64(bytes).match(/.{1,64}/g) ?? [];
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`;
}
