/** Decides whether a client accepts a server's certificate. The reasons are OpenSSL's (`x509_txt.c`). */
import type { TlsHello } from '../../protocol/network-call.ts';
import { type Certificate, commonName, readPem } from './pem.ts';

export type Rejection =
  | { readonly kind: 'untrusted'; readonly reason: string }
  | { readonly kind: 'name'; readonly commonName: string; readonly hasAlternatives: boolean };

/** Returns null if the client accepts the chain, whose first certificate is the server's. */
export function rejectionOf({ serverName, trusted, nowMs }: TlsHello, chain: string): Rejection | null {
  if (trusted === null) return null;
  const reason = whyUntrusted(chain, trusted, nowMs);
  if (reason !== null) return { kind: 'untrusted', reason };
  const leaf = readPem('CERTIFICATE', chain)[0]?.fields;
  if (!leaf || isFor(leaf, serverName)) return null;
  return { kind: 'name', commonName: commonName(leaf.subject), hasAlternatives: leaf.names.length > 0 };
}

/** Returns null if the chain leads to one of the trusted certificates. */
export function whyUntrusted(chain: string, trusted: string, nowMs: number): string | null {
  const sent = readPem('CERTIFICATE', chain);
  const anchors = readPem('CERTIFICATE', trusted);
  const known = [...anchors, ...sent];
  let block = sent[0];
  for (let depth = 0; block && depth <= known.length; depth++) {
    const { text, fields } = block;
    const isAnchor = anchors.some((anchor) => anchor.text === text);
    if (!fields) return isAnchor ? null : NO_ISSUER;
    if (fields.notAfter < nowMs) return 'certificate has expired';
    if (fields.signedBy === fields.key)
      return isAnchor ? null : `self-signed certificate${depth > 0 ? ' in certificate chain' : ''}`;
    block = known.find((other) => other.fields?.key === fields.signedBy);
  }
  return NO_ISSUER;
}

const NO_ISSUER = 'unable to get local issuer certificate';

/** The common name counts only if there are no alternative names. */
export function isFor({ names, subject }: Certificate, host: string): boolean {
  const patterns = names.length > 0 ? names.map((name) => name.replace(/^\w+:/, '')) : [commonName(subject)];
  const name = host.toLowerCase();
  return patterns.some((pattern) => [name, name.replace(/^[^.]+/, '*')].includes(pattern.toLowerCase()));
}
