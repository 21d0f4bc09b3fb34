// @module-tag slow
import { describe, expect, test } from 'vitest';
import { createAccessControl, isLoopbackName } from './access-control.ts';

describe('on loopback', () => {
  const access = createAccessControl(null);

  test.each([
    ['docker', { host: '127.0.0.1:23751' }],
    ['the page', { host: 'localhost:23750', origin: 'http://localhost:23750' }],
    ['IPv6', { host: '[::1]:23750' }],
  ])('%s is allowed', (_, headers) => expect(access.denial(headers, '/')).toBeNull());

  test.each([
    ['a page of somebody else', { host: '127.0.0.1:23751', origin: 'http://elsewhere.example' }],
    ['a page of another port', { host: '127.0.0.1:23751', origin: 'http://127.0.0.1:8080' }],
    ['a sandboxed page', { host: '127.0.0.1:23751', origin: 'null' }],
    ['a name that leads here', { host: 'rebound.example:23751' }],
    ['nobody in particular', {}],
  ])('%s is denied', (_, headers) => expect(access.denial(headers, '/')?.status).toBe(403));
});

describe('beyond loopback', () => {
  const access = createAccessControl('secret');
  const host = '192.168.1.5:23750';

  test.each([
    ['link', { host }, '/?token=secret'],
    ['cookie', { host, cookie: 'a=b; swarmscope-token=secret' }, '/session'],
    ["docker's header", { host, 'x-swarmscope-token': 'secret' }, '/v1.50/info'],
  ])('the token is accepted by %s', (_, headers, url) => expect(access.denial(headers, url)).toBeNull());

  test.each([
    ['no token', { host }, '/'],
    ['another token', { host }, '/?token=secrets'],
    ['another cookie', { host, cookie: 'swarmscope-token=' }, '/'],
  ])('%s is rejected', (_, headers, url) => expect(access.denial(headers, url)?.status).toBe(401));

  test('a foreign origin is denied even with the token', () =>
    expect(access.denial({ host, origin: 'http://elsewhere.example' }, '/?token=secret')?.status).toBe(403));
});

test.each([
  ['localhost', true],
  ['127.0.0.1', true],
  ['127.1.2.3', true],
  ['::1', true],
  ['0.0.0.0', false],
  ['127.0.0.1.example', false],
])('%s is loopback: %s', (name, expected) => expect(isLoopbackName(name)).toBe(expected));
