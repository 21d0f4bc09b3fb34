/** Keeps the YAML that a lesson has shown so far beside the editor, where the learner needs it. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { CodeLines } from '../../../components/code.tsx';
import { useGuide } from '../../../state/guide.ts';

export function LessonSnippets({ file }: { file: string }): JSX.Element | null {
  const snippets = useGuide((state) => state.snippets);
  if (snippets.length === 0 || !/\.ya?ml$/.test(file)) return null;
  return (
    <section
      aria-label={t`From the lesson`}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
      tabIndex={0}
      className="flex-none overflow-auto border-line bg-card px-3 py-1 text-small/4 phone:max-h-1/3 phone:border-t desktop:max-w-2/5 desktop:border-l"
    >
      <h3 className="font-semibold text-t2">{t`From the lesson`}</h3>
      {snippets.map((text) => (
        <CodeLines key={text} className="mt-1 border-t border-line pt-1 font-mono">
          {text}
        </CodeLines>
      ))}
    </section>
  );
}
