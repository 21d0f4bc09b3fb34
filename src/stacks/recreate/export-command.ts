/** Words the commands that make a host export folders by NFS. */

export function exportCommands(folders: readonly string[], clients: string): string[] {
  const exports = folders.map((folder) => `echo "${folder} ${clients}(rw,no_root_squash)" | sudo tee -a /etc/exports`);
  return [`sudo mkdir -p ${folders.join(' ')}`, ...exports, 'sudo exportfs -ra'];
}

/** Runs them on a simulated host. */
export const exportCommand = (host: string, folders: readonly string[]): string =>
  `docker-machine ssh ${host} '${exportCommands(folders, '*').join(' && ')}'`;
