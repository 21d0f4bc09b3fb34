/** Loads a page's scripts and modules, and provides the hooks that their rewritten code calls. */
import { headerOf } from '../../../../../lib/header-of.ts';
import { notify } from './channel.ts';
import { pageLocation } from './location.ts';
import { blobUrl, fetchFile, hasType, isLocalData, typeOf } from './resources.ts';
import { HOOKS, type RewrittenScript, rewriteScript, type ScriptHooks, type ScriptKind } from './rewrite-script.ts';

const JAVASCRIPT = /^(text|application)\/(x-)?(java|ecma)script/i;

export const isClassic = (type: string): boolean => type.trim() === '' || JAVASCRIPT.test(type.trim());

export const prepared = (code: string, kind: ScriptKind = 'script', url = document.baseURI): string =>
  rewriteScript(code, kind, url).code();

/** Errors then name the script's address. */
export const named = (code: string, url: string): string => `${code}\n//# sourceURL=${url}`;

export async function classicUrl(url: string): Promise<string | null> {
  const file = await fetchFile(url, 'script');
  const isStrict = file && /nosniff/i.test(headerOf(file.headers, 'x-content-type-options') ?? '');
  if (!file || (isStrict && !hasType(file, JAVASCRIPT))) return null;
  return blobUrl(named(prepared(file.body, 'script', file.url), file.url), 'text/javascript');
}

/** Runs an inline script, or registers an import map, without leaving its element in the page. */
function runInline(text: string, type = ''): void {
  document.documentElement.appendChild(Object.assign(document.createElement('script'), { type, text })).remove();
}

// --- modules ------------------------------------------------------------------------------------------------------------

interface Module extends RewrittenScript {
  /** The base of its imports. */
  url: string;
  type: string;
  /** Its `blob:` address, once it has one. */
  linked?: string;
}

const fetching = new Map<string, Promise<Module | null>>();
const modules = new Map<string, Module>();
const importMap = new Map<string, string>();

/** Simplified: `scopes` are ignored. */
export function addImportMap(json: string): void {
  for (const [name, target] of Object.entries<string>(JSON.parse(json).imports ?? {}))
    importMap.set(name, new URL(target, document.baseURI).href);
}

function resolve(specifier: string, base: string): string {
  const [mapped] = [...importMap.keys()]
    .filter((name) => name === specifier || (name.endsWith('/') && specifier.startsWith(name)))
    .sort((a, b) => b.length - a.length);
  if (mapped !== undefined) return importMap.get(mapped) + specifier.slice(mapped.length);
  if (/^\.{0,2}\//.test(specifier) || URL.canParse(specifier)) return new URL(specifier, base).href;
  throw new TypeError(`Failed to resolve module specifier "${specifier}"`);
}

const moduleOf = (code: string, url: string): Module => ({
  ...rewriteScript(named(code, url), 'module', url),
  url,
  type: 'text/javascript',
});

async function fetchModule(url: string): Promise<Module | null> {
  const file = await fetchFile(url, 'script', true);
  if (!file) return null;
  // The browser itself checks that such a file is imported with its type.
  if (/^(application\/json|text\/css)/i.test(typeOf(file)))
    return { imports: [], code: () => file.body, url, type: typeOf(file) };
  return hasType(file, JAVASCRIPT) ? moduleOf(file.body, file.url) : null;
}

/** Fetches a module and all that it imports. Rejects if one is missing. */
async function fetchGraph(key: string, seen: Set<string>): Promise<void> {
  if (seen.has(key) || isLocalData(key)) return;
  seen.add(key);
  if (!fetching.has(key)) fetching.set(key, fetchModule(key));
  const module = await fetching.get(key);
  if (!module) throw new TypeError(`Failed to fetch the module ${key}`);
  modules.set(key, module);
  await Promise.all(module.imports.map((specifier) => fetchGraph(resolve(specifier, module.url), seen)));
}

/** A blob cannot name one that does not exist yet, so an import that closes a cycle goes through an import map. */
async function linkedGraph(root: string): Promise<string> {
  await fetchGraph(root, new Set());
  const cycles = new Set<string>();
  const link = (key: string, importers: readonly string[]): string => {
    const module = modules.get(key);
    if (importers.includes(key)) cycles.add(key);
    if (!module || importers.includes(key)) return key;
    const linkImport = (specifier: string): string => link(resolve(specifier, module.url), [...importers, key]);
    module.linked ??= blobUrl(module.code(linkImport), module.type);
    return module.linked;
  };
  const address = link(root, []);
  const imports = Object.fromEntries([...cycles].map((key) => [key, modules.get(key)!.linked]));
  if (cycles.size > 0) runInline(JSON.stringify({ imports }), 'importmap');
  return address;
}

export function moduleUrl(key: string): Promise<string | null> {
  return linkedGraph(key).catch((error: Error) => {
    notify('error', String(error));
    return null;
  });
}

export function inlineModuleUrl(code: string): Promise<string | null> {
  const key = `inline:${fetching.size}`;
  fetching.set(key, Promise.resolve(moduleOf(code, document.baseURI)));
  return moduleUrl(key);
}

// --- hooks --------------------------------------------------------------------------------------------------------------

const withPageLocation = (owner: object): object =>
  new Proxy(
    {},
    {
      get: (_, key) => (key === 'location' ? pageLocation : Reflect.get(owner, key)),
      set: (_, __, link) => Reflect.set(pageLocation, 'href', link),
    },
  );

export function provideHooks(): void {
  const real = window.location;
  const hooks: ScriptHooks & { importBlob?: (url: string, options?: ImportCallOptions) => Promise<unknown> } = {
    value: (value) => (value === real ? pageLocation : value),
    owner: (owner) =>
      owner === window || owner === document || owner === window.top ? withPageLocation(owner as object) : owner,
    variable: (get, set) => ({
      get value() {
        return hooks.value(get());
      },
      set value(value) {
        if (get() === real) pageLocation.href = String(value);
        else set(value);
      },
    }),
    code: (code) => (typeof code === 'string' ? prepared(code) : code),
    load: async (base, name, options) => hooks.importBlob!(await linkedGraph(resolve(String(name), base)), options),
    meta: (url) => ({ url, resolve: (specifier: string) => resolve(specifier, url) }),
  };
  Object.defineProperty(window, HOOKS, { value: hooks });
  // The policy lets only an inserted script import.
  runInline(`${HOOKS}.importBlob = (url, options) => import(url, options)`);
}

/** Compiles an attribute such as `onclick`, which the frame's policy does not let the browser do. */
export function compileHandler(element: Element, code: string): (event: Event) => unknown {
  const body = `with (document) with (this.form ?? {}) with (this) {${prepared(code, 'handler')}\n}`;
  return (event) => new Function('event', body).call(element, event);
}
