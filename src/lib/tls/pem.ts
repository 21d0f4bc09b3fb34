/**
 * Keys, certificate requests and certificates as PEM files.
 * Simplified: there is no cryptography. A block holds JSON, a key is a random id, and a signature is the id of the key
 * that signed. A block that was made by a real tool is accepted, but its fields are unknown.
 */
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../base64.ts';
import { parseJson } from '../parse-json.ts';

export interface PrivateKey {
  readonly key: string;
  readonly passphrase?: string;
}

export interface CertificateRequest {
  /** `C = US, CN = example.test` */
  readonly subject: string;
  readonly key: string;
  /** Subject alternative names: `DNS:example.test`, `IP:127.0.0.1`. */
  readonly names: readonly string[];
}

export interface Certificate extends CertificateRequest {
  readonly issuer: string;
  readonly signedBy: string;
  /** Milliseconds since the Unix epoch. */
  readonly notBefore: number;
  readonly notAfter: number;
}

interface Contents {
  'PRIVATE KEY': PrivateKey;
  'CERTIFICATE REQUEST': CertificateRequest;
  CERTIFICATE: Certificate;
}

export interface PemBlock<Fields> {
  readonly text: string;
  /** Null for a block that a real tool made. */
  readonly fields: Fields | null;
}

/** The first bytes of a DER sequence, so that a block starts with the familiar `MII`. */
const PREFIX = 'MIIE';

export function writePem<Kind extends keyof Contents>(kind: Kind, fields: Contents[Kind]): string {
  const label = 'passphrase' in fields ? `ENCRYPTED ${kind}` : kind;
  const lines = `${PREFIX}${encodeBase64(utf8Bytes(JSON.stringify(fields)))}`.match(/.{1,64}/g)!;
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`;
}

/** Returns a certificate that no client trusts, as a server makes one for itself. `key` identifies its key pair. */
export function selfSigned(subject: string, key: string): string {
  const validity = { notBefore: 0, notAfter: Number.MAX_SAFE_INTEGER };
  return writePem('CERTIFICATE', { subject, issuer: subject, key, signedBy: key, names: [], ...validity });
}

/** Returns the blocks of one kind in a file, in order. */
export function readPem<Kind extends keyof Contents>(kind: Kind, file: string): PemBlock<Contents[Kind]>[] {
  const blocks = file.matchAll(new RegExp(`-----BEGIN (?:\\w+ )?${kind}-----([^]*?)-----END [\\w ]+-----`, 'g'));
  return [...blocks].map(([text, body = '']) => ({ text: `${text}\n`, fields: fieldsOf(kind, body) }));
}

const TEXT_FIELDS = {
  'PRIVATE KEY': ['key'],
  'CERTIFICATE REQUEST': ['key', 'subject'],
  CERTIFICATE: ['key', 'subject', 'issuer', 'signedBy'],
};

function fieldsOf<Kind extends keyof Contents>(kind: Kind, body: string): Contents[Kind] | null {
  const json = decodeBase64Text(body.trim().slice(PREFIX.length));
  if (!json.startsWith('{"')) return null;
  // A block that was edited by hand is as opaque as a real one.
  const fields = (parseJson(json) ?? {}) as Contents[Kind] & Record<string, unknown>;
  const hasNames = Array.isArray(fields.names) && fields.names.every((name: unknown) => typeof name === 'string');
  const hasTexts = TEXT_FIELDS[kind].every((name) => typeof fields[name] === 'string');
  return hasTexts && (hasNames || kind === 'PRIVATE KEY') ? fields : null;
}

/** Returns the `CN` of a subject, or an empty string. */
export function commonName(subject: string): string {
  return /(?:^|, )CN = ([^,]*)/.exec(subject)?.[1] ?? '';
}
