/**
 * Routes for `save`, `load`, `import`, `commit` and `search`.
 * Source: `moby: image/tarexport/save.go, load.go`, `daemon/commit.go`, `daemon/images/image_import.go`.
 * Simplified: an archive holds the image's metadata and the files committed from containers, but not the base image's
 * files.
 */

import { familiarString, parseImageReference } from '../../../docker/image-reference.ts';
import { ARCHIVE_TYPE, type Archive, isArchive } from '../../../lib/archive.ts';
import { parseJson } from '../../../lib/parse-json.ts';
import type { Image } from '../../runtime/container.ts';
import type { FileNode } from '../../runtime/container-files.ts';
import { hash64 } from '../../runtime/registry.ts';
import type { Daemon } from '../daemon.ts';
import { invalidParameter, notFound, serverError } from '../errors.ts';
import type { Route } from '../route.ts';
import type { Call } from '../state.ts';
import { findContainer } from './find-container.ts';

/** `docker save`: returns the images as an archive. Several names arrive joined by commas. */
export const saveImages: Route = {
  start(daemon, call) {
    const names = (call.params.name ?? call.request.query?.names ?? '').split(',').filter((name) => name !== '');
    const images: { name: string; image: Image }[] = [];
    for (const name of names) {
      const image = daemon.host.runtime.images.find(name);
      if (!image) throw notFound(`reference does not exist: ${name.includes(':') ? name : `${name}:latest`}`);
      images.push({ name, image });
      daemon.event({ type: 'image', action: 'save', id: image.id, attributes: { name } });
    }
    daemon.reply(call, archiveOf(images), 200, { 'Content-Type': ARCHIVE_TYPE });
  },
};

interface ManifestEntry {
  Config: string;
  RepoTags: string[] | null;
  Layers: string[];
}

function archiveOf(images: readonly { name: string; image: Image }[]): Archive {
  const manifest = new Map<string, ManifestEntry>();
  const blobs = new Map<string, string>();
  for (const { name, image } of images) {
    const path = `blobs/sha256/${image.id.slice(7)}`;
    const { isTagged: _, isLocal: __, tags: ___, ...info } = image;
    blobs.set(path, JSON.stringify(info));
    const known = manifest.get(path) ?? {
      Config: path,
      RepoTags: null,
      Layers: [`blobs/sha256/${hash64(`layer ${image.id}`)}`],
    };
    const isNamed = !/^(sha256:)?[0-9a-f]{12,64}$/.test(name);
    const named = isNamed ? (name.includes(':') ? name : `${name}:latest`) : null;
    manifest.set(path, { ...known, RepoTags: named ? [...(known.RepoTags ?? []), named] : known.RepoTags });
  }
  const file = (path: string, text: string) => ({ path, text, mode: 0o644 });
  return {
    entries: [
      { path: 'blobs', text: null, mode: 0o755 },
      { path: 'blobs/sha256', text: null, mode: 0o755 },
      ...[...blobs].map(([path, text]) => file(path, text)),
      file('manifest.json', JSON.stringify([...manifest.values()])),
      file('oci-layout', '{"imageLayoutVersion": "1.0.0"}'),
    ],
  };
}

export const loadImages: Route = {
  body: 'archive',
  start(daemon, call) {
    const { body } = call.request;
    const texts = new Map((isArchive(body) ? body.entries : []).map(({ path, text }) => [path, text ?? '']));
    const manifest = parsed<ManifestEntry[]>(texts.get('manifest.json'));
    daemon.stream(call);
    const say = (stream: string): void => daemon.host.chunk(call.id, { json: { stream } });
    if (!manifest)
      return daemon.endStream(call, 'open /var/lib/docker/tmp/docker-import/manifest.json: no such file or directory');
    for (const { Config, RepoTags } of manifest) {
      const info = parsed<Image>(texts.get(Config));
      if (!info || typeof info.id !== 'string' || !Array.isArray(info.command))
        return daemon.endStream(call, `invalid archive: ${Config}`);
      const names = RepoTags ?? [];
      daemon.host.runtime.images.storeBuilt({ ...info, tags: [], isTagged: names.length > 0 }, names);
      daemon.event({ type: 'image', action: 'load', id: info.id, attributes: { name: info.id } });
      for (const name of names) say(`Loaded image: ${name}\n`);
      if (names.length === 0) say(`Loaded image ID: ${info.id}\n`);
    }
    daemon.endStream(call);
  },
};

function parsed<T>(json: string | undefined): T | null {
  return (parseJson(json ?? '') ?? null) as T | null;
}

/** `moby: daemon/commit.go` */
export const commitContainer: Route = {
  start(daemon, call) {
    const { container: name = '', repo = '', tag = '', comment = '', changes = '' } = call.request.query ?? {};
    const container = findContainer(daemon, { ...call, params: { id: name } });
    const named = repo === '' ? null : taggedName(repo, tag);
    const base = daemon.host.runtime.images.find(container.imageId);
    const { config } = container;
    const image: Image = {
      ...(base ?? emptyImage()),
      command: [...config.command],
      entrypoint: [...config.entrypoint],
      env: [...config.env],
      workingDir: config.workingDir,
      files: { ...base?.files, ...container.files },
      ...changesIn(changes),
    };
    const id = storeImage(
      daemon,
      image,
      named,
      `${container.id} ${daemon.host.runtime.state.images.size} ${comment}`,
      config.command.join(' '),
    );
    daemon.event({ type: 'container', action: 'commit', id: container.id, attributes: { comment, imageID: id } });
    daemon.reply(call, { Id: id }, 201);
  },
};

