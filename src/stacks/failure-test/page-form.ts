/** Fills in a page's form as a visitor might. The worker has no DOM, so it reads the tags itself. */

export interface Form {
  path: string;
  /** URL-encoded. */
  body: string;
}

type Attributes = Readonly<Record<string, string | undefined>>;

/** It suits a column for text and one for numbers. */
const ANY_VALUE = '3';
const VALUES: Attributes = {
  email: 'test@example.com',
  url: 'https://example.com/',
  date: '2030-01-01',
  time: '12:00',
  'datetime-local': '2030-01-01T12:00',
  checkbox: 'on',
};

const ATTRIBUTE = /([\w-]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+)))?/g;
const FIELD = /<(input|textarea|select|button)\b([^>]*)>(?:\s*<option\b([^>]*)>([^<]*))?/gi;

const attributesOf = (tag = ''): Attributes =>
  Object.fromEntries(
    Array.from(tag.matchAll(ATTRIBUTE), ([, name, ...values]) => [
      name!.toLowerCase(),
      (values.find((value) => value !== undefined) ?? '').replaceAll('&amp;', '&'),
    ]),
  );

/** Returns the first form that posts something typed to the page's own site. One with only buttons may delete. */
export function firstForm(html: string, pagePath: string): Form | null {
  const base = `http://page${pagePath}`;
  for (const [, tag, content = ''] of html.replace(/<!--.*?-->/gs, '').matchAll(/<form\b([^>]*)>(.*?)<\/form>/gis)) {
    const { method = '', action = '', enctype = '' } = attributesOf(tag);
    const url = URL.canParse(action, base) ? new URL(action, base) : null;
    if (method.toLowerCase() !== 'post' || /multipart|plain/i.test(enctype) || url?.host !== 'page') continue;
    const fields = new URLSearchParams();
    let isTyped = false;
    for (const [, element = '', own, option, label] of content.matchAll(FIELD)) {
      const { name, type = element.toLowerCase(), value, min, disabled } = attributesOf(own);
      if (!name || disabled !== undefined || fields.has(name)) continue;
      isTyped ||= !/^(hidden|submit|button)$/i.test(type);
      const given = type === 'hidden' ? (value ?? '') : value || attributesOf(option).value || label?.trim();
      fields.set(name, given ?? min ?? VALUES[type.toLowerCase()] ?? ANY_VALUE);
    }
    if (isTyped) return { path: url.pathname + url.search, body: fields.toString() };
  }
  return null;
}
