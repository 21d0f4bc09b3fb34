import { t } from '@lingui/core/macro';

/** The names of the incidents of levels 1 to 3. */
export const levelNames: readonly string[] = [t`Easy exercise`, t`Medium exercise`, t`Hard exercise`];
