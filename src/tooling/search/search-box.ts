/** The search box of the manual and of the lessons' pages. Both are one folder below the simulator. */
import { t } from '@lingui/core/macro';
import type { ExcerptPiece } from '../../course/search/excerpt.ts';
import { headingOf } from '../../course/search/heading.ts';
import { searchLoader } from '../../course/search/load-search.ts';
import { PASSAGES_FILE } from '../../course/search/passage.ts';
import { SCOPES, type Scope } from '../../course/search/scopes.ts';
import type { Hit, Search } from '../../course/search/search.ts';

const input = document.querySelector<HTMLInputElement>('#query')!;
const panel = document.querySelector<HTMLElement>('#results')!;
const status = panel.querySelector('p')!;
const list = panel.querySelector('ol')!;
const box = input.parentElement!;

const loadSearch = searchLoader(() => fetch(`../${PASSAGES_FILE}`));

function scopeOfPage(search: Search): Scope {
  const page = /\/docs\/([^/]*?)(\.html)?$/.exec(location.pathname)?.[1];
  if (page === undefined) return SCOPES.course;
  return search.isForContributors(page) ? SCOPES.contributor : SCOPES.manual;
}

async function showResults(): Promise<void> {
  panel.hidden = input.value.trim() === '';
  status.textContent ||= t`Loading…`;
  try {
    const search = await loadSearch();
    const hits = search.find(input.value, scopeOfPage(search));
    const count = hits.length;
    list.replaceChildren(...hits.map(item));
    panel.scrollTop = 0;
    status.textContent = count === 0 ? t`No results` : t`Results: ${count}`;
  } catch (error) {
    console.error(error);
    status.textContent = t`The search could not be loaded. Check the connection, and type again.`;
  }
}

function item({ passage, pieces }: Hit): HTMLElement {
  const { group, title, language } = headingOf(passage);
  const link = element('a', element('strong', title, ' ', element('small', group)), ...pieces.map(nodeOf));
  if (language) link.lang = language;
  if (passage.address) link.href = `../${passage.address}`;
  else link.tabIndex = 0;
  return element('li', link);
}

function nodeOf({ text, isCode, isMatch }: ExcerptPiece): Node | string {
  const marked = isMatch ? element('mark', text) : text;
  return isCode ? element('code', marked) : marked;
}

function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...children: (Node | string)[]) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

function onKey(event: KeyboardEvent): void {
  const stops: HTMLElement[] = [input, ...Array.from(list.querySelectorAll('a'))];
  const at = stops.indexOf(event.target as HTMLElement);
  if (event.key === 'Enter' && at === 0) stops[1]?.click();
  else if (event.key === 'ArrowDown') stops[at + 1]?.focus();
  else if (event.key === 'ArrowUp') stops[at - 1]?.focus();
  else if (event.key === 'Escape') {
    input.value = '';
    input.focus();
    panel.hidden = true;
  } else return;
  event.preventDefault();
}

input.addEventListener('input', showResults);
input.addEventListener('focus', showResults);
box.addEventListener('keydown', onKey);
document.addEventListener('keydown', (event) => {
  if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'k') return;
  event.preventDefault();
  input.focus();
  input.select();
});
document.addEventListener('click', ({ target }) => {
  if (!box.contains(target as Node) || (target as Element).closest('[href]')) panel.hidden = true;
});
// The reader may have typed before this script arrived.
if (input.value !== '') void showResults();
