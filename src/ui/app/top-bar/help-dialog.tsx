/** A short description of the page, and its keyboard shortcuts. */

import { t } from '@lingui/core/macro';
import { version } from '../../../../package.json';
import { keyBindings } from '../../actions/keyboard.ts';
import { ManualLink } from '../../actions/manual-link.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Checkbox } from '../../components/fields.tsx';
import { shortcutName } from '../../components/shortcut.ts';
import { useCapability } from '../../state/capabilities.ts';
import { closeDialog } from '../../state/dialog.ts';
import { MANUAL_PAGES } from '../../state/manual.ts';
import { changeSettings, useSettings } from '../../state/settings.ts';
import { hasOwnWorker } from '../../state/worker-client.ts';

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
  const singleKeys = useSettings((state) => state.singleKeys);
  const hasScenarios = useCapability('scenarios');
  return (
    <Dialog title={t`Help and shortcuts`} onClose={closeDialog} width="w-[760px]">
      <div className="space-y-2 text-t2">
        <p>{t`Swarmscope simulates a whole Docker Swarm in this tab. The managers run Raft, the scheduler places tasks, and requests travel through the routing mesh. Nothing leaves your browser.`}</p>
        <ul className="list-disc space-y-1 pl-5">
          <li>{t`Use the buttons in the picture to kill a node or a task, or to scale a service. Each one prints its command in the terminal.`}</li>
          <li>{t`Click a node, task or service to see its details and why it is in that state. Right-click it for more actions.`}</li>
          <li>{t`Type docker commands in the terminal. Enter help there for examples.`}</li>
          {hasOwnWorker() && (
            <li>{t`Undo takes back your last command, click or fault. Outside the terminal, so does Ctrl+Z, and Ctrl+Shift+Z redoes it.`}</li>
          )}
          <li>{t`Drag the time bar to go back in time. History lists your actions with their events, bookmarks and branches.`}</li>
          {hasScenarios && (
            <li>{t`Open takes a file, a folder, a link or pasted text, and lists your saved clusters.`}</li>
          )}
        </ul>
        <p className="flex flex-wrap items-center gap-x-3 gap-y-2 pt-1">
          <ManualLink page={MANUAL_PAGES.index}>{t`Manual`}</ManualLink>
          <ManualLink page={MANUAL_PAGES.differences}>{t`Differences from Docker`}</ManualLink>
          {!import.meta.env.SWARMSCOPE_SINGLE && import.meta.env.PROD && (
            <a
              href="./third-party-notices.txt"
              target="_blank"
              rel="noreferrer"
              className="text-accent underline"
            >{t`Licences`}</a>
          )}
          <span translate="no" className="ml-auto">
            Swarmscope {version}
          </span>
        </p>
      </div>
      <h3 className="mt-5 mb-2 font-[650]">{t`Keyboard shortcuts`}</h3>
      <dl className="grid grid-cols-[auto_1fr] gap-x-4 gap-y-[6px] sm:grid-cols-[auto_1fr_auto_1fr]">
        {keyBindings.map((binding) => (
          <div key={binding.description} className="contents">
            <dt className="flex gap-1">
              {binding.keys.map((key) => {
                const name = keyNames[key] ?? shortcutName(key) ?? key;
                return (
                  <kbd
                    translate="no"
                    key={key}
                    aria-label={spokenKeys[name]}
                    className="inline-block h-[22px] min-w-[22px] rounded-tag bg-raise px-1.5 text-center text-small leading-[22px]"
                  >
                    {name}
                  </kbd>
                );
              })}
            </dt>
            <dd className="text-t2">{binding.description}</dd>
          </div>
        ))}
      </dl>
      <Checkbox
        className="mt-4 gap-2"
        checked={singleKeys}
        onChange={(isChecked) => changeSettings({ singleKeys: isChecked })}
        isNeutral
      >
        {t`Single-key shortcuts (turn them off for speech input)`}
      </Checkbox>
      <p className="mt-3 text-small text-t3">
        {t`Whatever you type goes to the terminal. Shortcuts are off there and in fields, and Shift+Esc leaves the terminal.`}{' '}
        {t`In the editor, Ctrl+M makes Tab move the focus.`}
      </p>
    </Dialog>
  );
}
