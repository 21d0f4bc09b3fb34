/** Words a slip of the pen in a YAML file, for the caption and for the import. */
import { t } from '@lingui/core/macro';
import type { Slip } from '../../../protocol/mismatch.ts';

/** Returns what is wrong, and what repairs it. */
export function slipText(slip: Slip, line: number): [symptom: string, repair: string] {
  switch (slip) {
    case 'rich-text':
      return [t`The file was saved as rich text (RTF).`, t`Save it as plain text.`];
    case 'conflict':
      return [t`Line ${line} is a Git conflict marker.`, t`Keep one of the two versions, and remove the markers.`];
    case 'brace':
      return [t`Line ${line} has a value that begins with a brace.`, t`Put a template for Swarm in quotes.`];
    case 'template':
      return [
        t`Line ${line} belongs to a template that has not been filled in.`,
        t`Run its tool first, or write the value.`,
      ];
    case 'curly-quotes':
      return [t`Line ${line} has curly quotes, which YAML takes for part of the value.`, t`Use straight ones.`];
    case 'space-in-item':
      return [t`Line ${line} has a space after a colon, so YAML reads a key and a value.`, t`Remove the space.`];
    case 'dash-and-colon':
      return [
        t`Line ${line} has both a dash and a colon.`,
        t`Write "- NAME=value", or "NAME: value" without the dash.`,
      ];
    case 'no-space':
      return [t`Line ${line} has no space after its key's colon.`, t`YAML needs one.`];
    case 'no-space-after-dash':
      return [t`Line ${line} has no space after its dash.`, t`YAML needs one.`];
    case 'tab':
      return [t`Line ${line} is indented with a tab.`, t`YAML allows only spaces there, so replace all such tabs.`];
    case 'no-break-space':
      return [t`Line ${line} has a no-break space.`, t`YAML needs an ordinary one.`];
    case 'no-colon':
      return [t`Line ${line} has a key without a colon.`, t`Put one right after the key.`];
    case 'equals-sign':
      return [t`Line ${line} has an equals sign after its key.`, t`Write a colon and a space in its place.`];
    case 'open-quote':
      return [t`Line ${line} opens a quote that it does not close.`, t`Add the same quote after the value.`];
  }
}
