// A student's browser without a screen. Its tabs come and go, and a teacher's site serves the files that links name.
// The wall clock is Vitest's, and runs only while a test waits for something.
import { deflateRawSync } from 'node:zlib';
import { onTestFinished, vi } from 'vitest';
import { BareProfile } from '../fixtures/worker/bare-profile.ts';
import { BareTab } from '../fixtures/worker/bare-tab.ts';
import { pageCode } from './page-code.mjs';

export const TEACHER = 'https://teacher.test/';
export const packed = (text) => deflateRawSync(text).toString('base64url');
export const block = (kind, ...lines) => `\n\`\`\`${kind}\n${lines.join('\n')}\n\`\`\`\n`;

const FRAME_MS = 50;
/** Only catches hangs. It is real time, because files are unpacked and hashed on other threads. */
const PATIENCE_MS = 90_000;

export class BareBrowser {
  /** The teacher's files, by their address. */
  files = {};
  profile;
  tabs = new Set();

  /** Plain HTTP has no Web Locks. */
  constructor(files = {}, { hasLocks = true } = {}) {
    for (const [name, text] of Object.entries(files)) this.publish(name, text);
    this.profile = new BareProfile(hasLocks, this.files);
    if (!vi.isFakeTimers())
      vi.useFakeTimers({
        toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance', 'Date'],
      });
    onTestFinished(() => {
      for (const tab of this.tabs) tab.close();
      vi.useRealTimers();
    });
  }

  /** Without a text, the file is removed. */
  publish(name, text) {
    if (text === undefined) delete this.files[TEACHER + name];
    else this.files[TEACHER + name] = text;
  }

  /** Takes a dump of a real browser's storage. */
  restore({ localStorage, indexedDB }) {
    const { stores } = indexedDB.find(({ name }) => name === 'swarmscope');
    const recordsOf = (store) => stores.find(({ name }) => name === store).records;
    const { items, disk } = this.profile;
    Object.assign(items, localStorage);
    for (const head of recordsOf('heads')) disk.heads.set(head.id, head);
    for (const batch of recordsOf('batches')) disk.batches.set(`${batch.id} ${batch.number}`, batch);
  }

  /** Opens a tab, and leaves its clock as the address has it. */
  openRunning(address = '') {
    const tab = new StudentTab(this, new URL(address, 'http://localhost/').href);
    this.tabs.add(tab);
    tab.load('navigate');
    return tab;
  }

  /** Opens a tab, and pauses it once it is ready. */
  async open(address) {
    const tab = this.openRunning(address);
    await tab.settle();
    return tab;
  }

  async frame(ms = FRAME_MS) {
    vi.advanceTimersByTime(ms);
    for (const tab of this.tabs) await tab.idle();
  }

  async until(holds) {
    for (const end = vi.getRealSystemTime() + PATIENCE_MS; !holds(); await this.frame())
      if (vi.getRealSystemTime() > end) throw new Error(`Waited in vain for ${holds}`);
  }

  /** Plays frames until the promise is settled. */
  async during(promise) {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => {
      isSettled = true;
    });
    await this.until(() => isSettled);
    return promise;
  }
}

class StudentTab extends BareTab {
  hurry = 1;
  #browser;

  constructor(browser, address) {
    super(pageCode, address, browser.profile);
    this.#browser = browser;
  }

  get activity() {
    return this.page.useActivity.getState();
  }

  get lesson() {
    return this.page.useLesson.getState();
  }

  get snapshot() {
    return this.page.useCluster.getState().snapshot;
  }

  get opening() {
    return this.page.useOpening.getState();
  }

  get homework() {
    const { homework, shown } = this.page.useHomework.getState();
    return homework.find(({ assignment }) => assignment.id === shown);
  }

  get services() {
    return this.snapshot.services.map(({ name }) => name).sort();
  }

  get poweredOff() {
    return this.snapshot.machines.flatMap(({ name, power }) => (power ? [] : name));
  }

  get canContinue() {
    return this.page.canContinue(this.lesson);
  }

  until(holds) {
    return this.#browser.until(holds);
  }

  during(promise) {
    return this.#browser.during(promise);
  }

  /** Waits until the activity has its cluster, and pauses it. */
  async settle() {
    const { page } = this;
    await this.during(page.swarmscope.ready);
    await this.#browser.frame();
    if (page.useDialog.getState().dialog === 'assignment-link')
      await this.during(page.openLink(page.assignmentInUrl(this.location), new AbortController().signal));
    do {
      await this.#browser.frame();
      await this.until(() => !page.isBuilding() && this.lesson.busy === null);
      await this.during(page.swarmscope.time.pause());
    } while (!(await this.during(page.isSettled())));
  }

  /** Calls an action as its button does, and waits for its end. */
  async press(action) {
    this.click();
    const result = await this.during(action(this.page));
    await this.settle();
    return result;
  }

  async run(command, host = this.snapshot.quorum?.leader ?? this.snapshot.machines[0].name) {
    return (await this.press(({ swarmscope }) => swarmscope.run(host, command))).screen;
  }

  advance(seconds) {
    return this.during(this.page.swarmscope.time.advance(seconds));
  }

  /** Lets virtual time pass, two seconds in each second of the wall clock. */
  async advanceUntil(holds) {
    for (let seconds = 0; !holds(); seconds += 2) {
      if (seconds > 600) throw new Error(`Advanced in vain until ${holds}`);
      await this.advance(2);
      await this.#browser.frame(1000);
    }
  }

  /** Leaves a mark in the cluster, by which `marks` recognises it. */
  mark(name) {
    return this.run(`docker config create ${name} /etc/hostname`);
  }

  /** Runs no command, which would count as work. */
  async marks() {
    const { file } = await this.during(this.page.swarmscope.share({ privateValues: true }));
    const requests = JSON.parse(file).inputs.flatMap(({ request }) => request ?? []);
    return requests.filter(({ path }) => path.endsWith('/configs/create')).map(({ body }) => body.Name);
  }

  myWork() {
    return this.during(this.page.myWork());
  }

  next() {
    return this.press(({ leaveStep }) => leaveStep());
  }

  leave() {
    return this.press(({ leaveActivity }) => leaveActivity());
  }

  takeLesson(text) {
    return this.press((page) => page.openLesson(page.addUserLesson(page.readLessonFile(text, ''))));
  }

  enterName(name) {
    return this.press(({ nameStudent }) => nameStudent(this.homework.assignment.id, this.homework.id, name));
  }

  /** Starts or continues an item of the assignment. */
  takeItem(index = 0) {
    return this.press((page) =>
      page.openHomeworkItem(this.homework, page.homeworkProgress(this.homework).items[index]),
    );
  }

  /** Presses Run or Save on a block of the lab sheet, and returns its result or its question. */
  async runBlock(index, whenBlocked) {
    const part = this.page.useSheet.getState().open.sheet.parts[index];
    await this.press(({ runPart }) => runPart(part, undefined, whenBlocked));
    const { ends, runs } = this.page.useSheet.getState();
    return { ...ends[part.id], ...runs[part.id] };
  }

  async reload() {
    await this.announceReload();
    this.load('reload');
    await this.settle();
  }

  async goBy(delta) {
    this.go(delta);
    await this.settle();
  }

  async leaveTab() {
    await this.announceReload();
    this.close();
    this.#browser.tabs.delete(this);
  }
}
