/** The one form in which waits and decisions are worded: a fact, its reason with the setting, and the way to change it. */
import { t } from '@lingui/core/macro';
import { optionText, type Setting } from '../../protocol/settings.ts';
import type { Remedy } from './findings/remedy.ts';
import type { FindingText } from './findings/words.ts';
import { code } from './wording.ts';

export interface ReasonText extends Pick<FindingText, 'symptom' | 'details' | 'command' | 'host'> {
  /** A sentence without its full stop. It must also make sense below another finding about the same subject. */
  reason: string;
  /** What to do apart from changing the setting. */
  advice?: Remedy;
}

export function findingTextFor({ reason, advice, ...text }: ReasonText, setting: Setting | null): FindingText {
  const option = setting?.value ? ` (${code(optionText(setting.name, setting.value))})` : '';
  return { ...text, cause: `${reason}${option}.`, remedy: [advice, setting?.command && changeText(setting)] };
}

function changeText(setting: Setting): string {
  const command = code(setting.command);
  return t`To change that, run ${command}.`;
}
