import { show } from './lib/list.js';

export const list = document.querySelector('#items');
show(await (await fetch('/items')).json());

const { attempt } = await import('./lib/attempt.js');
const json = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{}' };
const other = `http://${location.hostname}:8082`;
const results = [
  await attempt('http://localhost:8082/open'),
  await attempt(`${other}/closed`),
  await attempt(`${other}/open`, json),
];
document.querySelector('#origins').textContent = results.join(' ');
