/** The rows of the user's own images. Published ones are left out, because every node can get them. */
import type { ImageView } from '../../protocol/snapshot.ts';
import type { Image } from '../runtime/container.ts';

export function builtImageViews(images: Iterable<Image>): ImageView[] {
  const views: ImageView[] = [];
  for (const { history, tags, digest, isLocal, createdAt } of images)
    if (history && !tags[0]!.startsWith('<none>'))
      views.push({ name: tags[0]!, createdAt, ...(!isLocal && { digest }) });
  return views;
}
