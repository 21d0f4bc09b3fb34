/** Loads the files for TLS, and explains in one line what is wrong with them or with a handshake. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import type { KeyPair } from '../serve/page-server.ts';
import { ConnectionSettingError, type TlsSettings } from './endpoint.ts';

export interface PemFile {
  path: string;
  isRequired: boolean;
}

export type PemFiles = Readonly<Record<'ca' | 'cert' | 'key', PemFile>>;

const READ_ERRORS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file',
  ENOTDIR: 'no such file',
  EACCES: 'permission denied',
  EISDIR: 'it is a folder',
};

/** Reads a file that a setting names. Returns undefined if it is optional and does not exist. */
export function readSetting(what: string, { path, isRequired }: PemFile): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    if (!isRequired && (code === 'ENOENT' || code === 'ENOTDIR')) return undefined;
    throw new ConnectionSettingError(`cannot read ${what} ${path}: ${READ_ERRORS[code] ?? message}`);
  }
}

/** Throws `ConnectionSettingError` if a file is missing or unusable. */
export function loadCertificates(files: PemFiles, verify: boolean): TlsSettings {
  const ca = readSetting('the CA certificate', files.ca);
  // A certificate and its key are optional only together.
  const hasKey = readSetting('the client key', { ...files.key, isRequired: false }) !== undefined;
  const cert = readSetting('the client certificate', { ...files.cert, isRequired: files.cert.isRequired || hasKey });
  const key = readSetting('the client key', { ...files.key, isRequired: files.key.isRequired || cert !== undefined });
  if (ca !== undefined) checked(`${files.ca.path} is not a PEM certificate`, () => new X509Certificate(ca));
  if (cert !== undefined && key !== undefined) checkPair({ cert, key }, files.cert.path, files.key.path);
  return { ca, cert, key, verify };
}

/** Loads the page's own certificate, or returns undefined if none is named. Throws `ConnectionSettingError`. */
export function loadPageCertificate(certPath = '', keyPath = ''): KeyPair | undefined {
  if (!certPath && !keyPath) return undefined;
  if (!certPath || !keyPath) throw new ConnectionSettingError('for HTTPS, give both --https-cert and --https-key');
  const cert = readSetting("the page's certificate", { path: certPath, isRequired: true })!;
  const key = readSetting("the page's key", { path: keyPath, isRequired: true })!;
  checkPair({ cert, key }, certPath, keyPath);
  return { cert, key };
}

function checkPair({ cert, key }: KeyPair, certPath: string, keyPath: string): void {
  const certificate = checked(`${certPath} is not a PEM certificate`, () => new X509Certificate(cert));
  if (key.includes('ENCRYPTED')) throw new ConnectionSettingError(`${keyPath} has a passphrase; use a key without one`);
  const privateKey = checked(`${keyPath} is not a PEM private key`, () => createPrivateKey(key));
  if (!certificate.checkPrivateKey(privateKey))
    throw new ConnectionSettingError(`${keyPath} is not the key of ${certPath}`);
  checked(`${certPath} is too weak or its chain is damaged`, () => createSecureContext({ cert, key }));
}

function checked<T>(problem: string, parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    throw new ConnectionSettingError(problem, { cause });
  }
}

/** Matched against an error's code and message. A failed write has OpenSSL's reason only in its message. */
const HANDSHAKE_ERRORS: readonly [RegExp, string][] = [
  [/CERT_HAS_EXPIRED/, "the daemon's certificate has expired"],
  [/CERT_NOT_YET_VALID/, "the daemon's certificate is not valid yet"],
  [
    /SELF_SIGNED_CERT|UNABLE_TO_VERIFY_LEAF|UNABLE_TO_GET_ISSUER|CERT_SIGNATURE_FAILURE/,
    "the daemon's certificate is not signed by a trusted CA (ca.pem)",
  ],
  [
    /alert.certificate.required/i,
    'the daemon asks for a client certificate that its CA has signed (cert.pem, key.pem)',
  ],
  [/alert.certificate.expired/i, 'the client certificate (cert.pem) has expired'],
  [/alert.(bad.certificate|unknown.ca|certificate.unknown)/i, 'the daemon rejects the client certificate (cert.pem)'],
  [/wrong.version.number|packet.length.too.long/i, 'the daemon does not use TLS on this port'],
];

/** Returns one line for an error of a connection. */
export function explainFailure(error: Error): string {
  const { code = '', reason } = error as NodeJS.ErrnoException & { reason?: string };
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `the daemon's certificate is for another host (${reason?.trim()})`;
  const known = HANDSHAKE_ERRORS.find(([pattern]) => pattern.test(`${code} ${error.message}`));
  // A name with several addresses fails with an `AggregateError`, whose own message is empty.
  const message = error instanceof AggregateError ? error.errors.map(explainFailure).join(', ') : error.message;
  return known?.[1] ?? message.trim().replace(/\s+/g, ' ');
}
