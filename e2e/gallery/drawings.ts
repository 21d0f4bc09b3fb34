/**
 * `npm run drawings [PATTERN...]` (after `npm run build`): records the moments whose name or drawing matches, and
 * writes the gallery's page. The other moments keep their last pictures.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { MOMENTS, type Moment } from '../../src/testing/gallery/moments.ts';
import type { SwarmPage } from '../support/swarm-page.ts';
import { openCamera } from './camera.ts';
import { lessonOf, sharedHash } from './reach.ts';

const FOLDER = 'gallery';
const moments = Object.entries<Moment>(MOMENTS);

async function record(name: string, moment: Moment, swarm: SwarmPage): Promise<void> {
  const picture = await swarm.page.screenshot();
  const hash = await sharedHash(swarm);
  if (moment.draw) writeFileSync(`${FOLDER}/${name}.md`, lessonOf(moment, hash));
  writeFileSync(`${FOLDER}/${name}.link`, moment.draw ? `?lesson=${FOLDER}/${name}.md` : hash);
  writeFileSync(`${FOLDER}/${name}.png`, picture);
}

function figure(name: string): string {
  const picture = existsSync(`${FOLDER}/${name}.png`)
    ? `<a href="../${readFileSync(`${FOLDER}/${name}.link`, 'utf8')}"><img src="${name}.png" alt="Open ${name}"></a>`
    : 'Not recorded';
  return `<figure><figcaption>${name}</figcaption>${picture}</figure>`;
}

function galleryPage(): string {
  const groups = [...new Set(moments.flatMap(([, { shows }]) => shows))].sort();
  const sections = groups.map((group) => {
    const figures = moments.filter(([, { shows }]) => shows.includes(group)).map(([name]) => figure(name));
    return `<h2 id="${group}">${group}</h2><section>${figures.join('\n')}</section>`;
  });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>Swarmscope's drawings</title>
<style>
  body { font: 16px/1.5 system-ui; margin: 24px }
  section { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(600px, 100%), 1fr)); gap: 16px }
  figure { margin: 0 }
  img { max-width: 100%; max-height: 650px; outline: 1px solid #bbb }
</style>
<h1>Swarmscope's drawings</h1>
<p>While <code>npm run dev</code> serves this page, each picture opens its moment.</p>
<nav>${groups.map((group) => `<a href="#${group}">${group}</a>`).join(' · ')}</nav>
${sections.join('\n')}
`;
}

const pattern = new RegExp(process.argv.slice(2).join('|'));
const wanted = moments.filter(([name, { shows }]) => [name, ...shows].some((word) => pattern.test(word)));
if (wanted.length === 0) {
  console.error(`No moment or drawing matches ${pattern}. The moments are ${Object.keys(MOMENTS).join(', ')}.`);
  process.exit(2);
}
mkdirSync(FOLDER, { recursive: true });
const camera = await openCamera();
for (const [name, moment] of wanted) {
  rmSync(`${FOLDER}/${name}.png`, { force: true });
  try {
    await camera.visit(moment, (swarm) => record(name, moment, swarm));
    console.log(`${FOLDER}/${name}.png`);
  } catch (error) {
    console.error(`${name} was not reached: ${error}`);
    process.exitCode = 1;
  }
}
await camera.close();
writeFileSync(`${FOLDER}/index.html`, galleryPage());
console.log(`${FOLDER}/index.html`);
