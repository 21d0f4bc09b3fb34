/** Renders the course as static HTML pages. These components run only in Node.js, when the site is built. */
import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import type { Lesson } from '../../../course/format/lesson.ts';
import { readMarkdownLesson } from '../../../course/format/markdown/read-markdown.ts';
import { paths } from '../../../course/outline.ts';
import { isReadable } from '../../../course/reading/readable.ts';
import type { RecordedLesson } from '../../../course/reading/recorded-lesson.ts';
import { memoized } from '../../../lib/memoized.ts';
import { IndexPage } from './index-page.tsx';
import { LessonPage } from './lesson-page.tsx';
import { SummaryPage } from './summary-page.tsx';

export interface ReadingSources {
  language: string;
  /** Sets the theme before the first paint. */
  themeScript: string;
  markdownOf(id: string): string;
  recordingOf(id: string): Promise<RecordedLesson>;
}

/** Returns a function that renders each page, by the name of its file. */
export function readingPages(sources: ReadingSources): Map<string, () => Promise<string>> {
  const lessonOf = memoized((id) => readMarkdownLesson(sources.markdownOf(id), id));
  const renderPage = ({ title, about }: Heading, page: ReactNode): string =>
    `<!doctype html>${renderToStaticMarkup(<Document {...{ title, about, sources }}>{page}</Document>)}`;
  const readablePaths = paths
    .map(({ title, chapters }) => ({ title, ids: chapters.flatMap(({ lessons }) => lessons).filter(isReadable) }))
    .filter(({ ids }) => ids.length > 0);

  const pages = new Map<string, () => Promise<string>>();
  const index = {
    title: t`Docker Swarm, step by step`,
    about: t`Read each lesson beside a live picture of its cluster. Start with Essentials: the other lessons build on it.`,
  };
  const summary = { title: t`Docker Swarm on two pages`, about: t`A summary of Essentials, to print and revise from` };
  pages.set('index.html', async () => {
    const all = readablePaths.map(({ title, ids }) => ({ title, lessons: ids.map(lessonOf) }));
    return renderPage(index, <IndexPage {...index} paths={all} summary={summary} />);
  });
  pages.set('summary.html', async () =>
    renderPage(summary, <SummaryPage {...summary} lessons={readablePaths[0]!.ids.map(lessonOf)} />),
  );
  for (const { title: path, ids } of readablePaths)
    for (const [at, id] of ids.entries())
      pages.set(`${id}.html`, async () => {
        const [lesson, recording] = [lessonOf(id), await sources.recordingOf(id)];
        const lastLink =
          ids === readablePaths[0]!.ids ? { id: 'summary', ...summary } : { id: 'index', title: t`All lessons` };
        const [previous, next = lastLink] = [ids[at - 1], ids[at + 1]].map((other) =>
          other ? lessonOf(other) : undefined,
        );
        return renderPage(lesson, <LessonPage {...{ lesson, recording, path, previous, next }} />);
      });
  return pages;
}

type Heading = Pick<Lesson, 'title' | 'about'>;

/** Some hosts drop "/index.html" from the address, which would break every relative link. */
const RESTORE_SLASH = "if (location.pathname.endsWith('/read')) location.replace('read/');";

function Document({
  title,
  about,
  sources,
  children,
}: Heading & { sources: ReadingSources; children: ReactNode }): JSX.Element {
  return (
    <html lang={sources.language}>
      <head>
        <meta charSet="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{`${title} – Swarmscope`}</title>
        <meta name="description" content={about} />
        <script>{RESTORE_SLASH + sources.themeScript}</script>
        <link rel="icon" href="../favicon.svg" type="image/svg+xml" />
        <link rel="stylesheet" href="reading.css" />
        <script type="module" src="reading.js" />
        <script type="module" src="../docs/search.js" />
      </head>
      <body>
        <a className="skip" href="#content">{t`Skip to the content`}</a>
        <header>
          <a className="home" href="index.html">
            <img src="../favicon.svg" alt="" width="22" height="22" />
            {t`Lessons`}
          </a>
          {/* biome-ignore lint/a11y/useSemanticElements: the manual's script and styles find the box by its role. */}
          <div role="search">
            <input id="query" type="search" placeholder={t`Search`} aria-label={t`Search`} autoComplete="off" />
            <div id="results" hidden>
              <p role="status" />
              <ol />
            </div>
          </div>
          <a className="product" href="../">{t`Open Swarmscope`}</a>
        </header>
        {children}
      </body>
    </html>
  );
}
