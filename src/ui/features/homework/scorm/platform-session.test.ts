// @module-tag slow
import { Scorm12API } from 'scorm-again/scorm12';
import { describe, expect, it, vi } from 'vitest';
import { type ApiWindow, findApi, Platform, type PlatformApi, PlatformError } from './platform-api.ts';
import { PlatformSession, timespan } from './platform-session.ts';

function visit(cmi: object = {}) {
  const api = new Scorm12API({ logLevel: 5 });
  api.loadFromJSON({ core: { student_id: 's1', student_name: 'Lovelace, Ada' } });
  api.loadFromJSON(cmi);
  const session = new PlatformSession(new Platform(api), () => 61_500);
  return { api, session, stored: () => JSON.parse(api.renderCMIToJSONString()).cmi };
}

const partial = { suspendData: 'work', percent: 40, isFinished: false };
const withMastery = { student_data: { mastery_score: '60' } };

describe('a session with scorm-again', () => {
  it('reports partial work as incomplete and suspended', () => {
    const { session, stored } = visit();
    session.report(partial);
    session.finish();
    const score = { raw: '40', min: '0', max: '100' };
    const core = { lesson_status: 'incomplete', exit: 'suspend', score };
    expect(stored()).toMatchObject({ suspend_data: 'work', core });
  });

  it.each([
    [{}, 10, 'completed'],
    [withMastery, 59, 'failed'],
    [withMastery, 60, 'passed'],
  ])('with %j and %d percent ends as %s', (cmi, percent, status) => {
    const { session, stored } = visit(cmi);
    session.report({ ...partial, percent, isFinished: true });
    expect(stored().core).toMatchObject({ lesson_status: status, exit: '', score: { raw: `${percent}` } });
  });

  it('does not fail a student who takes a break', () => {
    const { session, stored } = visit(withMastery);
    session.report(partial);
    session.finish();
    expect(stored().core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '' } });
  });

  it('does not pass a student by the score of work that they have replaced', () => {
    const { session, stored } = visit({ ...withMastery, core: { score: { raw: '80' } } });
    session.report(partial);
    session.finish();
    expect(stored().core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '' } });
  });

  it('commits only changes, and finishes once', () => {
    const { api, session } = visit();
    const [commit, finish] = [vi.spyOn(api, 'LMSCommit'), vi.spyOn(api, 'LMSFinish')];
    for (const percent of [40, 40, 50]) session.report({ ...partial, percent });
    session.finish();
    session.finish();
    expect([commit.mock.calls.length, finish.mock.calls.length]).toEqual([2, 1]);
  });

  it('names a call that fails, and sends the same report again', () => {
    const { api, session } = visit();
    const commit = vi.spyOn(api, 'LMSCommit').mockReturnValueOnce('false');
    expect(() => session.report(partial)).toThrow(new PlatformError('LMSCommit: false'));
    session.report(partial);
    expect(commit).toHaveBeenCalledTimes(3);
    expect(() => session.report({ ...partial, percent: 101 })).toThrow(/^LMSSetValue\(cmi.core.score.raw\): 40\d \w/);
    commit.mockImplementation(() => {
      throw new Error('offline');
    });
    expect(() => session.report(partial)).toThrow(new PlatformError('LMSCommit: Error: offline'));
  });

  it('writes nothing in a review', () => {
    const { api, session } = visit({ core: { lesson_mode: 'review' } });
    const set = vi.spyOn(api, 'LMSSetValue');
    session.report(partial);
    session.finish();
    expect(set).not.toHaveBeenCalled();
  });

  it('works where the optional elements are not implemented, but not without the saved work', () => {
    const lacking = (pattern: RegExp): Platform => {
      const api = new Scorm12API({ logLevel: 5 });
      const get = vi.spyOn(api, 'LMSGetValue');
      vi.spyOn(api, 'LMSGetLastError').mockImplementation(() => (pattern.test(get.mock.lastCall![0]) ? '401' : '0'));
      return new Platform(api);
    };
    expect(new PlatformSession(lacking(/mastery|mode/), () => 0).isRecorded).toBe(true);
    expect(() => new PlatformSession(lacking(/suspend/), () => 0)).toThrow(/^LMSGetValue\(cmi.suspend_data\): 401/);
  });
});

describe.each(['201', '401', '101', '403', 'throws'])('a platform whose optional elements answer %s', (refusal) => {
  function minimalVisit(passMark: number | null) {
    const mandatory = /^cmi\.(suspend_data|core\.(student_(id|name)|lesson_status|score\.raw|exit|session_time))$/;
    const values: Record<string, string> = {};
    let saved = {};
    let error = '0';
    const has = (element: string): boolean => {
      error = mandatory.test(element) ? '0' : refusal;
      if (error === 'throws') throw new TypeError(element);
      return error === '0';
    };
    const save = (): string => {
      saved = { ...values };
      return 'true';
    };
    const api: PlatformApi = {
      LMSInitialize: () => 'true',
      LMSFinish: save,
      LMSCommit: save,
      LMSGetValue: (element) => (has(element) ? values[element] : ''),
      LMSSetValue: (element, value) => has(element) && Boolean(Object.assign(values, { [element]: value })),
      LMSGetLastError: () => error,
      LMSGetErrorString: () => 'Not implemented',
    };
    return { session: new PlatformSession(new Platform(api), () => 0, passMark), saved: () => saved };
  }

  it('gets the score and keeps the work, also when they are sent again', () => {
    const { session, saved } = minimalVisit(null);
    session.report(partial);
    session.mayHaveLostCommits = true;
    session.finish();
    expect(saved()).toMatchObject({
      'cmi.suspend_data': 'work',
      'cmi.core.score.raw': '40',
      'cmi.core.exit': 'suspend',
    });
  });

  it.each([
    [59, 'failed'],
    [60, 'passed'],
  ])("gets %d percent as %s by the package's pass mark", (percent, status) => {
    const { session, saved } = minimalVisit(60);
    session.report({ ...partial, percent, isFinished: true });
    expect(saved()).toMatchObject({ 'cmi.core.lesson_status': status, 'cmi.core.score.raw': `${percent}` });
  });
});

it.each([
  [0, '00:00:00.00'],
  [59_999, '00:01:00.00'],
  [3_723_450, '01:02:03.45'],
  [1e12, '9999:59:59.99'],
])('formats %d ms as %s', (ms, text) => expect(timespan(ms)).toBe(text));

describe('the search for the API', () => {
  const API = { LMSInitialize: () => 'true' } as PlatformApi;
  function windowWith(fields: Partial<ApiWindow> = {}): ApiWindow {
    const made: ApiWindow = { parent: null, opener: null, ...fields };
    made.parent ??= made;
    return made;
  }

  it('passes frames of another origin', () => {
    const foreign = Object.defineProperty(windowWith({ parent: windowWith({ API }) }), 'API', {
      get() {
        throw new DOMException('Blocked', 'SecurityError');
      },
    });
    expect(findApi(windowWith({ parent: foreign }))).toBe(API);
  });

  it("reaches the parent of the top window's opener", () => {
    const opener = windowWith({ parent: windowWith({ API }) });
    expect(findApi(windowWith({ parent: windowWith({ opener }) }))).toBe(API);
  });

  it('ends where windows opened each other', () => {
    const own = windowWith();
    own.opener = windowWith({ opener: own });
    expect(findApi(own)).toBeNull();
  });
});
