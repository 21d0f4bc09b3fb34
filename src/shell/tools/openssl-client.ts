/**
 * `openssl s_client` shows a server's certificate chain and whether it verifies.
 * Simplified: it makes the handshake with a HEAD request, and ends without passing on standard input.
 */
import { readPem } from '../../lib/tls/pem.ts';
import { whyUntrusted } from '../../lib/tls/verify.ts';
import { addressInHostsFile } from '../os/hosts-file.ts';
import { resolvePath } from '../os/paths.ts';
import type { Process } from '../process.ts';
import { fail, INTERRUPTED } from './tool-input.ts';

/** Source: `openssl: include/openssl/x509_vfy.h`. */
const VERIFY_CODES: Readonly<Record<string, number>> = {
  'certificate has expired': 10,
  'self-signed certificate': 18,
  'self-signed certificate in certificate chain': 19,
  'unable to get local issuer certificate': 20,
};
const CONNECT_LIMIT_MS = 130_000;

export async function sClient(process: Process, args: readonly string[]): Promise<number> {
  const { host, stdout, signal } = process;
  const option = (name: string): string | undefined => args.find((_, at) => args[at - 1] === name);
  const [, name, port] = /^(.+):(\d{1,5})$/.exec(option('-connect') ?? args.at(-1) ?? '') ?? [];
  if (name === undefined || !(Number(port) > 0 && Number(port) < 65_536))
    return fail(process, 's_client', '-connect argument or target parameter malformed or ambiguous');
  const file = option('-CAfile');
  const trusted = file === undefined ? '' : host.files.read(resolvePath(process.cwd, file));
  if (trusted === null) return fail(process, 's_client', `Error loading file ${file}`);
  const serverName = option('-servername') ?? name;
  const tls = { serverName, trusted: null, nowMs: host.clock.now() };
  const connection = host.network.connect({
    kind: 'connect',
    target: { host: addressInHostsFile(host, name) ?? name, port: Number(port), protocol: 'tcp' },
    request: { protocol: 'http', method: 'HEAD', path: '/', host: serverName, headers: {}, body: '', tls },
    timeoutMs: CONNECT_LIMIT_MS,
  });
  let abort = (): void => {};
  const aborted = new Promise<null>((resolve) => {
    abort = () => resolve(null);
  });
  signal.addEventListener('abort', abort);
  const result = await Promise.race([connection.result, aborted]);
  signal.removeEventListener('abort', abort);
  if (result === null) {
    connection.close();
    return INTERRUPTED;
  }
  if (!result.ok) return fail(process, 'connect', result.reason);
  stdout.write('CONNECTED(00000003)\n---\n');
  const { certificate } = result.response;
  stdout.write(
    certificate
      ? report(certificate, whyUntrusted(certificate, trusted, tls.nowMs))
      : 'no peer certificate available\n---\n',
  );
  return certificate ? 0 : 1;
}

function report(chain: string, problem: string | null): string {
  const blocks = readPem('CERTIFICATE', chain);
  const names = blocks.map(({ fields }) => fields ?? { subject: '(unknown)', issuer: '(unknown)' });
  return [
    `Certificate chain\n${names.map(({ subject, issuer }, at) => ` ${at} s:${subject}\n   i:${issuer}\n`).join('')}`,
    `Server certificate\n${blocks[0]?.text}subject=${names[0]?.subject}\nissuer=${names[0]?.issuer}\n`,
    `${problem === null ? 'Verification: OK' : `Verification error: ${problem}`}\n`,
    `New, TLSv1.3, Cipher is TLS_AES_256_GCM_SHA384\nVerify return code: ${problem === null ? 0 : VERIFY_CODES[problem]} (${problem ?? 'ok'})\n`,
    '',
  ].join('---\n');
}
