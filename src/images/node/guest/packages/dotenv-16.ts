/** Up to version 16, `dotenv` printed nothing. */

import dotenv from 'dotenv';

const config: typeof dotenv.config = (options) => dotenv.config({ quiet: true, ...options });

export default { ...dotenv, config, configDotenv: config };
