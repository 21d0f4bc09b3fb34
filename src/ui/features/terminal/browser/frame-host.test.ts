// A page's requests, from the frame's messages to the calls that the worker records.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { destinationOf } from '../../../../protocol/browser-request.ts';
import type { CallRequest } from '../../../../protocol/network-call.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { connectWorker, type WorkerConnection } from '../../../state/worker-client.ts';
import { useBrowser } from './browser-state.ts';
import type { FrameRequest, FrameResponse } from './frame/messages.ts';
import { FrameHost } from './frame-host.ts';
import { cookies } from './network/browser-fetch.ts';
import { usePageLog } from './network/page-log.ts';

const settled = () => new Promise((resolve) => setTimeout(resolve));
const ORIGIN = 'Access-Control-Allow-Origin';

let sent: CallRequest[];
let answer: (request: CallRequest) => { status?: number; headers?: Record<string, string> };
let responses: (FrameResponse | null)[];
let host: FrameHost;
const port = {
  onmessage: (_: { data: unknown }) => {},
  postMessage: ({ response }: { response: FrameResponse | null }) => responses.push(response),
  close: () => {},
};

beforeEach(async () => {
  const link: WorkerConnection = {
    onmessage: null,
    postMessage(message) {
      if (message.type !== 'call' || message.call.call !== 'browse') return;
      const { request } = message.call.connect;
      sent.push(request);
      const end = { address: '', port: 0 };
      const response = { status: 200, headers: {}, body: 'text', ...answer(request) };
      const result = { ok: true, response, remote: end, local: end, servedBy: null, flow: 1, tookMs: 1 } as const;
      link.onmessage?.({ data: { type: 'result', id: message.id, result: { call: 'browse', result, sentAt: 0 } } });
    },
  };
  connectWorker(link);
  cookies.clear();
  [sent, responses, answer] = [[], [], () => ({ headers: { 'Set-Cookie': 'session=1; HttpOnly' } })];
  useBrowser.getState().go('node1:8080/shop');
  await settled();
  host = new FrameHost(useBrowser.getState().page!, port as unknown as MessagePort, () => {});
  [sent, answer] = [[], () => ({})];
});
afterEach(() => host.close());

async function pageFetches(url: string, options: Partial<FrameRequest> = {}, isByUser = false) {
  const defaults = {
    method: 'GET',
    headers: {},
    body: '',
    mode: 'cors',
    credentials: 'same-origin',
    redirect: 'follow',
  };
  const request = { url, destination: 'empty', ...defaults, ...options };
  port.onmessage({ data: { message: { type: 'fetch', id: responses.length + sent.length, request }, isByUser } });
  await settled();
  return responses.at(-1);
}

test('a call is recorded with its purpose and cookies, and can neither forge nor read them', async () => {
  answer = () => ({ headers: { 'Set-Cookie': 'b=2', ETag: 'x' } });
  const response = await pageFetches('/api', { method: 'POST', headers: { cookie: 'forged', origin: 'forged' } });
  expect(destinationOf(sent[0]!)).toBe('empty');
  expect(sent[0]!.headers).toMatchObject({ Cookie: 'session=1', Origin: 'http://node1:8080' });
  expect(Object.values(sent[0]!.headers)).not.toContain('forged');
  expect(response?.headers).toEqual({ ETag: 'x' });
  expect(host.start('', true).cookies.map(({ name }) => name)).toEqual(['b']);
});

const JSON_PUT = { method: 'PUT', headers: { 'Content-Type': 'application/json' } };
const ALLOWS_PUT = { [ORIGIN]: '*', 'Access-Control-Allow-Methods': 'GET, PUT' };
const WITH_COOKIES = { credentials: 'include' } as const;

test.each<[Partial<FrameRequest>, Record<string, string>, string, string | null]>([
  [{}, {}, 'GET', ORIGIN],
  [{}, { [ORIGIN]: '*' }, 'GET', null],
  [{}, { [ORIGIN]: 'http://localhost:8080' }, 'GET', ORIGIN],
  [WITH_COOKIES, { [ORIGIN]: '*' }, 'GET', ORIGIN],
  [WITH_COOKIES, { [ORIGIN]: 'http://node1:8080' }, 'GET', 'Access-Control-Allow-Credentials'],
  [WITH_COOKIES, { [ORIGIN]: 'http://node1:8080', 'Access-Control-Allow-Credentials': 'true' }, 'GET', null],
  [JSON_PUT, { [ORIGIN]: '*' }, 'OPTIONS', 'Access-Control-Allow-Methods'],
  [JSON_PUT, ALLOWS_PUT, 'OPTIONS', 'Access-Control-Allow-Headers'],
  [JSON_PUT, { ...ALLOWS_PUT, 'Access-Control-Allow-Headers': 'Content-Type' }, 'OPTIONS PUT', null],
])('a call with %j to a port that answers %j sends %s, and lacks %s', async (options, headers, methods, lacking) => {
  answer = () => ({ headers });
  const response = await pageFetches('http://node1:3000/api', options);
  expect(sent.map(({ method }) => method).join(' ')).toBe(methods);
  expect(sent[0]!.headers.Cookie).toBe(options.credentials && 'session=1');
  expect(response === null).toBe(lacking !== null);
  expect(usePageLog.getState().notices).toMatchObject(lacking ? [{ kind: 'cors', fault: { header: lacking } }] : []);
});

test.each(['https://example.org/a', 'http://example.org/a', 'https://node1/'])(
  '%s is denied and named',
  async (url) => {
    expect(await pageFetches(url)).toBeNull();
    answer = () => ({ status: 302, headers: { Location: url } });
    expect(await pageFetches('/redirect')).toBeNull();
    expect(sent.map(({ path }) => path)).toEqual(['/redirect']);
    expect(usePageLog.getState().notices).toEqual([{ kind: 'denied', subject: url }]);
  },
);

test('in the past, only the calls that the user causes are sent', async () => {
  const { time } = useCluster.getState();
  useCluster.setState({ time: { ...time, newest: 1 } });
  await pageFetches('/poll');
  expect(sent).toEqual([]);
  responses.push(null);
  await pageFetches('/click', {}, true);
  useCluster.setState({ time });
  await settled();
  expect(sent.map(({ path }) => path)).toEqual(['/click', '/poll']);
});
