/**
 * The `openssl` subcommands for keys and certificates: `genrsa`, `genpkey`, `ecparam`, `req`, `x509` and `verify`.
 * They use the simulated PEM files of `lib/tls/pem.ts`, which involve no cryptography: a key is a random id, and a
 * signature is the id of the key that signed.
 */
import { sha256 } from '../../lib/sha256.ts';
import { formatDate } from '../../lib/text/date-format.ts';
import { type Certificate, type CertificateRequest, readPem, writePem } from '../../lib/tls/pem.ts';
import { whyUntrusted } from '../../lib/tls/verify.ts';
import { LineReader, readAll } from '../os/line-reader.ts';
import { whyNotWritable } from '../os/memory-files.ts';
import { resolvePath } from '../os/paths.ts';
import type { Process } from '../process.ts';

const DEFAULT_DAYS = 30;
const DAY_MS = 86_400_000;

/** Ends the command with its message and status 1, or 2 for `verify`. */
class OpensslError extends Error {}

interface Call {
  readonly process: Process;
  readonly options: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
  /** Answers to prompts. */
  readonly answers: LineReader;
  newKeyId(): string;
}

interface Command {
  /** The options without a value, and those with one, each separated by spaces. */
  readonly flags: string;
  readonly valued: string;
  run(call: Call): Promise<void>;
}

const KEY_COMMAND: Command = {
  flags: 'des3 aes128 aes192 aes256 genkey noout traditional quiet',
  valued: 'out passout pass algorithm pkeyopt name rand writerand',
  run: async (call) => {
    const isEncrypted = [...call.options.keys()].some((name) => /^(des|aes)/.test(name));
    await makeKey(call, 'out', isEncrypted);
  },
};

const COMMANDS: Readonly<Record<string, Command>> = {
  genrsa: KEY_COMMAND,
  genpkey: KEY_COMMAND,
  ecparam: KEY_COMMAND,
  req: {
    flags: 'new x509 nodes noenc batch utf8 text noout subject verify quiet',
    valued:
      'newkey key keyout in out subj days addext config extensions reqexts passin passout pkeyopt set_serial CA CAkey',
    run: req,
  },
  x509: {
    flags: 'req CAcreateserial text noout subject issuer dates startdate enddate fingerprint',
    valued: 'in out days signkey key CA CAkey CAserial set_serial extfile extensions copy_extensions passin ext',
    run: x509,
  },
  verify: { flags: 'verbose', valued: 'CAfile untrusted', run: verify },
};

/** Runs the process's subcommand. Returns null if it is not one of these. */
export function certificateCommand(process: Process, newKeyId: () => string): Promise<number> | null {
  const [name = ''] = process.args;
  return Object.hasOwn(COMMANDS, name) ? run(process, name, newKeyId) : null;
}

async function run(process: Process, name: string, newKeyId: () => string): Promise<number> {
  const command = COMMANDS[name]!;
  const options = new Map<string, string>();
  const operands: string[] = [];
  const words = process.args.slice(1);
  const misuse = (text: string): OpensslError => new OpensslError(`${name}: ${text}\n${name}: Use -help for summary.`);
  try {
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
      const [, option, inline] = /^--?(\w+)(?:=(.*))?$/.exec(word) ?? [];
      if (option === undefined) operands.push(word);
      else if (command.valued.split(' ').includes(option)) {
        const value = inline ?? words.shift();
        if (value === undefined) throw misuse(`Option -${option} needs a value`);
        options.set(option, option === 'addext' ? `${options.get(option) ?? ''}\n${value}` : value);
      } else if (command.flags.split(' ').includes(option) || /^sha\d+$/.test(option)) options.set(option, '');
      else throw new OpensslError(`swarmscope: -${option} is not among the simulated options of openssl ${name}.`);
    }
    if (!/^\d+$/.test(options.get('days') ?? '1')) throw misuse(`Can't parse "${options.get('days')}" as a number`);
    await command.run({ process, options, operands, newKeyId, answers: new LineReader(process.stdin, process.signal) });
    return 0;
  } catch (error) {
    if (!(error instanceof OpensslError)) throw error;
    process.stderr.write(`${error.message}\n`);
    return name === 'verify' ? 2 : 1;
  }
}

