/** The chips in the terminal's header that run a suggested command. It shows as many as fit on the line. */

import { t } from '@lingui/core/macro';
import { Button } from '../../components/button.tsx';
import { singlePress } from '../../components/single-press.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { showTerminal } from '../../state/dock.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { useElementSize } from '../../views/shared/element-size.ts';
import { suggestCommands } from './suggestions.ts';

/** The width of a character of the 13 px monospaced font, and a chip's padding and gap. */
const CHARACTER_WIDTH = 7.85;
const CHIP_EXTRA = 24;
const MAX_CHIPS = 3;

export function SuggestedCommands({ host, className }: { host: string; className: string }) {
  const [row, size] = useElementSize<HTMLFieldSetElement>();
  let freeWidth = size.width;
  const lines = useCluster(({ snapshot, selection }) =>
    snapshot ? suggestCommands(snapshot, host, selection).join('\n') : '',
  );
  const shown = lines
    .split('\n')
    .slice(0, MAX_CHIPS)
    .filter((command) => {
      const width = command.length * CHARACTER_WIDTH + CHIP_EXTRA;
      if (command === '' || width > freeWidth) return false;
      freeWidth -= width;
      return true;
    });
  const run = (command: string) => {
    showTerminal();
    typeCommand(host, command);
  };
  return (
    <fieldset
      ref={row}
      data-control="suggestions"
      aria-label={t`Suggested commands`}
      className={`flex min-w-0 flex-1 items-center justify-end gap-1.5 ${className}`}
    >
      {shown.map((command, position) => (
        <Button
          // biome-ignore lint/suspicious/noArrayIndexKey: a chip keeps the focus when running it changes its command.
          key={position}
          size="small"
          {...singlePress}
          onClick={() => run(command)}
          translate="no"
          className="font-mono font-normal!"
        >
          {command}
        </Button>
      ))}
    </fieldset>
  );
}
