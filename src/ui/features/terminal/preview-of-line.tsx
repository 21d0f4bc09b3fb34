/** Offers a preview while a destructive command is at the prompt, and lists its effects once it is requested. */

import { plural, t } from '@lingui/core/macro';
import type { Preview } from '../../../protocol/preview.ts';
import { CloseButton } from '../../components/button.tsx';
import { clearPreview, usePreview } from '../../state/preview-state.ts';
import { PREVIEW_KEY, requestTerminalFocus, sendInput } from '../../state/terminal-sessions.ts';

export function PreviewOfLine({ host }: { host: string | null }) {
  const preview = usePreview((state) => state.preview);
  const isDestructive = usePreview((state) => host !== null && state.destructive.has(host));
  return (
    <div role="status" className="pointer-events-none absolute inset-2 z-[5] flex items-end justify-end">
      {preview ? <PreviewResult preview={preview} /> : host !== null && isDestructive && <PreviewButton host={host} />}
    </div>
  );
}

function PreviewButton({ host }: { host: string }) {
  return (
    <button
      type="button"
      onClick={() => {
        sendInput(host, PREVIEW_KEY);
        requestTerminalFocus();
      }}
      className="pointer-events-auto flex h-11 items-center gap-2 rounded-control border border-line2 bg-card px-3 text-small desktop:h-7"
    >
      <span className="hidden font-mono text-t2 desktop:inline">Alt+P</span>
      {t`Preview this command`}
    </button>
  );
}

function PreviewResult({ preview }: { preview: Preview }) {
  const { host, seconds } = preview;
  return (
    <section
      aria-label={t`Preview`}
      className="pointer-events-auto flex max-h-full max-w-[640px] flex-col rounded-card border border-line2 bg-card pl-4 shadow-overlay"
    >
      <div className="flex items-start gap-3 pt-2 pr-1">
        <div className="min-w-0 flex-1">
          <p className="text-small text-t3">{t`Not run yet. This is what it would do on ${host}:`}</p>
          <p translate="no" className="truncate font-mono text-small font-[650]">
            {preview.command}
          </p>
        </div>
        <CloseButton
          aria-label={t`Close the preview`}
          shortcut="Escape"
          onClick={() => {
            clearPreview();
            requestTerminalFocus();
          }}
        />
      </div>
      <ul className="mt-1 min-h-0 overflow-y-auto pr-4 text-body">
        {preview.verdicts.map(({ text, grave }) => (
          <li key={text} className={`flex gap-2 py-0.5 ${grave ? 'font-[650]' : ''}`}>
            <span aria-hidden="true" className="w-3 flex-none text-center">
              {grave ? '!' : '·'}
            </span>
            {text}
          </li>
        ))}
      </ul>
      <p className="py-1.5 pr-4 text-small text-t3">
        {[
          ...taskSentences(preview.goes.length, preview.comes.length),
          seconds > 0 ? t`Simulated for ${seconds} s on a copy of the cluster.` : '',
        ].join(' ')}
        <span className="hidden desktop:inline"> {t`Esc closes the preview; Enter runs the command.`}</span>
      </p>
    </section>
  );
}

function taskSentences(stopping: number, starting: number): string[] {
  return [
    ...(stopping > 0 ? [plural(stopping, { one: '# task would stop.', other: '# tasks would stop.' })] : []),
    ...(starting > 0 ? [plural(starting, { one: '# task would start.', other: '# tasks would start.' })] : []),
  ];
}
