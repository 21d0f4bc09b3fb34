/** The `body-parser` that Express 4 contains. */

import { library } from '../core/host.ts';

const { json, raw, text, urlencoded } = library<Record<string, unknown>>('express@4');

export default { json, raw, text, urlencoded };
