/** What this is, and the keys. */
import { t } from '@lingui/core/macro';
import { keyBindings } from '../../actions/keyboard.ts';
import { Dialog } from '../../components/dialog.tsx';
import { LevelChoice } from '../../features/stories/level-choice.tsx';
import { PaceChoices } from '../../features/timeline/pace-choices.tsx';
import { usePanels } from '../../state/panels.ts';
import { beginTour } from '../../state/tour-state.ts';
import { LanguageLink } from './language-link.tsx';
import { ThemeButton } from './top-bar.tsx';

const keyNames: Readonly<Record<string, string>> = {
  ' ': t`Space`,
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
  ContextMenu: t`Menu`,
};

const spokenKeys: Readonly<Record<string, string>> = { '←': t`left`, '→': t`right`, '↑': t`up`, '↓': t`down` };

export default function HelpDialog() {
  const singleKeys = usePanels((state) => state.singleKeys);
  const set = usePanels((state) => state.set);
  return (
    <Dialog title={t`A Docker Swarm in this tab`} onClose={() => set({ dialog: null })}>
      <div className="space-y-2 text-t2">
        <p>
          {t`Every machine on the stage is simulated down to its daemon: the managers really run Raft, the scheduler really decides, the agents really report. The terminals take docker commands. Nothing leaves this browser.`}
        </p>
        <p>
          {t`Click a machine or a task: the panel at the side says what it is and why it is so. The buttons there, the menu (right click, long press, Shift+F10) and the keys do the same things, and print the command or the fault they stand for.`}
        </p>
        <p>
          {t`Time is virtual: pause it, step from event to event, run it a thousand times slower or faster, and go back: pull the timeline to any earlier moment and act there, which begins another course of the same world.`}
        </p>
        <p className="flex flex-wrap gap-2">
          <button
            type="button"
            onClick={beginTour}
            className="inline-flex h-8 items-center rounded-control border border-line2 px-3 text-t1 hover:bg-raise max-[720px]:h-11"
          >
            {t`Show me around`}
          </button>
          <button
            type="button"
            onClick={() => set({ dialog: 'palette' })}
            className="inline-flex h-8 items-center rounded-control border border-line2 px-3 text-t1 hover:bg-raise max-[720px]:h-11"
          >
            {t`Find and do anything`}
          </button>
          <button
            type="button"
            onClick={() => set({ dialog: 'share', sessionFailure: '' })}
            className="inline-flex h-8 items-center rounded-control border border-line2 px-3 text-t1 hover:bg-raise max-[720px]:h-11"
          >
            {t`Share this moment`}
          </button>
        </p>
      </div>
      <div className="mt-5">
        <LevelChoice />
      </div>
      <h3 className="mt-5 mb-1 font-[650]">{t`The pace changes by itself`}</h3>
      <div className="sm:columns-2">
        <PaceChoices />
      </div>
      <h3 className="mt-5 mb-2 font-[650]">{t`Keys`}</h3>
      <dl className="grid grid-cols-[auto_1fr] gap-x-4 gap-y-[6px] sm:grid-cols-[auto_1fr_auto_1fr]">
        {keyBindings.map((binding) => (
          <div key={binding.does} className="contents">
            <dt className="flex gap-1">
              {binding.keys.map((key) => {
                const name = keyNames[key] ?? key.toUpperCase();
                return (
                  <kbd
                    key={key}
                    aria-label={spokenKeys[name]}
                    className="inline-block h-[22px] min-w-[22px] rounded-[3px] border border-line2 px-[5px] text-center text-caption leading-5"
                  >
                    {name}
                  </kbd>
                );
              })}
            </dt>
            <dd className="text-t2">{binding.does}</dd>
          </div>
        ))}
      </dl>
      <p className="mt-4 flex items-center gap-2">
        <ThemeButton className="size-11 border border-line2" /> {t`Dark or light: the system decides until you do.`}
        <span className="ml-auto">
          <LanguageLink />
        </span>
      </p>
      <label className="mt-4 flex items-center gap-2">
        <input
          type="checkbox"
          checked={singleKeys}
          onChange={(event) => set({ singleKeys: event.target.checked })}
          className="size-4 accent-(--t1)"
        />
        {t`Keys act (turn off for speech input)`}
      </label>
      <p className="mt-3 text-small text-t3">
        {t`Keys rest while you type in a terminal or a field. Shift+Esc leaves a terminal.`}
      </p>
    </Dialog>
  );
}
