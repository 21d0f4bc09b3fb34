/** Shows the number of problems in the title and the icon of the browser's tab. */

import { setTabStatus } from '../../state/activity/tab-title.ts';

/** Returns a function that restores both. */
export function showInTab(status: string, problems: number): () => void {
  const link = document.querySelector<HTMLLinkElement>('link[rel="icon"]');
  const icon = link?.href ?? '';
  setTabStatus(status);
  if (link && problems > 0) link.href = countIcon(problems);
  return () => {
    setTabStatus('');
    if (link && problems > 0) link.href = icon;
  };
}

/** Returns the data URL of an icon with the count in white on red, which suits light and dark tab bars. */
function countIcon(count: number): string {
  const text = count > 99 ? '99+' : String(count);
  const fontSize = [0, 17, 14, 10][text.length];
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 20 20"><rect width="20" height="20" rx="5" fill="#d92d20"/><text x="10" y="10" dy=".36em" text-anchor="middle" font-family="sans-serif" font-weight="700" font-size="${fontSize}" fill="#fff">${text}</text></svg>`;
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
