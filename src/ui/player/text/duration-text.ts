/** Formats a lesson's duration, such as "1 h 20 min". */
import { t } from '@lingui/core/macro';

export function durationText(totalMinutes: number): string {
  const [hours, minutes] = [Math.floor(totalMinutes / 60), totalMinutes % 60];
  if (hours === 0) return t`${minutes} min`;
  return minutes === 0 ? t`${hours} h` : t`${hours} h ${minutes} min`;
}
