/** Keeps the YAML that a lesson has shown so far below the editor, where the learner needs it. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { CodeLines } from '../../components/code.tsx';
import { well } from '../../components/surfaces.ts';
import { useGuide } from '../../state/guide.ts';

export function LessonSnippets({ file }: { file: string }): JSX.Element | null {
  const snippets = useGuide((state) => state.snippets);
  if (snippets.length === 0 || !/\.ya?ml$/.test(file)) return null;
  return (
    <details
      aria-label={t`From the lesson`}
      className={`${well} mx-3 mt-1 max-h-2/5 flex-none overflow-auto px-3 text-small/4`}
    >
      <summary className="py-1 font-semibold text-t2">{t`From the lesson`}</summary>
      {snippets.map((text) => (
        <CodeLines key={text} className="border-t border-line py-1 font-mono">
          {text}
        </CodeLines>
      ))}
    </details>
  );
}
