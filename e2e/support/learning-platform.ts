/** A learning platform on loopback. It serves a SCORM package below a long path, and plays it in a frame with `scorm-again`. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import { text } from 'node:stream/consumers';
import { strFromU8, unzipSync } from 'fflate';
import { TYPES } from './static-host.ts';

/** The values that the runtime commits, by the names of their elements. */
export type Tracking = Record<string, string>;

export interface LearningPlatform {
  /** The address of the package's own page. */
  launchPage: string;
  /** The address of the page that plays the package for a student. */
  player(student: string): string;
  /** The values that each student's runtime has committed last. A test may change it between visits. */
  records: Map<string, Tracking>;
  /** While this is true, commits fail. */
  isDown: boolean;
  /** The paths that were requested and do not exist. */
  missing: string[];
  close(): void;
}

declare global {
  interface Window {
    /** The calls that the package has made, and those after which the runtime had an error. */
    scormLog: { calls: string[]; errors: string[] };
  }
}

const CONTENT = '/pluginfile.php/42/mod_scorm/content/1/';
/** The elements that a platform hands back at the next visit. */
const KEPT = /^cmi\.(suspend_data|core\.(lesson_status|lesson_mode|score\.\w+))$/;

const PAGE_START =
  '<!doctype html><html lang="en"><meta charset="utf-8"><title>Course</title><link rel="icon" href="data:,"><body style="margin:0">';

const frameOf = (launch: string): string =>
  `<iframe name="sco" title="Activity" src="${launch}" style="display:block;border:0;width:100vw;height:100vh"></iframe>`;

function playerPage(student: string, data: Tracking, launch: string): string {
  const settings = { lmsCommitUrl: `/commit?student=${encodeURIComponent(student)}`, dataCommitFormat: 'flattened' };
  return `${PAGE_START}<script src="/runtime.js"></script><script>
  const runtime = new Scorm12API(${JSON.stringify({ ...settings, logLevel: 5 })});
  runtime.loadFromFlattenedJSON(${JSON.stringify(data)});
  window.scormLog = { calls: [], errors: [] };
  window.API = { LMSGetLastError: () => runtime.LMSGetLastError(), LMSGetErrorString: (code) => runtime.LMSGetErrorString(code) };
  for (const name of ['LMSInitialize', 'LMSGetValue', 'LMSSetValue', 'LMSCommit', 'LMSFinish'])
    API[name] = (...values) => {
      const result = runtime[name](...values);
      scormLog.calls.push(name);
      if (runtime.LMSGetLastError() !== '0') scormLog.errors.push(name + '(' + values + '): ' + runtime.LMSGetLastError());
      return result;
    };
</script>${frameOf(launch)}`;
}

export async function startPlatform(zip: Uint8Array): Promise<LearningPlatform> {
  const files = unzipSync(zip);
  const manifest = strFromU8(files['imsmanifest.xml']!);
  const launch = CONTENT + /<resource [^>]*href="([^"]+)"/.exec(manifest)![1];
  const mastery = /<adlcp:masteryscore>(\d+)</.exec(manifest)?.[1] ?? '';

  async function answer(request: IncomingMessage): Promise<[type: string, body: string | Uint8Array] | null> {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://host');
    const student = searchParams.get('student') ?? '';
    if (pathname === '/runtime.js')
      return ['text/javascript', readFileSync('node_modules/scorm-again/dist/scorm12.js')];
    if (pathname === '/commit') {
      const committed = JSON.parse(await text(request)) as Tracking;
      if (!platform.isDown) platform.records.set(student, committed);
      return ['application/json', JSON.stringify({ result: !platform.isDown, errorCode: platform.isDown ? 101 : 0 })];
    }
    if (pathname === '/player') {
      const data = {
        ...Object.fromEntries(Object.entries(platform.records.get(student) ?? {}).filter(([name]) => KEPT.test(name))),
        'cmi.core.student_id': student.replace(/\W/g, ''),
        'cmi.core.student_name': student,
        'cmi.student_data.mastery_score': mastery,
      };
      return ['text/html', playerPage(student, data, launch)];
    }
    const file = pathname.startsWith(CONTENT) ? files[pathname.slice(CONTENT.length)] : undefined;
    if (!file) platform.missing.push(pathname);
    return file ? [TYPES[extname(pathname)] ?? 'application/octet-stream', file] : null;
  }

  const server = createServer(async (request, response) => {
    const found = await answer(request);
    if (found) response.writeHead(200, { 'Content-Type': found[0] }).end(found[1]);
    else response.writeHead(404).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const platform: LearningPlatform = {
    launchPage: origin + launch,
    player: (student) => `${origin}/player?${new URLSearchParams({ student })}`,
    records: new Map(),
    isDown: false,
    missing: [],
    close: () => server.close().closeAllConnections(),
  };
  return platform;
}