// ---- commands

/** `openssl req`: makes or reads a signing request. With `-x509` or `-CA`, it signs that at once. */
async function req(call: Call): Promise<void> {
  const { options } = call;
  const isNew = ['new', 'newkey', 'x509', 'CA'].some((name) => options.has(name)) && !options.has('in');
  const request = isNew ? await newRequest(call) : await loadRequest(call);
  if (options.has('x509') || options.has('CA')) return show(call, await sign(call, request, request.key));
  if (options.has('text'))
    call.process.stdout.write(`Certificate Request:\n    Data:\n        Subject: ${request.subject}\n`);
  if (options.has('subject')) call.process.stdout.write(`subject=${request.subject}\n`);
  if (!options.has('noout')) save(call, 'out', writePem('CERTIFICATE REQUEST', request));
}

/** `openssl x509`: shows a certificate, or with `-req` signs a request. */
async function x509(call: Call): Promise<void> {
  const { options, process } = call;
  if (!options.has('req')) return show(call, await load(call, 'in', 'CERTIFICATE'));
  const request = await loadRequest(call);
  const keyOption = ['signkey', 'key'].find((name) => options.has(name));
  if (keyOption === undefined && !options.has('CA'))
    throw new OpensslError('We need a private key to sign with, use -key or -CAkey or -CA with private key');
  const key = keyOption === undefined ? request.key : await loadKey(call, keyOption);
  // A request's own extensions are dropped unless they are asked for.
  const copied = options.get('copy_extensions')?.startsWith('copy') ? request.names : [];
  const names = options.has('extfile') ? alternativeNames(read(call, options.get('extfile')!)) : copied;
  const certificate = await sign(call, { ...request, key, names }, key);
  process.stderr.write(`Certificate request self-signature ok\nsubject=${request.subject}\n`);
  show(call, certificate);
}

async function verify(call: Call): Promise<void> {
  const fileOf = (option: string): string => (call.options.has(option) ? read(call, call.options.get(option)!) : '');
  for (const name of call.operands) {
    const reason = whyUntrusted(
      read(call, name) + fileOf('untrusted'),
      fileOf('CAfile'),
      call.process.host.clock.now(),
    );
    if (reason !== null)
      throw new OpensslError(`error at 0 depth lookup: ${reason}\nerror ${name}: verification failed`);
    call.process.stdout.write(`${name}: OK\n`);
  }
}

// ---- keys, requests and certificates

/** Writes a new key to the file that `option` names. Returns the key's id, which stands for the key itself. */
async function makeKey(call: Call, option: string, isEncrypted: boolean): Promise<string> {
  const key = call.newKeyId();
  const secret = isEncrypted && { passphrase: await passphrase(call, 'passout', 'Enter PEM pass phrase:') };
  if (secret && !call.options.has('passout') && !call.options.has('pass')) {
    const again = await ask(call, 'Verifying - Enter PEM pass phrase:');
    if (again !== secret.passphrase) throw new OpensslError('Verify failure');
  }
  save(call, option, writePem('PRIVATE KEY', { key, ...secret }));
  return key;
}

async function loadKey(call: Call, option: string): Promise<string> {
  const { key, passphrase: expected } = await load(call, option, 'PRIVATE KEY');
  const name = call.options.get(option);
  if (expected !== undefined && expected !== (await passphrase(call, 'passin', `Enter pass phrase for ${name}:`)))
    throw new OpensslError(`Could not read private key from ${name}`);
  return key;
}

