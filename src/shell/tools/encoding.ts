/** `base64`, and `openssl` with its related commands: `rand`, `base64`, `dgst`, `version`. */
import { decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import { noteDrawn } from '../../lib/drawn-values.ts';
import { bytesOf, textOf } from '../../lib/text/bytes.ts';
import type { HostContext } from '../process.ts';
import { md5, sha1, sha256, sha512 } from './checksums.ts';
import { certificateCommand } from './openssl-certificates.ts';
import { sClient } from './openssl-client.ts';
import { passwd } from './openssl-passwd.ts';
import { type HostTool, type HostToolProcess, note } from './tool-input.ts';

export const base64: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'diw:',
    long: { decode: 'd', wrap: 'w', 'ignore-garbage': 'i' },
  });
  if (options.operands.length > 1) return process.usageError(`extra operand ‘${options.operands[1]}’`);
  const width = Number(options.value('w') ?? 76);
  if (!Number.isInteger(width) || width < 0) return process.complain(`invalid wrap size: ‘${options.value('w')}’`);
  for (const input of process.inputs(options.operands)) {
    const text = await input.text();
    if (!options.has('d')) process.stdout.write(wrapped(encodeBase64(bytesOf(text)), width));
    else {
      const decoded = decodeLikeGnu(text, options.has('i'));
      process.stdout.write(decoded.text);
      if (!decoded.isWhole) process.complain('invalid input');
    }
  }
  return process.status;
};

/**
 * Decodes the complete groups before the first invalid character. A short final group is decoded but reported as an
 * error.
 */
function decodeLikeGnu(given: string, ignoresGarbage: boolean): { text: string; isWhole: boolean } {
  const text = given.replace(ignoresGarbage ? /[^A-Za-z0-9+/=]/g : /\n/g, '');
  const valid = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?/.exec(text)![0];
  const rest = text.slice(valid.length);
  const isShort = /^[A-Za-z0-9+/]{2,3}$/.test(rest);
  return { text: textOf(decodeBase64(valid + (isShort ? rest : ''))), isWhole: rest === '' };
}

/** Breaks the text into lines of `width`. A width of 0 leaves it as it is, without a final newline. */
function wrapped(text: string, width: number): string {
  if (width === 0) return text;
  const lines: string[] = [];
  for (let at = 0; at < text.length; at += width) lines.push(`${text.slice(at, at + width)}\n`);
  return lines.join('');
}

const OPENSSL_WIDTH = 64;

/** The simulated options of the commands that do not handle certificates. */
const SIMPLE_OPTIONS = new Map<string | undefined, string>([
  ['base64', 'd e A in'],
  ['dgst', 'md5 sha1 sha256 sha512 r hex'],
  ['enc', 'base64 a d e A in'],
  ['passwd', '1 apr1 salt stdin'],
  ['rand', 'hex base64'],
  ['s_client', 'connect servername CAfile showcerts'],
  ['version', 'v'],
]);

export const openssl: HostTool = async (process) => {
  const [command, ...args] = process.args;
  const knownOptions = SIMPLE_OPTIONS.get(Object.hasOwn(digests, command ?? '') ? 'dgst' : command);
  const unsupportedOption =
    knownOptions && args.find((word) => /^-./.test(word) && !knownOptions.split(' ').includes(word.slice(1)));
  if (unsupportedOption)
    return note(process, `${unsupportedOption} is not among the simulated options of openssl ${command}.`, 1);
  if (command === 's_client') return sClient(process, args);
  if (command === 'passwd') return passwd(process, args, (count) => randomBytes(process.host, count));
  if (command === 'rand') return rand(process, args);
  if (command === 'base64' || (command === 'enc' && (args[0] === '-base64' || args[0] === '-a')))
    return enc(process, args);
  if (command === 'dgst' || (command !== undefined && Object.hasOwn(digests, command)))
    return digest(process, command === 'dgst' ? args : [`-${command}`, ...args]);
  const running = certificateCommand(process, () => encodeBase64(randomBytes(process.host, 48)));
  if (running) return running;
  if (command === 'version') {
    process.stdout.write('OpenSSL 3.0.17 1 Jul 2025 (Library: OpenSSL 3.0.17 1 Jul 2025)\n');
    return 0;
  }
  const simulated = 'rand, base64, dgst, passwd, genrsa, genpkey, ecparam, req, x509, verify, s_client and version';
  return note(process, `the simulated commands of openssl are ${simulated}.`, 1);
};

