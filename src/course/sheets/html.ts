/** Reduces a lab sheet's HTML to text. Unknown tags stay, because they are usually placeholders such as `<token>`. */

const TAG =
  /<\/?(?:a|b|i|u|p|s|em|strong|span|div|br|hr|h[1-6]|[uod]l|li|d[td]|table|t[rdh]|thead|tbody|code|pre|kbd|tt|img|center|font|details|summary|su[bp]|small|mark|ins|del|figure|figcaption|blockquote|section|article|iframe|video|picture|svg|script|style|form|input|button|html|head|body|meta|link)(?:\s[^<>]{0,2000})?\/?>/gi;
const ENTITIES = new Map(
  Object.entries({
    lt: '<',
    gt: '>',
    amp: '&',
    quot: '"',
    apos: "'",
    nbsp: ' ',
    mdash: '—',
    ndash: '–',
    rarr: '→',
    copy: '©',
  }),
);

export const withoutTags = (html: string): string => decodeEntities(html.replace(TAG, ''));

export function decodeEntities(text: string): string {
  return text.replace(/&(?:#(\d{1,5}|x[\da-f]{1,4})|(\w{2,6}));/gi, (written, code?: string, name = '') =>
    code ? String.fromCodePoint(Number(`0${code}`)).replace(/[\p{C}\p{Z}]/u, ' ') : (ENTITIES.get(name) ?? written),
  );
}

/** Rewrites images, links, Hugo's buttons and code as Markdown, and drops other tags. Code spans stay as they are. */
export function htmlAsMarkdown(text: string): string {
  const attribute = (tag: string, name: string): string =>
    new RegExp(`\\s${name}=(?:"([^"]*)|'([^']*)|([^\\s>]*))`, 'i').exec(tag)?.slice(1).join('') ?? '';
  const convert = (html: string): string =>
    html
      .replace(/\{\{< ?button text="([^"]*)" url="([^"\s]*)" ?>\}\}/g, '[$1]($2)')
      .replace(/\{\{[<%] [^{}]* [>%]\}\}|<!--[^>]*-->|<(script|style)\b[^<]*<\/\1>|\{%[^%]*%\}/gi, '')
      .replace(
        /<img\s[^<>]*>/gi,
        (tag) => `![${attribute(tag, 'alt')}](${attribute(tag, 'src').replaceAll(' ', '%20')})`,
      )
      .replace(/(<a\s[^<>]*>)([^<]+)<\/a>/gi, (_, tag, words) => `[${words}](${attribute(tag, 'href')})`)
      .replace(/<(code|kbd|tt)>([^<]+)<\/\1>/gi, (_, _tag, code) => `\`${decodeEntities(code)}\``)
      .replace(/<br ?\/?>|<\/(?:p|li|td|th)>/gi, '\n')
      .replace(TAG, '');
  return text
    .split(/(`[^`]+`)/)
    .map((segment, index) => (index % 2 ? segment : convert(segment)))
    .join('');
}
