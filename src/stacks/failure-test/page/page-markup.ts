/** Reads what a page can ask its server for, and fills in its forms as a visitor might. The worker has no DOM. */
import { DomUtils, parseDocument } from 'htmlparser2';
import type { PageCall } from './page-call.ts';

export interface Form {
  /** As written. */
  action: string;
  /** URL-encoded. Null if it needs a file, or has nothing to type: one with only buttons may delete. */
  body: string | null;
  isLogin: boolean;
}

export interface Markup {
  /** The value of `<base href>`. May be empty. */
  base: string;
  /** The texts of inline scripts and of event handlers. */
  code: string[];
  /** The addresses of the other scripts, as written. */
  scripts: string[];
  links: string[];
  /** Those that post. */
  forms: Form[];
  /** Those that htmx's attributes ask for. */
  calls: PageCall[];
}

type Element = ReturnType<typeof DomUtils.findAll>[number];

/** It suits a column for text and one for numbers. */
const ANY_VALUE = '3';
const VALUES: Readonly<Record<string, string>> = {
  email: 'test@example.com',
  url: 'https://example.com/',
  date: '2030-01-01',
  time: '12:00',
  'datetime-local': '2030-01-01T12:00',
  checkbox: 'on',
};

const named = (pattern: RegExp, parent: Pick<Element, 'children'>): Element[] =>
  DomUtils.findAll(({ name }) => pattern.test(name), parent.children);

export function readMarkup(html: string): Markup {
  const page = parseDocument(html);
  const scripts = named(/^script$/, page).filter(({ attribs }) =>
    /^(module|.*(script|babel))?$/i.test(attribs.type ?? ''),
  );
  const attributes = named(/./, page).flatMap(({ attribs }) => Object.entries(attribs));
  return {
    base: named(/^base$/, page)[0]?.attribs.href ?? '',
    code: [
      ...scripts.flatMap((one) => (one.attribs.src ? [] : DomUtils.textContent(one))),
      ...attributes.flatMap(([name, value]) => (/^on[a-z]+$/.test(name) ? value : [])),
    ],
    scripts: scripts.flatMap(({ attribs }) => attribs.src || []),
    links: named(/^a$/, page).flatMap(({ attribs }) => attribs.href || []),
    forms: named(/^form$/, page)
      .filter(({ attribs }) => attribs.method?.toLowerCase() === 'post')
      .map((form) => ({
        action: form.attribs.action ?? '',
        body: filledIn(form),
        isLogin: named(/^input$/, form).some(({ attribs }) => attribs.type === 'password'),
      })),
    calls: attributes.flatMap(([name, url]) => {
      const method = /^(?:data-)?hx-(get|post|put|patch|delete)$/.exec(name)?.[1]?.toUpperCase();
      return method ? { method, url, isPlain: method === 'GET' } : [];
    }),
  };
}

function filledIn(form: Element): string | null {
  if (/multipart|plain/i.test(form.attribs.enctype ?? '')) return null;
  const fields = new URLSearchParams();
  let isTyped = false;
  for (const field of named(/^(input|textarea|select|button)$/, form)) {
    const { name, type = field.name, value, min, disabled } = field.attribs;
    if (!name || disabled !== undefined || fields.has(name)) continue;
    isTyped ||= !/^(hidden|submit|button)$/i.test(type);
    // An option with an empty value asks for a choice.
    const option = named(/^option$/, field).find(({ attribs }) => attribs.value !== '');
    const chosen = option && (option.attribs.value ?? DomUtils.textContent(option).trim());
    const given = type === 'hidden' ? (value ?? '') : value || chosen;
    fields.set(name, given ?? min ?? VALUES[type.toLowerCase()] ?? ANY_VALUE);
  }
  return isTyped ? fields.toString() : null;
}
