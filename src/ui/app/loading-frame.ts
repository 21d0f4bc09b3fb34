/** The build inlines this script. It shows "Loading…" in the page's language, and reports code that fails to load. */
import { t } from '@lingui/core/macro';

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

showNotice('status', t`Loading…`);
// The page's script element comes after this one, and its error does not bubble.
addEventListener('error', reportMissingCode, { capture: true });
