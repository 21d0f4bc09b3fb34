/**
 * In the corner of a terminal: a hint while a line stands at the prompt that takes something away, and, once asked, what it would do, in
 * sentences. The ghosts on the stage show the tasks.
 */
import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import type { Preview } from '../../../protocol/preview.ts';
import { IconButton } from '../../components/icon-button.tsx';
import { clearPreview, usePreview } from '../../state/preview-state.ts';
import { PREVIEW_KEY, sendInput } from '../../state/terminal-sessions.ts';

export function PreviewOfLine({ host }: { host: string | null }) {
  const preview = usePreview((state) => state.preview);
  const isDestructive = usePreview((state) => host !== null && state.destructive.has(host));
  return (
    <div role="status" className="pointer-events-none absolute inset-2 z-[5] flex items-end justify-end">
      {preview ? (
        <Verdicts preview={preview} />
      ) : (
        host !== null && isDestructive && <Hint onClick={() => sendInput(host, PREVIEW_KEY)} />
      )}
    </div>
  );
}

const focusTerminal = () => document.dispatchEvent(new CustomEvent('swarmscope:focus-terminal'));

function Hint({ onClick }: { onClick(): void }) {
  return (
    <button
      type="button"
      onClick={() => {
        onClick();
        focusTerminal();
      }}
      className="pointer-events-auto flex h-11 items-center gap-2 rounded-control border border-line2 bg-chrome px-3 text-small min-[721px]:h-7"
    >
      <span className="hidden font-mono text-t2 min-[721px]:inline">Alt-P</span>
      {t`what this would do`}
    </button>
  );
}

function Verdicts({ preview }: { preview: Preview }) {
  return (
    <section
      aria-label={t`Preview`}
      className="pointer-events-auto flex max-h-full max-w-[480px] flex-col border border-line2 bg-chrome pl-4 shadow-[0_8px_24px_#0006]"
    >
      <div className="flex items-start gap-3 pt-2 pr-1">
        <div className="min-w-0 flex-1">
          <p className="text-small text-t3">
            {t`Not done yet. On`} {preview.host} {t`this would happen:`}
          </p>
          <p className="truncate font-mono text-small font-[650]">{preview.command}</p>
        </div>
        <IconButton
          icon={X}
          name={t`Remove the preview (Escape)`}
          onClick={() => {
            clearPreview();
            focusTerminal();
          }}
          className="size-8 flex-none"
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
        {tasksText(preview.goes.length, preview.comes.length)}
        {t`Tried for`} {preview.seconds} {t`s on a copy.`}
        <span className="hidden min-[721px]:inline"> {t`Esc removes it, Enter does it.`}</span>
      </p>
    </section>
  );
}

function tasksText(goes: number, comes: number): string {
  const tasks = (count: number) => t`${count} task${count === 1 ? '' : 's'}`;
  if (goes === 0) return comes === 0 ? '' : t`${tasks(comes)} would come. `;
  return t`${tasks(goes)} would go${comes === 0 ? '' : t`, ${comes} would come`}. `;
}