/** Reads `pass:TEXT`, `env:NAME` or `file:PATH` from the option, or else prompts. */
async function passphrase(call: Call, option: string, prompt: string): Promise<string> {
  const [, source, value = ''] = /^(\w+):(.*)$/.exec(call.options.get(option) ?? call.options.get('pass') ?? '') ?? [];
  if (source === 'file') return read(call, value).split('\n')[0]!;
  if (source === 'env') return call.process.env.get(value) ?? '';
  return source === 'pass' ? value : ask(call, prompt);
}

function loadRequest(call: Call): Promise<CertificateRequest> {
  return load(call, 'in', 'CERTIFICATE REQUEST');
}

async function newRequest(call: Call): Promise<CertificateRequest> {
  const { options } = call;
  const config = options.has('config') ? read(call, options.get('config')!) : '';
  const given = options.get('subj');
  if (given !== undefined && !/^(\/[\w.]+=[^/]*)+\/?$/.test(given))
    throw new OpensslError(
      `req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... This name is not in that format: '${given}'`,
    );
  const isEncrypted = !options.has('nodes') && !options.has('noenc') && !/^\s*encrypt_key\s*=\s*no/m.test(config);
  const key = options.has('key') ? await loadKey(call, 'key') : await makeKey(call, 'keyout', isEncrypted);
  const fields = given?.split('/').map((field) => field.replace('=', ' = ')) ?? (await subjectFields(call, config));
  const names = alternativeNames(`${options.get('addext') ?? ''}\n${config}`);
  return { key, subject: fields.filter((field) => / = ./.test(field)).join(', '), names };
}

/** Short name, long name, prompt and default of the fields of a subject. */
const SUBJECT = [
  ['C', 'countryName', 'Country Name (2 letter code)', 'AU'],
  ['ST', 'stateOrProvinceName', 'State or Province Name (full name)', 'Some-State'],
  ['L', 'localityName', 'Locality Name (eg, city)', ''],
  ['O', 'organizationName', 'Organization Name (eg, company)', 'Internet Widgits Pty Ltd'],
  ['OU', 'organizationalUnitName', 'Organizational Unit Name (eg, section)', ''],
  ['CN', 'commonName', 'Common Name (e.g. server FQDN or YOUR name)', ''],
  ['emailAddress', 'emailAddress', 'Email Address', ''],
] as const;

/** Takes the subject from a configuration with `prompt = no`, or else asks for it. */
async function subjectFields(call: Call, config: string): Promise<string[]> {
  const fields: string[] = [];
  for (const [short, long, prompt, fallback] of SUBJECT) {
    let value: string = fallback;
    if (/^\s*prompt\s*=\s*no/m.test(config))
      value = new RegExp(`^\\s*(?:${short}|${long})\\s*=(.*)`, 'm').exec(config)?.[1]?.trim() ?? '';
    else if (!call.options.has('batch')) value = (await ask(call, `${prompt} [${fallback}]:`)) || fallback;
    if (value !== '.') fields.push(`${short} = ${value}`);
  }
  return fields;
}

/** Reads `subjectAltName = DNS:a, IP:b`, or the `DNS.1 = a` lines of the section that it names. */
function alternativeNames(config: string): string[] {
  const list = /^\s*subjectAltName\s*=(.*)/m.exec(config)?.[1] ?? '';
  const entries = list.includes('@')
    ? config.matchAll(/^\s*(DNS|IP)\.\d+\s*=\s*(\S+)/gm)
    : list.matchAll(/(DNS|IP)(?:\.\d+)?:\s*([^,\s]+)/g);
  return [...entries].map(([, kind, name]) => `${kind}:${name}`);
}

