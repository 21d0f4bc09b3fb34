/** A browser profile that a student keeps: its tabs come and go, and a teacher's site serves the files that links name. */
import { deflateRawSync } from 'node:zlib';
import { type BrowserContext, expect, type Locator } from '@playwright/test';
import { ActivityPage } from './activity-page.ts';
import { showOpen } from './open.ts';
import { SwarmPage, test } from './swarm-page.ts';

export const assignment = (id: string): string =>
  `---\nassignment: ${id}\ntitle: Homework ${id}\nlessons: [leader-dies]\n---\n`;

export const packedAssignment = (id: string): string => `#a=${deflateRawSync(assignment(id)).toString('base64url')}`;

export const labSheet = (title: string, ...configs: string[]): string =>
  `# ${title}\n${configs.map((name) => `\nCreate ${name}:\n\n\`\`\`bash\ndocker config create ${name} /etc/hostname\n\`\`\`\n`).join('')}`;

export const TEACHER = 'https://teacher.test/';
/** An origin that is no secure context, and so has no Web Locks. */
export const PLAIN_HTTP = 'http://classroom.test/';

export class StudentTab extends ActivityPage {
  readonly swarm: SwarmPage;
  readonly sheet: Locator;
  readonly ticks: Locator;

  constructor(swarm: SwarmPage) {
    super(swarm);
    this.swarm = swarm;
    this.sheet = this.page.getByRole('region', { name: 'Lab sheet' });
    this.ticks = this.sheet.getByRole('img', { name: 'Done' });
  }

  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** Leaves a mark in the cluster, by which `configs` recognises it. */
  async create(config: string): Promise<void> {
    await this.settle();
    await this.swarm.run(await this.swarm.leader(), `docker config create ${config} /etc/hostname`);
  }

  /** Runs no command, which would count as work. */
  async configs(): Promise<string[]> {
    await this.settle();
    const { file } = await this.page.evaluate(() => window.swarmscope.share());
    const requests = JSON.parse(file).inputs.flatMap(({ request }) => request ?? []);
    return requests.filter(({ path }) => path.endsWith('/configs/create')).map(({ body }) => body.Name);
  }

  async runBlock(config: string): Promise<void> {
    const card = this.sheet.locator('[data-kind=command]').filter({ hasText: config });
    await card.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(card.getByRole('img', { name: 'Done' })).toBeVisible();
  }

  async myWork(): Promise<Locator> {
    return (await showOpen(this.page)).getByRole('listitem');
  }

  async close(): Promise<void> {
    await this.settle();
    await this.saved();
    expect(this.swarm.errors).toEqual([]);
    await this.page.close();
  }
}

export class UsedProfile {
  readonly files: Record<string, string> = {
    'one.md': assignment('one'),
    'two.md': assignment('two'),
    'lab.md': labSheet('Lab A', 'first', 'second'),
    'other.md': labSheet('Lab B', 'other'),
  };
  readonly #context: BrowserContext;
  readonly #routed: Promise<unknown>;

  constructor(context: BrowserContext) {
    const { baseURL } = test.info().project.use;
    this.#context = context;
    this.#routed = Promise.all([
      context.route(`${TEACHER}*`, (route) => {
        const body = this.files[route.request().url().slice(TEACHER.length)];
        return route.fulfill({ status: body ? 200 : 404, body, headers: { 'Access-Control-Allow-Origin': '*' } });
      }),
      context.route(`${PLAIN_HTTP}**`, async (route) => {
        const response = await fetch(route.request().url().replace(PLAIN_HTTP, baseURL!));
        const contentType = response.headers.get('content-type')!;
        await route.fulfill({ contentType, body: Buffer.from(await response.arrayBuffer()) });
      }),
    ]);
  }

  async open(address = './'): Promise<StudentTab> {
    await this.#routed;
    const tab = new StudentTab(new SwarmPage(await this.#context.newPage()));
    await tab.swarm.openRunning(address);
    await tab.settle();
    return tab;
  }
}
