/** Builds the handout: a standalone page with a picture and a caption for each bookmark. */
import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { escapeHtml } from '../../../../lib/escape-html.ts';
import { bookmarksOf, defaultName, goToBookmark, useBookmarks } from '../../../actions/bookmarks.ts';
import { maskPrivateValues } from '../../../actions/mask-private-values.ts';
import { shareCurrentState } from '../../../actions/share-link.ts';
import { seekTo, setPlaying, showBranch } from '../../../actions/time-control.ts';
import { qrCode, qrSvg } from '../../../components/qr-code.ts';
import { timeText } from '../../../narration/time-text.ts';
import { isPast, useCluster } from '../../../state/cluster-store.ts';
import { pictureOfSides } from '../../../views/canvas/export/both-sides.ts';
import { captionText } from '../../../views/canvas/export/frame.ts';
import { untilPainted } from '../../../views/canvas/painted.ts';

const PICTURE_LONG_SIDE = 1920;

export interface Figure {
  at: number;
  caption: string;
  /** PNG, as a data URL. */
  picture: string;
}

/** Visits each bookmark to take its picture, then returns to the time shown. The resulting page has no scripts. */
export async function buildHandout(): Promise<string> {
  const before = useCluster.getState();
  const { address } = await shareCurrentState();
  const figures: Figure[] = [];
  for (const bookmark of bookmarksOf(useBookmarks.getState(), before.sessionNumber)) {
    await goToBookmark(bookmark);
    before.setView(bookmark.view ?? before.view);
    await untilPainted();
    // A bookmark without a name of its own gets the page's caption. It is printed as text, so the picture has none.
    const written = bookmark.name === defaultName(bookmark.at) ? captionText() : bookmark.name;
    const { title: caption } = await maskPrivateValues({ title: written }, 'work');
    figures.push({
      at: bookmark.at,
      caption,
      picture: (await pictureOfSides((side) => side.stageCanvas(PICTURE_LONG_SIDE))).toDataURL('image/png'),
    });
  }
  if (useCluster.getState().branch !== before.branch) await showBranch(before.branch);
  await seekTo(isPast(before) ? { at: before.snapshot?.now ?? 0 } : 'now');
  before.setView(before.view);
  setPlaying(before.time.playing);
  const code = qrCode(address);
  return handoutPage(
    before.start?.title ?? 'Swarmscope',
    figures,
    code ? qrSvg(code, escapeHtml(t`QR code of the link`)) : null,
  );
}

export function handoutPage(title: string, marks: readonly Figure[], code: string | null): string {
  const figures = marks.map(
    ({ at, caption, picture }, index) =>
      `<figure><img src="${escapeHtml(picture)}" alt=""><figcaption><b>${index + 1}. ${timeText(at, 1)}</b> ${escapeHtml(caption)}</figcaption></figure>`,
  );
  return `<!doctype html>
<html lang="${i18n.locale}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<title>${escapeHtml(title)}</title>
<style>
  body { font: 14px/1.45 system-ui, sans-serif; color: #111; background: #fff; margin: 24px auto; max-width: 1000px; padding: 0 16px; }
  h1 { font-size: 22px; }
  main { display: grid; grid-template-columns: repeat(auto-fill, minmax(420px, 1fr)); gap: 20px; }
  figure { margin: 0; break-inside: avoid; }
  img { width: 100%; border: 1px solid #bbb; }
  figcaption { margin-top: 4px; }
  footer { margin-top: 24px; display: flex; gap: 16px; align-items: center; break-inside: avoid; }
  footer svg { width: 160px; height: 160px; flex: none; }
  @page { margin: 12mm; }
</style>
<h1>${escapeHtml(title)}</h1>
<main>
${figures.join('\n')}
</main>
${code ? `<footer>${code}<p>${escapeHtml(t`Scan the code to open this cluster in a browser and continue from here.`)}</p></footer>` : ''}
</html>
`;
}
