/** Formats curl's messages about a TLS handshake. Source: `curl: lib/vtls/openssl.c`. */
import type { CallAnswer, TlsHello } from '../../protocol/network-call.ts';
import { readPem } from '../tls/pem.ts';
import { rejectionOf } from '../tls/verify.ts';

const ADVICE = `
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.`;

/** Returns null if the handshake succeeded. */
export function tlsError(
  hello: TlsHello,
  { certificate }: Pick<CallAnswer, 'certificate'>,
): { code: number; text: string } | null {
  if (certificate === undefined)
    return { code: 35, text: 'OpenSSL/3.0.13: error:0A00010B:SSL routines::wrong version number' };
  const rejection = rejectionOf(hello, certificate);
  if (!rejection) return null;
  const target = `target host name '${hello.serverName}'`;
  const problem =
    rejection.kind === 'untrusted'
      ? `SSL certificate problem: ${rejection.reason}`
      : rejection.hasAlternatives
        ? `SSL: no alternative certificate subject name matches ${target}`
        : `SSL: certificate subject name '${rejection.commonName}' does not match ${target}`;
  return { code: 60, text: `${problem}${ADVICE}` };
}

/** The lines of `-v` about the server's certificate. */
export function certificateLines(chain: string, isVerified: boolean): string[] {
  const leaf = readPem('CERTIFICATE', chain)[0]?.fields;
  if (!leaf) return [];
  const compact = (name: string): string => name.replaceAll(' = ', '=').replaceAll(', ', '; ');
  return [
    '* SSL connection using TLSv1.3 / TLS_AES_256_GCM_SHA384',
    '* Server certificate:',
    `*  subject: ${compact(leaf.subject)}`,
    `*  issuer: ${compact(leaf.issuer)}`,
    ...(isVerified ? ['*  SSL certificate verify ok.'] : []),
  ];
}
