// @module-tag slow
/** Plays sequences of Engine API requests, and checks each response as a client of `serve` would receive it. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { seconds } from '../../../engine/kernel/time.ts';
import { createCluster } from '../../../images/clusters.ts';
import { encodeChunk, framingOf } from '../../../node/serve/stream-frames.ts';
import type { ApiMethod, ApiRequest, ApiResponse } from '../../../protocol/api.ts';
import { splitPath } from '../../../scripting/scripting.ts';

interface RequestStep {
  host: string;
  method: ApiMethod;
  path: string;
  body?: unknown;
  status: number;
  /** A regular expression that the response must match. */
  match?: string;
  /** Fields of the response to keep. `{NAME}` in a later path stands for one. */
  save?: Record<string, string>;
}

interface ApiCase {
  id: string;
  about: string;
  start: string;
  steps: (RequestStep | { wait: number })[];
}

const cases: ApiCase[] = JSON.parse(readFileSync(new URL('../../testdata/api-cases.json', import.meta.url), 'utf8'));

/** Runs the cluster until the whole response has arrived. */
function ask(cluster: Cluster, host: string, request: ApiRequest): { status: number; text: string } {
  const id = cluster.request(host, request);
  let response: ApiResponse | undefined;
  let text = '';
  for (const end = cluster.now + seconds(20); cluster.now < end; cluster.advance(cluster.now + seconds(0.1)))
    for (const reply of cluster.takeReplies().filter((one) => one.id === id)) {
      if (reply.type === 'response') response = reply.response;
      if (!response) continue;
      const { status, streaming, body, headers } = response;
      if (!streaming) return { status, text: JSON.stringify(body) };
      if (reply.type === 'chunk') text += encodeChunk(reply.chunk, framingOf(headers['Content-Type'])).toString();
      if (reply.type === 'end') return { status, text };
    }
  throw new Error(`${request.method} ${request.path} got no response`);
}

for (const { id, about, start, steps } of cases)
  test(`${id}: ${about}`, () => {
    const cluster = createCluster(scenarioNamed(start)!);
    const saved: Record<string, string> = {};
    for (const step of steps) {
      if ('wait' in step) {
        cluster.advance(cluster.now + seconds(step.wait));
        continue;
      }
      const { host, method, body } = step;
      const path = step.path.replace(/\{([A-Z]+)\}/g, (_, name: string) => saved[name]!);
      const { status, text } = ask(cluster, host, { method, ...splitPath(path), body });
      expect(status, `${method} ${path}: ${text}`).toBe(step.status);
      if (step.match) expect(text).toMatch(new RegExp(step.match, 's'));
      for (const [name, field] of Object.entries(step.save ?? {})) saved[name] = JSON.parse(text)[field];
    }
  });
