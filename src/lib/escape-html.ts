/** Makes text safe to place in an HTML page. */
export function escapeHtml(text: string): string {
  if (!/[&<>"]/.test(text)) return text;
  return text.replace(/[&<>"]/g, (c) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' })[c]!);
}

const NAMED: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: ' ' };

/** Undoes `escapeHtml`, and numeric references. Other names, such as `&eacute;`, stay as they are. */
export function unescapeHtml(html: string): string {
  return html.replace(
    /&(amp|lt|gt|quot|apos|nbsp|#\d{1,6}|#x[\da-fA-F]{1,5});/g,
    (_, name: string) => NAMED[name] ?? String.fromCodePoint(Number(name.replace('#', '0'))),
  );
}
