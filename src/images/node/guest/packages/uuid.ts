import * as uuid from 'uuid';

export default { ...uuid };
