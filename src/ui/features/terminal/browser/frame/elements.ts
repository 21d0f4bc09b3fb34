/**
 * Lets the page's elements load their files from the simulated cluster. An address that the page gives an element is
 * kept from the real browser, which gets the file's `blob:` address later. Scripts read back what they have set.
 */
import { notify } from './channel.ts';
import { navigate } from './location.ts';
import { override } from './override.ts';
import { isLocalData, linkStyles, mediaUrl, styleSheetUrl } from './resources.ts';
import { classicUrl, compileHandler, moduleUrl } from './scripts.ts';

const LOADING_ELEMENTS = [
  [HTMLImageElement, 'src'],
  [HTMLScriptElement, 'src'],
  [HTMLLinkElement, 'href'],
  [HTMLIFrameElement, 'src'],
] as const;

const { getAttribute, setAttribute } = Element.prototype;
/** The address that the page has given each element. */
const addresses = new WeakMap<Element, string>();
/** The elements that wait for their file. */
const pending = new WeakSet<Element>();

/** Returns the name of the attribute that has the address of the element's file. */
export const addressAttribute = (element: Element): string | undefined =>
  LOADING_ELEMENTS.find(([kind]) => element instanceof kind)?.[1];

/** Resolves to null if the file cannot be had, and to undefined if the element needs none. */
async function addressFor(element: Element, url: string): Promise<string | null | undefined> {
  if (element instanceof HTMLImageElement) return mediaUrl(url);
  if (element instanceof HTMLScriptElement) return element.type === 'module' ? moduleUrl(url) : classicUrl(url);
  if (element instanceof HTMLLinkElement)
    return element.relList.contains('stylesheet') ? styleSheetUrl(url) : undefined;
  notify('blocked', url);
  return undefined;
}

async function load(element: Element, name: string, link: string): Promise<void> {
  addresses.set(element, link);
  if (link === '' || isLocalData(link)) return setAttribute.call(element, name, link);
  pending.add(element);
  // The script may still set `rel` or `type`.
  await Promise.resolve();
  const url = URL.canParse(link, document.baseURI) ? new URL(link, document.baseURI).href : null;
  const address = url === null ? null : await addressFor(element, url);
  if (addresses.get(element) !== link) return;
  pending.delete(element);
  if (address) setAttribute.call(element, name, address);
  else if (address === null) element.dispatchEvent(new Event('error'));
}

/** Sets an element's `src` or `href` in the real browser. */
export const setRealAddress = (element: Element, url: string): void =>
  setAttribute.call(element, addressAttribute(element)!, url);

/** The browser itself would navigate the frame, so this takes the element's place. */
export function scheduleRefresh(content: string): void {
  const [, seconds, link = ''] = /^\s*([\d.]+)\s*(?:[;,]?\s*(?:url\s*=\s*)?["']?([^"']*))?/i.exec(content) ?? [];
  if (seconds !== undefined) setTimeout(() => navigate(link, true), Number.parseFloat(seconds) * 1000);
}

/** Takes over an attribute that markup or a script has set directly. */
function adoptAttribute(element: Element, name: string, runsScripts: boolean): void {
  const value = getAttribute.call(element, name);
  if (value === null) return;
  if (name === addressAttribute(element)) {
    // A script that comes with markup never runs.
    if (value !== '' && !isLocalData(value) && !(element instanceof HTMLScriptElement)) void load(element, name, value);
  } else if (name === 'srcset') element.removeAttribute(name);
  else if (name === 'style')
    void relink(
      () => getAttribute.call(element, name),
      (css) => element.setAttribute(name, css),
    );
  else if (runsScripts && name.startsWith('on') && name in element)
    Reflect.set(element, name, compileHandler(element, value));
}

async function relink(read: () => string | null, write: (css: string) => void): Promise<void> {
  const css = read();
  if (!css || !/url\(|@import/i.test(css)) return;
  const linked = await linkStyles(css, document.baseURI);
  if (linked !== css && read() === css) write(linked);
}

const relinkSheet = (node: Node): void =>
  void (
    node instanceof HTMLStyleElement &&
    relink(
      () => node.textContent,
      (css) => node.replaceChildren(css),
    )
  );

const adopted = new WeakSet<Element>();

/** An element is adopted once, so that moving it does not bring back a handler that a script has replaced. */
export function adopt(element: Element, runsScripts: boolean): void {
  if (adopted.has(element)) return;
  adopted.add(element);
  for (const name of element.getAttributeNames()) adoptAttribute(element, name, runsScripts);
  relinkSheet(element);
}

export function simulateElements(runsScripts: boolean): void {
  for (const [{ prototype }, name] of LOADING_ELEMENTS) {
    const real = Object.getOwnPropertyDescriptor(prototype, name)!;
    Object.defineProperty(prototype, name, {
      get(this: Element): string {
        const link = addresses.get(this);
        return link && URL.canParse(link, document.baseURI)
          ? new URL(link, document.baseURI).href
          : real.get!.call(this);
      },
      set(this: Element, link: unknown): void {
        void load(this, name, String(link));
      },
    });
  }
  const { attachShadow } = Element.prototype;
  override(Element.prototype, {
    setAttribute(name: string, value: string): void {
      const isAddress = String(name).toLowerCase() === addressAttribute(this);
      if (isAddress) void load(this, addressAttribute(this)!, String(value));
      else setAttribute.call(this, name, value);
    },
    getAttribute(name: string): string | null {
      return (name === addressAttribute(this) ? addresses.get(this) : null) ?? getAttribute.call(this, name);
    },
    attachShadow(init: ShadowRootInit): ShadowRoot {
      return watch(attachShadow.call(this, init));
    },
  });
  const observer = new MutationObserver((changes) => {
    for (const { target, attributeName, addedNodes } of changes) {
      if (attributeName) adoptAttribute(target as Element, attributeName, runsScripts);
      else relinkSheet(target);
      for (const node of addedNodes)
        if (node instanceof Element) for (const one of [node, ...node.querySelectorAll('*')]) adopt(one, runsScripts);
    }
  });
  function watch<Root extends Document | ShadowRoot>(root: Root): Root {
    observer.observe(root, { subtree: true, childList: true, attributes: true });
    // The real browser has refused an address in markup, whose file is on its way.
    root.addEventListener(
      'error',
      (event) => event.isTrusted && pending.has(event.target as Element) && event.stopImmediatePropagation(),
      true,
    );
    return root;
  }
  watch(document);
}
