/**
 * Before work is shared, this empties the imported files that the simulation does not read, because no pattern finds
 * every credential in them. It handles plain files, such as nginx.conf: those that are no stack file, env file or secret.
 * The next step, in with-placeholders.ts, masks the private values in all that remains.
 */
import * as v from 'valibot';
import type { ContainerSpec, Mount, ServiceSpec } from '../../docker/engine-api.ts';
import { addressesInFile } from '../../images/inference/mentions.ts';
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { isWithin } from '../../protocol/host-files.ts';
import type { Start } from '../../protocol/start.ts';
import { nameOf, resolvePath } from '../../shell/os/paths.ts';
import { HOME } from '../../shell/shell.ts';
import { readerOf, usesBySource } from '../../stacks/import/hosts/supply-binds.ts';
import type { Reader } from '../../stacks/import/placeholder-content.ts';
import { folderOf } from '../../stacks/import/project-files.ts';
import { readersOf } from '../../stacks/import/supply-files.ts';
import { DOT_ENV_EXAMPLES } from '../../stacks/import/supply-variables.ts';
import { ProjectFiles } from '../../stacks/masking/file-places.ts';
import type { Material } from './material.ts';
import { type MountedText, simulatedTexts, variablesNaming } from './simulated-files.ts';
import { loadedStack, type SavedWork } from './unused-files.ts';