/** Signs with `-CA`, or else with the subject's own key. */
async function sign(call: Call, request: CertificateRequest, ownKey: string): Promise<Certificate> {
  const { options, process } = call;
  const authority = options.has('CA') ? await load(call, 'CA', 'CERTIFICATE') : { ...request, key: ownKey };
  if (options.has('CA') && (await loadKey(call, options.has('CAkey') ? 'CAkey' : 'CA')) !== authority.key)
    throw new OpensslError('CA certificate and CA private key do not match');
  const notBefore = Math.floor(process.host.clock.now());
  const notAfter = notBefore + Number(options.get('days') ?? DEFAULT_DAYS) * DAY_MS;
  return { ...request, issuer: authority.subject, signedBy: authority.key, notBefore, notAfter };
}

function show(call: Call, certificate: Certificate): void {
  const { subject, issuer, notBefore, notAfter, names } = certificate;
  const pem = writePem('CERTIFICATE', certificate);
  const listed = names.join(', ').replaceAll('IP:', 'IP Address:');
  const extension = (indent: string): string =>
    names.length > 0 ? `${indent}X509v3 Subject Alternative Name: \n${indent}    ${listed}\n` : '';
  const [startdate, enddate] = [`notBefore=${dateOf(notBefore)}\n`, `notAfter=${dateOf(notAfter)}\n`];
  const parts = new Map(
    Object.entries({
      subject: `subject=${subject}\n`,
      issuer: `issuer=${issuer}\n`,
      startdate,
      enddate,
      dates: startdate + enddate,
      ext: extension(''),
      fingerprint: `sha256 Fingerprint=${sha256(pem).toUpperCase().match(/../g)!.join(':')}\n`,
      text: `Certificate:\n    Data:\n        Issuer: ${issuer}\n        Validity\n            Not Before: ${dateOf(notBefore)}\n            Not After : ${dateOf(notAfter)}\n        Subject: ${subject}\n${extension(' '.repeat(12))}`,
    }),
  );
  const text = [...call.options.keys()].map((option) => parts.get(option) ?? '').join('');
  save(call, 'out', call.options.has('noout') ? text : text + pem);
}

/** `Jan  1 00:00:00 2026 GMT` */
function dateOf(ms: number): string {
  return formatDate(ms, '%b %e %T %Y GMT');
}

// ---- files and prompts

function read({ process }: Call, name: string): string {
  const text = process.host.files.read(resolvePath(process.cwd, name));
  if (text === null) throw new OpensslError(`Can't open "${name}" for reading, No such file or directory`);
  return text;
}

/** Reads the first block of a kind from the file that an option names, or from standard input. */
async function load<Kind extends Parameters<typeof readPem>[0]>(
  call: Call,
  option: string,
  kind: Kind,
): Promise<Parameters<typeof writePem<Kind>>[1]> {
  const name = call.options.get(option);
  const text = name === undefined ? await readAll(call.process.stdin, call.process.signal) : read(call, name);
  const [block] = readPem(kind, text);
  if (block?.fields) return block.fields;
  const note = block ? '\nswarmscope: only files that this simulated openssl made can be read' : '';
  throw new OpensslError(`Could not read ${kind.toLowerCase()} from ${name ?? '<stdin>'}${note}`);
}

function save({ process, options }: Call, option: string, text: string): void {
  const name = options.get(option) ?? (option === 'keyout' ? 'privkey.pem' : '-');
  if (name === '-' || name === '/dev/stdout') return process.stdout.write(text);
  const { files } = process.host;
  const path = resolvePath(process.cwd, name);
  const reason = whyNotWritable(files, path);
  if (reason) throw new OpensslError(`Can't open "${name}" for writing, ${reason}`);
  // A key and its certificate may go into one file.
  const isShared = option === 'out' && options.get('keyout') === name;
  files.write(path, (isShared ? (files.read(path) ?? '') : '') + text);
}

async function ask({ process, answers }: Call, prompt: string): Promise<string> {
  process.stderr.write(prompt);
  const line = await answers.next();
  if (line === null) throw new OpensslError('\nError making certificate request: no input');
  return line.text.trim();
}
