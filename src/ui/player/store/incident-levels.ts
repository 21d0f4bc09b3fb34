import { t } from '@lingui/core/macro';

/** The names of the incidents of levels 1 to 3. */
export const levelNames: readonly string[] = [t`Easy incident`, t`Medium incident`, t`Hard incident`];