const digests: Readonly<Record<string, { label: string; sum(text: string): string }>> = {
  md5: { label: 'MD5', sum: md5 },
  sha1: { label: 'SHA1', sum: sha1 },
  sha256: { label: 'SHA2-256', sum: sha256 },
  sha512: { label: 'SHA2-512', sum: sha512 },
};

/** `openssl dgst -sha256 [-r] [file...]`; SHA-256 unless another one is named. */
async function digest(process: HostToolProcess, args: readonly string[]): Promise<number> {
  const flags = args.filter((word) => /^-./.test(word)).map((word) => word.slice(1));
  const { label, sum } = digests[flags.find((flag) => Object.hasOwn(digests, flag)) ?? 'sha256']!;
  let status = 0;
  const operands = args.filter((word) => !/^-./.test(word));
  const inputs = process.open(operands, (name, reason) => {
    process.stderr.write(`${name}: ${reason}\n`);
    status = 1;
  });
  for (const input of inputs) {
    const name = input.name === '-' ? 'stdin' : input.name;
    const value = sum(await input.text());
    process.stdout.write(flags.includes('r') ? `${value} *${name}\n` : `${label}(${name})= ${value}\n`);
  }
  return status;
}

async function enc(process: HostToolProcess, args: readonly string[]): Promise<number> {
  const at = args.indexOf('-in');
  const [input] = process.open(at < 0 ? [] : [args[at + 1] ?? ''], (name, reason) => {
    process.stderr.write(`Can't open "${name}" for reading, ${reason}\n`);
  });
  if (!input) return 1;
  const text = await input.text();
  const oneLine = args.includes('-A');
  process.stdout.write(
    args.includes('-d')
      ? textOf(decodeBase64(text))
      : wrapped(encodeBase64(bytesOf(text)), oneLine ? 0 : OPENSSL_WIDTH),
  );
  return 0;
}

const MAX_BYTES = 1_000_000;

function rand(process: HostToolProcess, args: readonly string[]): number {
  const count = Number(args.find((word) => /^\d+$/.test(word)) ?? Number.NaN);
  if (!(count > 0 && count <= MAX_BYTES)) {
    process.stderr.write('rand: Number of bytes must be given\nrand: Use -help for summary.\n');
    return 1;
  }
  const bytes = randomBytes(process.host, count);
  const print = (text: string): void => {
    noteDrawn(text.trim());
    process.stdout.write(text);
  };
  if (args.includes('-hex')) print(`${bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')}\n`);
  else if (args.includes('-base64')) print(wrapped(encodeBase64(bytes), OPENSSL_WIDTH));
  else process.stdout.write(String.fromCharCode(...bytes.map((byte) => byte & 0x7f)));
  return 0;
}

const callCounts = new WeakMap<HostContext, number>();

/** Simplified: the bytes derive from the host, the time and a call counter, so that a session replays identically. */
export function randomBytes(host: HostContext, count: number): number[] {
  const callCount = (callCounts.get(host) ?? 0) + 1;
  callCounts.set(host, callCount);
  const bytes: number[] = [];
  for (let block = 0; bytes.length < count; block++) {
    const digest = sha256(`${host.name} ${host.clock.now()} ${callCount} ${block}`);
    for (let at = 0; at < digest.length; at += 2) bytes.push(Number.parseInt(digest.slice(at, at + 2), 16));
  }
  return bytes.slice(0, count);
}
