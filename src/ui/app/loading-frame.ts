/**
 * The build inlines this script. It shows "Loading…" in the page's language, reports code that fails to load, and keeps
 * what is typed until the page listens.
 */
import { t } from '@lingui/core/macro';
import { waitingTextOf } from '../actions/key-text.ts';

function showNotice(role: 'status' | 'alert', ...content: (string | Node)[]): void {
  const notice = Object.assign(document.createElement('p'), { role });
  notice.append(...content);
  document.getElementById('loading-notice')!.replaceChildren(notice);
}

function reportMissingCode({ target }: Event): void {
  if (!(target instanceof Element && target.matches('body > script[type="module"]'))) return;
  const reload = Object.assign(document.createElement('button'), {
    className: 'text-accent underline',
    textContent: t`Reload the page`,
    onclick: () => location.reload(),
  });
  showNotice('alert', t`A part of the page could not be loaded.`, ' ', reload);
}

function keepKey(event: KeyboardEvent): void {
  if (!document.querySelector('#loading-notice [role="status"]')) return removeEventListener('keydown', keepKey);
  const { dataset } = document.documentElement;
  const text = waitingTextOf(event, dataset.typed !== undefined);
  if (text === undefined) return;
  event.preventDefault();
  dataset.typed = (dataset.typed ?? '') + text;
}

addEventListener('keydown', keepKey);
showNotice('status', t`Loading…`);
// The page's script element comes after this one, and its error does not bubble.
addEventListener('error', reportMissingCode, { capture: true });
