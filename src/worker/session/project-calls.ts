/** Answers the calls behind Build and deploy and Download project. */
import { credentialsFor } from '../../cli/docker/registry/credentials.ts';
import { FILE_SERVER } from '../../content/scenarios/my-app.ts';
import type { Network, Service } from '../../docker/engine-api.ts';
import type { DeployedFile } from '../../protocol/command-report.ts';
import { isWithin } from '../../protocol/host-files.ts';
import { standingsOf } from '../../sandbox/observer/standing.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import { HOME } from '../../shell/shell.ts';
import { exportProject } from '../../stacks/import/deploy/export-project.ts';
import type { Folder, StackSource } from '../../stacks/import/deploy/folder-stack.ts';
import { planProject } from '../../stacks/import/deploy/plan-project.ts';
import { importedSource } from '../../stacks/import/scenario-for-stack.ts';
import { listFolder } from '../terminals/folder-listing.ts';
import type { Handler, SessionContext } from './session-context.ts';
import { reach } from './workspace-calls.ts';

interface Place {
  host: string;
  folder: string;
  file?: string | undefined;
}

async function read(session: SessionContext, { host, folder: path, file }: Place) {
  const { terminal, files: disk } = await reach(session, host);
  const { start, travel } = session.current().loaded;
  const snapshot = travel.shown.snapshot();
  const { cwd = HOME, env = new Map<string, string>() } = terminal.shell ?? {};
  const imported = start.imported && path === HOME ? [importedSource(start)] : [];
  const last = snapshot.commands?.file;
  const deployed = last?.host === host ? deployedFrom(path, last) : [];
  const folder: Folder = {
    path,
    files: new Map(Object.entries(listFolder(disk, path, null, Infinity).files)),
    shown: file ?? null,
    lookup: (name) => env.get(name),
    known: [...imported, ...deployed],
  };
  return { folder, start, snapshot, cwd, client: { env, host: { files: disk } }, isImported: imported.length > 0 };
}

/** Returns nothing if the deployment has read a file outside the folder. */
function deployedFrom(folder: string, { stack, paths, directory = HOME }: DeployedFile): StackSource[] {
  const found = paths.map((path) => resolvePath(directory, path));
  if (!found.every((path) => isWithin(path, folder))) return [];
  return [{ name: stack, stackFiles: found.map((path) => path.slice(folder.length + 1)) }];
}

export const plan: Handler<'plan-project'> = async (session, place) => {
  const { folder, start, snapshot, cwd, client, isImported } = await read(session, place);
  return {
    plan: planProject(folder, {
      host: place.host,
      cwd,
      ports: snapshot.services.flatMap(({ ports }) => ports.map(({ published }) => published)),
      fileServer: start.provisions?.fileServers?.find((server) => server === FILE_SERVER),
      isImported,
      isLoggedIn: (domain) => credentialsFor(client, domain) !== null,
    }),
  };
};

export const exportFolder: Handler<'export-project'> = async (session, place) => {
  const { folder, snapshot } = await read(session, place);
  const world = session.current().loaded.travel.shown;
  const simulated = [...snapshot.machines.flatMap(({ name, address }) => [name, address]), FILE_SERVER];
  const standIns = [...standingsOf(snapshot).values()].flatMap(({ service, live }) =>
    live.some(({ container }) => container.standIn) ? service.name : [],
  );
  // Without a leader, no service is known, and the steps set up a registry of their own.
  const leader = snapshot.quorum?.leader;
  const list = <Row>(path: string): Row[] => {
    const body = leader && world.peek(leader, { method: 'GET', path })?.response?.body;
    return Array.isArray(body) ? body : [];
  };
  const [services, networks] = [list<Service>('/services'), list<Network>('/networks')];
  return { project: exportProject(folder, { names: simulated, services, networks, standIns }) };
};