/** `docker import`: creates an image that contains only the given files. */
export function importImage(daemon: Daemon, call: Call): void {
  const { repo = '', tag = '', fromSrc = '', message = '', changes = '' } = call.request.query ?? {};
  const { body } = call.request;
  if (fromSrc !== '-')
    throw serverError(
      `Get "${fromSrc}": dial tcp: lookup ${fromSrc.replace(/^\w+:\/\/([^/:]+).*/, '$1')}: no such host`,
    );
  const named = repo === '' ? null : taggedName(repo, tag);
  const files: Record<string, FileNode> = {};
  for (const { path, text, mode } of isArchive(body) ? body.entries : [])
    files[`/${path}`] = { text, mode, uid: '0', gid: '0', writtenAt: daemon.host.now };
  daemon.stream(call);
  const id = storeImage(
    daemon,
    { ...emptyImage(), files, ...changesIn(changes) },
    named,
    `import ${daemon.host.runtime.state.images.size} ${message} ${Object.keys(files).join(' ')}`,
    '',
  );
  daemon.host.chunk(call.id, { json: { status: id } });
  daemon.event({ type: 'image', action: 'import', id, attributes: { name: id } });
  daemon.endStream(call);
}

export function emptyImage(): Image {
  return {
    id: '',
    tags: [],
    isTagged: false,
    digest: '',
    sizeBytes: 0,
    createdAt: 0,
    exposed: [],
    entrypoint: [],
    command: [],
    volumes: [],
  };
}

/** Returns an image's short name with its tag, which `name` may include. The default is `latest`. */
export function taggedName(name: string, tag = ''): string {
  const reference = parseImageReference(tag === '' ? name : `${name}:${tag}`);
  if (!reference) throw invalidParameter('invalid reference format');
  return familiarString({ ...reference, tag: reference.tag || 'latest' });
}

/** Stores a new image with one more history step, and returns its ID. `idSeed` is hashed into that ID. */
function storeImage(daemon: Daemon, image: Image, name: string | null, idSeed: string, createdBy: string): string {
  const { runtime, now } = daemon.host;
  const id = `sha256:${hash64(`${image.id} ${idSeed}`)}`;
  const sizeBytes =
    image.sizeBytes + Object.values(image.files ?? {}).reduce((sum, { text }) => sum + (text?.length ?? 0), 0);
  const history = [{ createdBy, sizeBytes: sizeBytes - image.sizeBytes, createdAt: now }, ...(image.history ?? [])];
  const stored = { ...image, id, digest: `sha256:${hash64(`manifest of ${id}`)}`, createdAt: now, sizeBytes, history };
  runtime.images.storeBuilt(stored, name === null ? [] : [name]);
  if (name !== null) daemon.event({ type: 'image', action: 'tag', id, attributes: { name } });
  return id;
}

/** Parses Dockerfile instructions, one per line, that change the image's run configuration. */
function changesIn(text: string): Partial<Image> {
  const changed: Partial<Image> = {};
  for (const line of text.split('\n')) {
    const [, name = '', rest = ''] = /^\s*(\w+)\s+(.*?)\s*$/.exec(line) ?? [];
    const list = rest.startsWith('[') ? (parsed<string[]>(rest) ?? ['/bin/sh', '-c', rest]) : ['/bin/sh', '-c', rest];
    if (name.toUpperCase() === 'CMD') changed.command = list;
    else if (name.toUpperCase() === 'ENTRYPOINT') changed.entrypoint = list;
    else if (name.toUpperCase() === 'WORKDIR') changed.workingDir = rest;
    else if (name.toUpperCase() === 'EXPOSE')
      changed.exposed = rest.split(/\s+/).map((port) => (port.includes('/') ? port : `${port}/tcp`));
    else if (name.toUpperCase() === 'ENV')
      changed.env = [...(changed.env ?? []), rest.includes('=') ? rest : rest.replace(/\s+/, '=')];
  }
  return changed;
}

/** Names in the registry that contain the term. Simplified: stars are not counted here. */
export const searchImages: Route = {
  start(daemon, call) {
    const { term = '', limit = '25', filters = '' } = call.request.query ?? {};
    const onlyOfficial = /"is-official":(\{"(true|1)"|\["(true|1)")/.test(filters);
    const pushed = Object.keys(daemon.host.runtime.state.registry.pushed).map((name) => name.split(':')[0]!);
    const names = [...new Set([...daemon.host.runtime.library.repositories, ...pushed])].filter((name) =>
      name.includes(term.toLowerCase()),
    );
    const found = names
      .map((name) => ({ name, is_official: !name.includes('/') }))
      .filter(({ is_official }) => !onlyOfficial || is_official)
      .sort((a, b) => Number(b.is_official) - Number(a.is_official) || (a.name < b.name ? -1 : 1))
      .slice(0, Number(limit) || 25);
    daemon.reply(
      call,
      found.map(({ name, is_official }) => ({
        star_count: 0,
        is_official,
        name,
        is_automated: false,
        description: is_official ? `The image ${name} of this world's registry` : '',
      })),
    );
  },
};
