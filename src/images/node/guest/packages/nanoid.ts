import * as nanoid from 'nanoid';

export default { ...nanoid };
