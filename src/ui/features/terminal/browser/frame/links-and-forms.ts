/** Follows the page's links and submits its forms in the simulated Browser, unless a script has prevented that. */
import { post, unsupported } from './channel.ts';
import { textOf } from './fetch.ts';
import { navigate, pageUrl } from './location.ts';
import { override } from './override.ts';
import { prepared } from './scripts.ts';

/** The default action of each event that is under way. */
const defaults = new WeakMap<Event, () => void>();

/** Calls `act` after the page's last listener, wherever that stops the event. */
function replaceDefault(event: Event, act: () => void): void {
  const listeners = new AbortController();
  const settle = (): void => {
    listeners.abort();
    if (!defaults.delete(event) || event.defaultPrevented) return;
    event.preventDefault();
    act();
  };
  defaults.set(event, settle);
  const path = event.composedPath();
  const afterBubble = (seen: Event) =>
    seen === event && (seen.cancelBubble || seen.currentTarget === window) && settle();
  const afterCapture = (seen: Event) => seen === event && seen.cancelBubble && settle();
  for (const target of path) {
    target.addEventListener(event.type, afterBubble, { signal: listeners.signal });
    target.addEventListener(event.type, afterCapture, { signal: listeners.signal, capture: true });
  }
  setTimeout(() => listeners.abort());
}

function follow(link: Element, runsScripts: boolean): void {
  const href = link.getAttribute('href') ?? link.getAttribute('xlink:href') ?? '';
  const code = /^\s*javascript:(.*)/is.exec(href)?.[1];
  if (link.hasAttribute('download')) unsupported('<a download>');
  else if (code === undefined) navigate(href);
  else if (runsScripts) new Function(prepared(code))();
}

async function submit(form: HTMLFormElement, submitter: HTMLElement | null): Promise<void> {
  // A field named `action` or `method` hides the form's property.
  const setting = (name: string): string => submitter?.getAttribute(`form${name}`) ?? form.getAttribute(name) ?? '';
  const url = setting('action') === '' ? pageUrl() : new URL(setting('action'), document.baseURI);
  const data = new FormData(form, submitter);
  const text = (value: string | File): string =>
    typeof value === 'string' ? value.replace(/\r?\n/g, '\r\n') : value.name;
  const query = new URLSearchParams([...data].map(([name, value]) => [name, text(value)])).toString();
  if (url.protocol === 'javascript:') return;
  if (setting('method').toLowerCase() !== 'post') {
    url.search = query;
    return post({ type: 'navigate', url: url.href, post: null, replaces: false });
  }
  const multipart = setting('enctype').toLowerCase() === 'multipart/form-data' && new Response(data);
  const sent = multipart
    ? { type: multipart.headers.get('content-type')!, body: await textOf(multipart) }
    : { type: 'application/x-www-form-urlencoded', body: query };
  post({ type: 'navigate', url: url.href, post: sent, replaces: false });
}

const isLink = (target: EventTarget): target is Element =>
  target instanceof Element && target.matches('a[*|href], area[href]');

const closesDialog = (form: HTMLFormElement, submitter: HTMLElement | null): boolean =>
  (submitter?.getAttribute('formmethod') ?? form.getAttribute('method'))?.toLowerCase() === 'dialog';

export function simulateLinksAndForms(runsScripts: boolean): void {
  const onClick = (event: Event): void => {
    const path = event.composedPath();
    const link = path.find(isLink);
    if (link) replaceDefault(event, () => follow(link, runsScripts));
  };
  const onSubmit = (event: SubmitEvent): void => {
    const form = event.target as HTMLFormElement;
    if (event.isTrusted && !closesDialog(form, event.submitter))
      replaceDefault(event, () => void submit(form, event.submitter));
  };
  addEventListener('click', onClick, true);
  addEventListener('submit', onSubmit, true);
  const { stopImmediatePropagation } = Event.prototype;
  override(Event.prototype, {
    stopImmediatePropagation(): void {
      stopImmediatePropagation.call(this);
      // No listener follows, so the real default is prevented now, and the script may still prevent the simulated one.
      const settle = defaults.get(this);
      if (!settle || this.defaultPrevented) return;
      this.preventDefault();
      override(this, { defaultPrevented: false, preventDefault: () => override(this, { defaultPrevented: true }) });
      setTimeout(settle);
    },
  });
  const { click } = HTMLElement.prototype;
  override(HTMLElement.prototype, {
    click(): void {
      // The event of an element outside the document does not pass the window.
      if (!this.isConnected && isLink(this)) follow(this, runsScripts);
      else click.call(this);
    },
  });
  override(HTMLFormElement.prototype, {
    submit(): void {
      void submit(this, null);
    },
  });
}
