/**
 * Builds the page in the frame in the order of a browser's parser, so that a script sees only the elements before it.
 * The frame's real document has loaded by then, so its `readyState`, its events and `write` are simulated too.
 */
import { notify, unsupported } from './channel.ts';
import { addressAttribute, adopt, scheduleRefresh, setRealAddress } from './elements.ts';
import { pageUrl, setBase } from './location.ts';
import { override } from './override.ts';
import { addImportMap, compileHandler, inlineModuleUrl, isClassic, named, prepared } from './scripts.ts';

const loaded = (element: Element): Promise<unknown> =>
  new Promise((resolve) => {
    element.addEventListener('load', resolve);
    element.addEventListener('error', resolve);
  });

const isStyleSheet = (element: Element): boolean =>
  element.matches('link[rel~=stylesheet i][href]:not([href=""], [disabled])');

export async function buildDocument(
  html: string,
  parse: (html: string) => Document,
  runsScripts: boolean,
): Promise<void> {
  const deferred: (() => Promise<unknown>)[] = [];
  let readyState: DocumentReadyState = 'loading';
  let written = '';

  function write(...texts: unknown[]): void {
    if (readyState === 'loading') written += texts.join('');
    else unsupported('document.write');
  }

  function enter(state: DocumentReadyState): void {
    readyState = state;
    document.dispatchEvent(new Event('readystatechange'));
  }

  /** Copies an element without its children. It gets its address last, so that the real browser never sees that. */
  function copyOf(source: Element): Element {
    const name = addressAttribute(source);
    const link = name ? source.getAttribute(name) : null;
    if (name) source.removeAttribute(name);
    for (const ignored of ['srcset', 'srcdoc', 'integrity', 'crossorigin', 'ping']) source.removeAttribute(ignored);
    const copy = document.importNode(source, source instanceof HTMLTemplateElement);
    if (name && link !== null) copy.setAttribute(name, link);
    adopt(copy, runsScripts);
    return copy;
  }

  /** A parsed script is marked as having run, so a new element takes its place. */
  async function addScript(source: HTMLScriptElement, parent: Node): Promise<void> {
    const type = source.type.trim().toLowerCase();
    const link = source.getAttribute('src');
    if (type === 'importmap') return addImportMap(source.text);
    if (type !== 'module' && !isClassic(type)) return void parent.appendChild(document.importNode(source, true));
    if (!runsScripts || source.noModule) return;
    const script = document.createElement('script');
    for (const { name, value } of source.attributes)
      if (/^(id|class|data-.*)$/.test(name)) script.setAttribute(name, value);
      else if (name === 'onload' || name === 'onerror') Reflect.set(script, name, compileHandler(script, value));
    if (type === 'module') script.type = type;
    else if (link === null) script.text = named(prepared(source.text), pageUrl().href);
    const run = async (): Promise<unknown> => {
      parent.appendChild(script);
      if (link === '' || (link === null && type !== 'module')) return;
      const done = loaded(script);
      if (link !== null) script.src = link;
      else {
        const url = await inlineModuleUrl(source.text);
        if (url === null) return;
        setRealAddress(script, url);
      }
      return done;
    };
    if (type === 'module' || (link !== null && source.matches('[defer], [async]'))) return void deferred.push(run);
    await run();
    const markup = written;
    written = '';
    if (markup !== '') await addChildren(parse(`<body>${markup}`).body, parent);
  }

  async function addChildren(source: Node, parent: Node): Promise<void> {
    for (const node of [...source.childNodes]) {
      if (!(node instanceof Element)) parent.appendChild(document.importNode(node));
      else if (node instanceof HTMLScriptElement) await addScript(node, parent).catch(reportError);
      else if (node instanceof HTMLHeadElement) await addChildren(node, document.head);
      else if (node instanceof HTMLBaseElement) continue;
      else if (node instanceof HTMLMetaElement && node.httpEquiv !== '') applyHeader(node);
      else if (node.matches('object, embed, frameset, svg script')) unsupported(`<${node.localName}>`);
      else if (node.localName !== 'noscript' || !runsScripts) {
        const blocks = isStyleSheet(node);
        const copy = parent.appendChild(copyOf(node));
        if (blocks) await loaded(copy);
        await addChildren(node, copy);
      }
    }
  }

  const source = parse(html);
  override(document, {
    get readyState() {
      return readyState;
    },
    write,
    writeln: (...texts: unknown[]) => write(...texts, '\n'),
  });
  document.body.remove();
  for (const { name, value } of source.documentElement.attributes) document.documentElement.setAttribute(name, value);
  const base = source.querySelector('base[href]');
  if (base) setBase(base.getAttribute('href')!);
  await addChildren(source.documentElement, document.documentElement);
  enter('interactive');
  for (const run of deferred) await run();
  document.dispatchEvent(new Event('DOMContentLoaded', { bubbles: true }));
  enter('complete');
  dispatchEvent(new Event('load'));
  dispatchEvent(new PageTransitionEvent('pageshow'));
}

function applyHeader({ httpEquiv, content }: HTMLMetaElement): void {
  if (/^refresh$/i.test(httpEquiv)) scheduleRefresh(content);
  else if (/^content-security-policy$/i.test(httpEquiv)) notify('unsupported', 'Content-Security-Policy');
}