export const EMPTIED = '# placeholder\n';
/** Keys, certificates and password hashes. They keep their form here, and the next step masks their secret parts. */
const KEY_MATERIAL = /^(-----BEGIN |[\w.@-]+:(\$(apr1|2[abxy]|[156])\$|\{SHA))/;
/** The JSON keys that hold a file's text: `text`, `value`, an import's `file:…` or `external:…` choice, or a path. */
const CONTENT_KEY = /^(text$|value$|file:|external:)|\//;

export interface FileContents {
  /** The replacement for a text. */
  replacements: Map<string, string>;
  /** The texts of the mounted files from which a server takes a password. */
  passwords: string[];
}

/**
 * Decides what replaces each imported text. It stays if the simulation reads it, an image is built from it, or it is
 * key material or not a plain file. Any other is reduced to a placeholder with its ports. SQL that is read loses its
 * rows. `material` is the saved work's files and API requests.
 */
export function fileContents(start: Start, material: Material): FileContents {
  const { files, requests } = material;
  const { mounted, specs } = mountedTexts(start, material);
  const commands = bodies(requests, /\/exec$/).map(({ Cmd }) => [Cmd].flat().join(' '));
  const textsInUse = simulatedTexts(mounted, commands);
  const buildRequestsJson = JSON.stringify(bodies(requests, /^\/build/));
  const project = new ProjectFiles(files);
  const plainFiles = new Set(files.flatMap(([path, text]) => (project.roleOf(path, text) === 'text' ? path : [])));
  const imported = files.filter(([path]) => plainFiles.has(path) && Object.hasOwn(start.files ?? {}, path));
  const configs = configsIn(start.requests).map(({ text }) => text);
  const nonPlainTexts = new Set(
    files.flatMap(([path, text]) =>
      plainFiles.has(path) && !DOT_ENV_EXAMPLES.includes(nameOf(`/${path}`)) ? [] : text,
    ),
  );
  const wiringIn = wiringFinder(specs, mounted);
  const replacements = new Map<string, string>();
  for (const text of [...imported.map(([, text]) => text), ...configs]) {
    const isNeeded =
      textsInUse.has(text) ||
      nonPlainTexts.has(text) ||
      KEY_MATERIAL.test(text) ||
      buildRequestsJson.includes(JSON.stringify(text));
    if (!isNeeded && text.trim() !== '') replacements.set(text, EMPTIED + wiringIn(text));
  }
  const cells = new Map<string, number>();
  for (const { text, target } of mounted)
    if (textsInUse.has(text) && target.endsWith('.sql')) replacements.set(text, withoutRows(text, cells));
  const passwords = mounted.filter((one) => variablesNaming(one).some((name) => name.includes('PASSWORD')));
  return { replacements, passwords: passwords.map(({ text }) => text) };
}

/** Applies the replacements to every copy of a file in the work: on the hosts, in bind mounts and in configs (`Data`). */
export function withContents<Saved extends SavedWork>(work: Saved, { replacements }: FileContents): Saved {
  const names = new Set(Object.keys(work.start.files ?? {}).map((path) => nameOf(`/${path}`)));
  const replacedBase64 = (base64: string): string => {
    const text = replacements.get(decodeBase64Text(base64));
    return text === undefined ? base64 : encodeBase64(utf8Bytes(text));
  };
  return JSON.parse(JSON.stringify(work), (key, value: unknown) => {
    if (typeof value !== 'string') return value;
    if (key === 'Data') return replacedBase64(value);
    // If a file contains only `web`, a service named `web` must stay. So a single line is replaced only under a file's key.
    const isContent = value.includes('\n') || CONTENT_KEY.test(key) || names.has(key);
    return (isContent && replacements.get(value)) || value;
  }) as Saved;
}

type Body = Readonly<Record<string, unknown>>;

const bodies = (requests: Material['requests'], pattern: RegExp): Body[] =>
  requests.filter(({ path }) => pattern.test(path)).map(({ body }) => fieldsOf(body));

export const configsIn = (requests: Material['requests'] = []): { name: string; text: string }[] =>
  bodies(requests, /^\/configs\/create/).flatMap(({ Name, Data }) =>
    typeof Data === 'string' ? { name: String(Name), text: decodeBase64Text(Data) } : [],
  );

/** Converts the body of a `docker run` request to the form that a service's container has. */
function containerOf({ Image, Entrypoint, Cmd, Env, Healthcheck, HostConfig }: Body): ContainerSpec {
  const { Binds, Mounts } = fieldsOf(HostConfig);
  const binds = [Binds ?? []].flat().map((bind): Mount => {
    const [Source = '', Target = ''] = String(bind).split(':');
    return { Type: 'bind', Source, Target };
  });
  return {
    Image,
    Command: Entrypoint,
    Args: Cmd,
    Env,
    Healthcheck,
    Mounts: [binds, Mounts ?? []].flat(),
  } as ContainerSpec;
}

const optionalStrings = v.nullish(v.array(v.string()));
const optionalTargets = v.nullish(v.array(v.object({ Target: v.nullish(v.string()) })));
/** The shape of a usable service spec. It is checked because a recording also holds requests that Docker refused. */
const wellFormed = v.object({
  TaskTemplate: v.object({
    Networks: optionalTargets,
    ContainerSpec: v.object({
      Image: v.string(),
      Command: optionalStrings,
      Args: optionalStrings,
      Env: optionalStrings,
      Mounts: optionalTargets,
      Configs: optionalTargets,
    }),
  }),
});

/**
 * Lists each file and config that a container mounts, with its path there, and the specs of all services and
 * containers. The stack counts too, because it may not have been deployed yet.
 */
function mountedTexts(
  start: Start,
  { files, stackFiles, requests }: Material,
): { mounted: MountedText[]; specs: ServiceSpec[] } {
  const loaded = loadedStack(start)?.loaded;
  const specs = [
    ...(loaded?.specs ?? []),
    ...bodies(requests, /^\/services\//),
    ...bodies(requests, /^\/containers\/create/).map((body) => ({
      TaskTemplate: { ContainerSpec: containerOf(body) },
    })),
  ]
    .filter((spec): boolean => v.is(wellFormed, spec))
    .map((spec) => ({ ...spec, Mode: fieldsOf(fieldsOf(spec).Mode) }) as ServiceSpec);
  const mounted: MountedText[] = [];
  const mount = (source: string, readers: readonly Reader[]): void => {
    for (const [key, text] of files) {
      const path = resolvePath(HOME, key);
      if (!isWithin(path, source)) continue;
      for (const { service, target } of readers)
        mounted.push({ service, target: target + path.slice(source.length), text });
    }
  };
  for (const [source, uses] of usesBySource(specs, start)) mount(source, uses.map(readerOf));
  for (const [key, { file }] of loaded?.stack.configs ?? [])
    if (file) mount(resolvePath(folderOf(stackFiles[0]!), file), readersOf(loaded!.stack, 'config', key));
  for (const { name, text } of configsIn(requests)) {
    const declared = [...(loaded?.stack.configs ?? [])].filter(([, config]) => config.name === name);
    const readers: Reader[] = declared.flatMap(([key]) => readersOf(loaded!.stack, 'config', key));
    for (const spec of specs)
      for (const { ConfigName, File } of spec.TaskTemplate.ContainerSpec?.Configs ?? [])
        if (ConfigName === name) readers.push(readerOf({ spec, mount: { Target: File?.Name ?? '' } as Mount }));
    mounted.push(...readers.map((reader) => ({ ...reader, text })));
  }
  return { mounted, specs };
}

/**
 * Returns a function that reduces a text to the service addresses and known ports in it, one per line. They must stay,
 * because the stand-in for an unknown image listens on the ports that mounted files name for it.
 */
function wiringFinder(specs: readonly ServiceSpec[], mounted: readonly MountedText[]): (text: string) => string {
  const names = new Set(
    specs.flatMap(({ Name, TaskTemplate }) => [
      Name,
      ...(TaskTemplate.Networks ?? []).flatMap(({ Aliases }) => Aliases ?? []),
    ]),
  );
  const addresses = new Map<string, string[]>();
  for (const { text, service } of mounted) {
    if (addresses.has(text)) continue;
    const env = [...(service.environment ?? [])].map((pair) => pair.join('='));
    const ofServices = addressesInFile(text, env).filter(({ host }) => names.has(host.replace(/^tasks\./, '')));
    addresses.set(
      text,
      ofServices.map(({ scheme, host, port }) => (port ? `${host}:${port}` : `${scheme}://${host}`)),
    );
  }
  const numbersIn = (text: string): string[] => text.match(/(?<![\w.])\d{2,5}(?![\w.])/g) ?? [];
  const ports = new Set(numbersIn(JSON.stringify([80, 443, specs, ...addresses.values()])));
  return (text) => {
    const kept = [...(addresses.get(text) ?? []), ...numbersIn(text).filter((number) => ports.has(number))];
    return [...new Set(kept)].map((line) => `${line}\n`).join('');
  };
}

/** Replaces the strings in an SQL script's rows with `'text1'`, `'text2'`…, one per value, so keys stay unique. */
function withoutRows(script: string, cells: Map<string, number>): string {
  const cell = (literal: string): string => {
    if (!cells.has(literal)) cells.set(literal, cells.size + 1);
    return `'text${cells.get(literal)}'`;
  };
  // Drop the rows of `COPY … FROM stdin`. Then scan strings, comments and keywords: comments go, and strings between
  // VALUES or UPDATE and the next semicolon are replaced, except for quoted column names.
  let isData = false;
  return script
    .replace(/(?<=\bFROM stdin;\r?\n)[\s\S]*?(?=^\\\.)/gim, '')
    .replace(
      /'(?:[^'\\]|\\[\s\S]|'')*'|"[^"]*"|--.*|\/\*[\s\S]*?\*\/|;|\b(?:VALUES?(?=\s*\()|(?<!ON )UPDATE\b)/gi,
      (token) => {
        if (/^[-/]/.test(token)) return ' ';
        if (/^['"]/.test(token)) return isData && !/^"[a-z_]+"$/i.test(token) ? cell(token) : token;
        isData = token !== ';';
        return token;
      },
    );
}
