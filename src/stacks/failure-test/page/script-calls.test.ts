import { expect, test } from 'vitest';
import { isInstanceOf, isMeantToFail } from './page-call.ts';
import { callsIn, importsOf, parseScript } from './script-calls.ts';

/** A call that can be sent as it is ends with `!`. */
const found = (...scripts: string[]): string[] =>
  callsIn(
    scripts.map((code) => parseScript(code)!),
    new URL('http://node1:8080/'),
  ).map(({ method, url, isPlain, isLasting }) => `${isLasting ? 'HOLD' : method} ${url}${isPlain ? '!' : ''}`);

test.each([
  ["fetch('/a')", ['GET /a!']],
  ["// fetch('/a')\nconst text = \"fetch('/b')\"; cache.get('/c'); window.open('/d', '_blank')", []],
  [
    "const API = '/api'; window.fetch(`${API}/a`); fetch(API + '/a/' + id, { method: 'delete' })",
    ['GET /api/a!', 'DELETE /api/a/~~'],
  ],
  ["let url = '/a'; url += query; fetch(url)", ['GET ~~']],
  ["const id = 1; const drop = ({ id }) => fetch('/a/' + id)", ['GET /a/~~']],
  [
    "const config = { api: `http://${location.hostname}:3000` }; fetch(config.api + '/a')",
    ['GET http://node1:3000/a!'],
  ],
  [
    "fetch('/a', { headers: { Authorization: token } }); fetch('/b', { headers: { Accept: 'x' } })",
    ['GET /a', 'GET /b!'],
  ],
  ["fetch('/a', options); fetch('/b', { method: id ? 'PUT' : 'POST' })", ['~~ /a', '~~ /b']],
  [
    "function api(path, more = {}) { return fetch('/api' + path, { ...more }) } api('/a'); api('/b', { method: 'POST' })",
    ['GET /api/a!', 'POST /api/b'],
  ],
  ["const api = { get: (path) => fetch(path) }; api.get('/a')", ['GET /a!']],
  ['function again(path) { fetch(path); again(path) }', ['GET ~~']],
  ["const x = new XMLHttpRequest(); x.open('GET', '/a')", ['GET /a!']],
  ["axios.get('/a'); axios.post('/a', {}); axios({ url: '/b', method: 'put' })", ['GET /a!', 'POST /a', 'PUT /b']],
  [
    "const api = axios.create({ baseURL: '/api/' }); api.get('a'); api.get('/b', { params })",
    ['GET /api/a!', 'GET /api/b'],
  ],
  ["axios.defaults.baseURL = base; axios.get('/a')", ['GET ~~/a']],
  [
    "$.getJSON('/a', () => {}); $.get('/b', { q }); jQuery.ajax({ url: '/c', type: 'POST' })",
    ['GET /a!', 'GET /b', 'POST /c'],
  ],
  [
    "new EventSource('/events'); new WebSocket(`ws://${location.host}/live`)",
    ['HOLD /events', 'HOLD ws://node1:8080/live'],
  ],
])('finds the calls of %s', (code, calls) => {
  expect(found(code)).toEqual(calls);
});

test('scripts share their names, and modules name their imports', () => {
  const module = "import { API } from './config.js'; import 'vue'; await fetch(API + '/a')";
  expect(found("export const API = '/api'", module)).toEqual(['GET /api/a!']);
  expect(importsOf(parseScript(module)!)).toEqual(['./config.js']);
  expect(parseScript('render(<App />)')).toBeNull();
});

test.each([
  ['/a/~~', '/a/7?full', true],
  ['/a/3', '/a/7', true],
  ['~~/a', '/api/a', true],
  ['/a', '/a/7', false],
  ['/a.json', '/a-json', false],
])('%s can make a request for %s: %s', (pattern, path, isOne) => {
  expect(isInstanceOf({ method: 'GET', path: pattern }, { method: 'GET', path })).toBe(isOne);
  expect(isInstanceOf({ method: 'PUT', path: pattern }, { method: 'GET', path })).toBe(false);
});

test('an address that is meant to fail is known by its last word', () => {
  expect(['/crash', '/api/simulate-error?now', '/kill-me/'].every(isMeantToFail)).toBe(true);
  expect(['/skills', '/api/stops', '/diet', '/error/list'].some(isMeantToFail)).toBe(false);
});
