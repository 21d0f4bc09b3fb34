/** Issues X.509 certificates for tests with Node.js alone, so that no private key is committed. Source: RFC 5280. */
import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';

export interface Identity {
  name: string;
  cert: string;
  key: string;
}

/** Encodes one DER value. */
function der(tag: number, ...parts: Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const { length } = body;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.from([tag, ...size]), body]);
}

const hex = (digits: string): Buffer => Buffer.from(digits, 'hex');
const sequence = (...parts: Buffer[]): Buffer => der(0x30, ...parts);
const oid = (digits: string): Buffer => der(0x06, hex(digits));
const commonName = (name: string): Buffer => sequence(der(0x31, sequence(oid('550403'), der(0x0c, Buffer.from(name)))));

const VERSION_3 = der(0xa0, der(0x02, hex('02')));
const ECDSA_WITH_SHA256 = sequence(oid('2a8648ce3d040302'));
const IS_AUTHORITY = sequence(oid('551d13'), der(0x04, sequence(der(0x01, hex('ff')))));
const forAddress = (ip: string): Buffer =>
  sequence(oid('551d11'), der(0x04, sequence(der(0x87, Buffer.from(ip.split('.').map(Number))))));

/** Without an issuer, the result is a self-signed authority. */
export function issue(name: string, issuer?: Identity, { ip = '127.0.0.1', isExpired = false } = {}): Identity {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const key = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
  const until = isExpired ? der(0x17, Buffer.from('010101000000Z')) : der(0x18, Buffer.from('99991231235959Z'));
  const content = sequence(
    VERSION_3,
    der(0x02, hex('01')),
    ECDSA_WITH_SHA256,
    commonName(issuer?.name ?? name),
    sequence(der(0x17, Buffer.from('000101000000Z')), until),
    commonName(name),
    publicKey.export({ type: 'spki', format: 'der' }),
    der(0xa3, sequence(issuer ? forAddress(ip) : IS_AUTHORITY)),
  );
  const signature = der(0x03, hex('00'), sign('sha256', content, issuer?.key ?? key));
  return { name, key, cert: new X509Certificate(sequence(content, ECDSA_WITH_SHA256, signature)).toString() };
}
