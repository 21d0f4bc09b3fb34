/**
 * Renders a page without styles or scripts, such as those of the built-in images, as React elements. Where no frame is
 * possible, it shows every page. Only listed tags and the attributes read here pass, so no script, style or outside URL
 * can get in. Links and forms lead back into the simulated network.
 * `data-live` names a URL whose connection is held open; `data-field` and `data-width` mark where its pushed values go.
 */
import { t } from '@lingui/core/macro';
import { createElement, type FormEvent, Fragment, type ReactNode, useEffect } from 'react';
import { optionElements } from '../../../components/fields.tsx';
import { serviceIdentity } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { serviceWithId, taskName } from '../../../state/rows.ts';
import { resolveLink } from './address.ts';
import { type ShownPage, useBrowser } from './browser-state.ts';

type LiveFields = Readonly<Record<string, string>>;

/** The allowed tags, with their classes. */
const tagClasses: Readonly<Record<string, string>> = {
  h1: 'mb-2 text-title font-[650]',
  h2: 'mt-3 mb-1 text-heading font-[650]',
  h3: 'mt-2 mb-1 text-prominent font-[650]',
  h4: 'mt-2 text-body font-[650]',
  p: 'my-1.5',
  ul: 'my-1.5 list-disc pl-5',
  ol: 'my-1.5 list-decimal pl-5',
  li: '',
  table: 'my-1.5 border-collapse',
  thead: '',
  tbody: '',
  tr: '',
  th: 'border-b border-line2 py-0.5 pr-4 text-left font-[650]',
  td: 'border-b border-line py-0.5 pr-4 text-left',
  pre: 'my-1.5 font-mono text-small whitespace-pre-wrap',
  code: 'font-mono text-small',
  strong: '',
  b: '',
  em: 'italic',
  small: 'text-small text-t2',
  label: 'mr-3 my-1 inline-flex items-center gap-1.5',
  section: 'my-1.5',
  // Sections are laid out in columns, so that a short window shows them all.
  main: 'flex flex-wrap gap-x-8 [&>p]:w-full [&>section]:max-w-110 [&>section]:min-w-40 [&>section]:flex-1 [&_h2]:mt-0',
  div: '',
  span: '',
  center: 'text-center',
  footer: 'mt-3 text-small text-t2',
};

/** Inside these tags, white space between children is dropped. */
const TAGS_WITHOUT_TEXT = new Set(['TABLE', 'THEAD', 'TBODY', 'TR', 'UL', 'OL', 'SELECT']);
const inputTypes = new Set(['text', 'number', 'password', 'radio', 'checkbox', 'hidden', 'email', 'search']);
const CONTROL_CLASS = 'h-8 rounded-control border border-line2 bg-stage px-2 text-body';

/** The tags that have a case of their own, or that show nothing. */
const OTHER_TAGS = /^(html|head|title|meta|body|a|form|button|input|select|option|br|hr)$/;
const PLAIN_ATTRIBUTE =
  /^(lang|charset|content|id|class|href|action|method|type|name|value|size|checked|selected|disabled|aria-(label|pressed)|data-(live|field|width|swarm))$/;
/** These are left out with their contents. Any other unlisted tag shows its contents. */
const HIDDEN_TAGS = /^(script|style|template|svg|iframe|object|textarea|dialog|datalist)$/;

/** Returns true if the page has nothing that would be left out here. */
export function isPlain(parsed: Document): boolean {
  return [...parsed.querySelectorAll('*')].every((element) => {
    const { localName: tag } = element;
    const isKnown = (name: string): boolean =>
      PLAIN_ATTRIBUTE.test(name) || (name === 'style' && element.hasAttribute('data-width'));
    return (
      (Object.hasOwn(tagClasses, tag) || OTHER_TAGS.test(tag)) &&
      element.getAttributeNames().every(isKnown) &&
      (tag !== 'input' || inputTypes.has(element.getAttribute('type') ?? 'text')) &&
      !element.matches('[href^="javascript:" i], [href^="#"]')
    );
  });
}

export function PlainPage({ page, parsed }: { page: ShownPage; parsed: Document }) {
  const live = useBrowser((state) => state.live);
  const livePath = parsed.querySelector('[data-live]')?.getAttribute('data-live') ?? null;
  useEffect(() => {
    const url = livePath === null ? null : resolveLink(page.url, livePath);
    return url ? useBrowser.getState().holdLive(url) : undefined;
  }, [livePath, page.url]);
  return (
    <article aria-label={parsed.title || t`Page`} className="text-body">
      {childrenOf(parsed.body, live?.fields ?? {})}
      {live?.state === 'lost' && (
        <p className="mt-2 text-small text-t2">{t`The connection for live updates was lost. Reconnecting…`}</p>
      )}
    </article>
  );
}

function childrenOf(parent: Element, fields: LiveFields): ReactNode[] {
  return [...parent.childNodes].map((node, index) => {
    if (node.nodeType === Node.TEXT_NODE)
      return TAGS_WITHOUT_TEXT.has(parent.tagName) && !node.textContent?.trim() ? null : node.textContent;
    return node.nodeType === Node.ELEMENT_NODE ? elementOf(node as Element, fields, index) : null;
  });
}

