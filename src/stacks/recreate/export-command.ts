/** Returns the command that makes a host export folders by NFS. */
export function exportCommand(host: string, folders: readonly string[]): string {
  const exports = folders.map((folder) => `echo "${folder} *(rw,no_root_squash)" | sudo tee -a /etc/exports`);
  return `docker-machine ssh ${host} '${[`sudo mkdir -p ${folders.join(' ')}`, ...exports, 'sudo exportfs -ra'].join(' && ')}'`;
}
