import { describe, expect, it } from 'vitest';
import { readDaemonJson } from './daemon-json.ts';

const read = (given: unknown) => readDaemonJson(typeof given === 'string' ? given : JSON.stringify(given));

describe('/etc/docker/daemon.json', () => {
  it('is optional', () => {
    expect(readDaemonJson(null)).toEqual({ ok: true, value: { labels: {}, resources: [] } });
  });

  it('has labels and generic resources, counted or by name', () => {
    const given = {
      labels: ['disk=ssd', 'note=a=b'],
      'node-generic-resources': ['gpu=2', 'fpga=one', 'fpga=two'],
      debug: true,
    };
    expect(read(given)).toEqual({
      ok: true,
      value: {
        labels: { disk: 'ssd', note: 'a=b' },
        resources: [
          { kind: 'gpu', value: 2 },
          { kind: 'fpga', value: 'one' },
          { kind: 'fpga', value: 'two' },
        ],
      },
    });
  });

  it.each([
    ['{', /JSON/],
    ['[]', /not an object/],
    [{ labels: 'disk=ssd' }, /labels: a list/],
    [{ labels: ['disk'] }, /bad attribute format: disk/],
    [{ labels: ['disk=ssd', 'disk=hdd'] }, /conflict labels for disk=hdd and disk=ssd/],
    [{ 'node-generic-resources': ['gpu'] }, /incorrect term gpu/],
    [{ 'node-generic-resources': ['gpu=2', 'gpu=one'] }, /mixed discrete and named/],
  ])('%j is refused', (given, reason) => {
    expect(read(given)).toMatchObject({ ok: false, message: expect.stringMatching(reason) });
  });
});
