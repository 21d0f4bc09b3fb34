/** The index of the static lesson pages. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { LessonSummary } from '../../../course/format/markdown/read-summary.ts';

interface Props {
  title: string;
  about: string;
  paths: readonly { title: string; lessons: readonly LessonSummary[] }[];
  summary: Omit<LessonSummary, 'id'>;
}

export function IndexPage({ title, about, paths, summary }: Props): JSX.Element {
  return (
    <main id="content" className="index">
      <h1>{title}</h1>
      <p className="about">{about}</p>
      {paths.map((path, index) => (
        <section key={path.title}>
          <h2>{path.title}</h2>
          <ol>
            {[...path.lessons, ...(index === 0 ? [{ id: 'summary', ...summary }] : [])].map((page) => (
              <li key={page.id}>
                <a href={`${page.id}.html`}>
                  <strong>{page.title}</strong> {page.about}
                </a>
              </li>
            ))}
          </ol>
        </section>
      ))}
      <p className="note">{t`The tests, the exercises and the final project are in the simulator, under Learn.`}</p>
    </main>
  );
}
