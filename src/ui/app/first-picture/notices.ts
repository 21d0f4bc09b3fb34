/** Runs on every visit. Says that the page is loading if it gets no first picture, and reports code that does not arrive. */
import { t } from '@lingui/core/macro';
import hasFirstPicture from './is-due.ts';

function showNotice(role: 'status' | 'alert', ...content: (string | Node)[]): void {
  const notice = Object.assign(document.createElement('p'), { role, className: 'p-6 text-t2' });
  notice.append(...content);
  document.getElementById('root')!.replaceChildren(notice);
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

if (!hasFirstPicture) showNotice('status', t`Loading…`);
// The page's script element comes after this one, and its error does not bubble.
addEventListener('error', reportMissingCode, { capture: true });

export default hasFirstPicture;