function elementOf(element: Element, fields: LiveFields, key: number): ReactNode {
  const tag = element.tagName.toLowerCase();
  const children = () => childrenOf(element, fields);
  switch (tag) {
    case 'a':
      return (
        <button
          key={key}
          type="button"
          className="underline underline-offset-2"
          onClick={() => useBrowser.getState().followLink(element.getAttribute('href') ?? '')}
        >
          {children()}
        </button>
      );
    case 'form':
      return (
        <form
          key={key}
          onSubmit={(event) => submit(event, element)}
          className="my-2 flex flex-wrap items-center gap-2 first:mt-0"
        >
          {children()}
        </form>
      );
    case 'button':
      return (
        <button
          key={key}
          type={element.getAttribute('type') === 'button' ? 'button' : 'submit'}
          name={element.getAttribute('name') ?? undefined}
          value={element.getAttribute('value') ?? undefined}
          disabled={element.hasAttribute('disabled')}
          aria-pressed={element.getAttribute('aria-pressed') === 'true' || undefined}
          className="h-8 phone:h-11 min-w-24 rounded-control border border-line2 bg-raise px-4 font-[650] enabled:hover:border-t1 disabled:border-t1"
        >
          {children()}
        </button>
      );
    case 'input':
      return inputOf(element, key);
    case 'select':
      return (
        <select
          key={key}
          name={element.getAttribute('name') ?? undefined}
          defaultValue={element.querySelector('option[selected]')?.getAttribute('value') ?? undefined}
          className={CONTROL_CLASS}
        >
          {optionElements(
            [...element.querySelectorAll('option')].map(({ value, textContent }) => [value, textContent]),
          )}
        </select>
      );
    case 'br':
    case 'hr':
      return createElement(tag, { key });
  }
  if (HIDDEN_TAGS.test(tag) || element.hasAttribute('hidden')) return null;
  if (!Object.hasOwn(tagClasses, tag)) return <Fragment key={key}>{children()}</Fragment>;
  const className = tagClasses[tag];
  if (element.hasAttribute('data-swarm')) return <SwarmDrawing key={key} />;
  const width = element.getAttribute('data-width');
  if (width !== null) return <Bar key={key} width={fields[width] ?? widthIn(element.getAttribute('style'))} />;
  const field = element.getAttribute('data-field');
  const isError = element.classList.contains('error');
  return createElement(
    tag,
    { key, className: `${className} ${isError ? 'border-l-2 border-t1 pl-2 font-[650]' : ''}` },
    ...(field !== null && fields[field] !== undefined ? [fields[field]] : children()),
  );
}

function inputOf(element: Element, key: number): ReactNode {
  const type = element.getAttribute('type') ?? 'text';
  if (!inputTypes.has(type)) return null;
  const isCheckable = type === 'radio' || type === 'checkbox';
  const value = element.getAttribute('value') ?? undefined;
  return (
    <input
      key={key}
      type={type}
      name={element.getAttribute('name') ?? undefined}
      aria-label={element.getAttribute('aria-label') ?? undefined}
      autoComplete="off"
      size={Math.min(60, Number(element.getAttribute('size'))) || undefined}
      {...(isCheckable ? { value, defaultChecked: element.hasAttribute('checked') } : { defaultValue: value })}
      className={isCheckable ? '' : `${CONTROL_CLASS} ${element.hasAttribute('size') ? '' : 'w-40'}`}
    />
  );
}

function submit(event: FormEvent<HTMLFormElement>, form: Element): void {
  event.preventDefault();
  const { submitter } = event.nativeEvent as SubmitEvent;
  const fields = new URLSearchParams();
  for (const [name, value] of new FormData(event.currentTarget, submitter))
    if (typeof value === 'string') fields.append(name, value);
  const action = form.getAttribute('action') ?? '';
  const { followLink } = useBrowser.getState();
  if (form.getAttribute('method')?.toUpperCase() === 'POST') followLink(action, { body: fields.toString() });
  else followLink(`${action.split('?')[0]}?${fields}`);
}

/** Reads the width from a style such as `width: 52.5%`. */
function widthIn(style: string | null): string {
  return /width:\s*(\d+(?:\.\d+)?%)/.exec(style ?? '')?.[1] ?? '0%';
}

function Bar({ width }: { width: string }) {
  const safe = /^\d+(\.\d+)?%$/.test(width) ? width : '0%';
  return (
    <div className="h-4 w-full max-w-110 border border-line2">
      <div className="h-full bg-t1 transition-[width] duration-200 ease-chrome" style={{ width: safe }} />
    </div>
  );
}

/** The page of the visualizer image: a column per node, with a box per task. */
function SwarmDrawing() {
  const snapshot = useCluster((state) => state.snapshot);
  const theme = useCluster((state) => state.theme);
  if (!snapshot) return null;
  return (
    <div className="flex flex-wrap gap-3">
      {snapshot.nodes.map((node) => (
        <section key={node.id} className="min-w-32 border border-line2 p-2">
          <h3 className="text-body font-[650]">{node.machine}</h3>
          <p className="mb-1 text-small text-t2">
            {node.role}, {node.state}
          </p>
          {snapshot.tasks
            .filter((task) => task.machine === node.machine && task.state === 'running')
            .map((task) => {
              const { fill, ink } = serviceIdentity(serviceWithId(snapshot, task.serviceId)?.hueIndex ?? 0, theme);
              return (
                <p key={task.id} className="my-0.5 px-1.5 text-small" style={{ background: fill, color: ink }}>
                  {taskName(task)}
                </p>
              );
            })}
        </section>
      ))}
    </div>
  );
}
