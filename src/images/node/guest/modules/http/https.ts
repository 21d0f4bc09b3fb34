import { clientOf } from './client.ts';

export default clientOf('https:');
