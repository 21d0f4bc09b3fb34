/** A host's network and administration tools by name. Their code loads when the first one is run. */
import { clientNames } from '../../lib/clients/names.ts';
import { LazyCode } from '../../shell/os/lazy-import.ts';
import type { Program } from '../../shell/process.ts';

const names = [
  'brctl ifconfig ip ipvsadm nsenter dnf snap yum addgroup adduser chpasswd gpasswd groupadd passwd useradd usermod',
  'add-apt-repository apt-add-repository apt-cache apt-key apt-mark yum-config-manager dpkg ssh-copy-id sysctl modprobe',
  'swapoff setenforce timedatectl ntpdate hostnamectl update-ca-certificates gpg lsb_release newgrp sg ssh-keygen su',
  'exportfs halt htpasswd iptables iptables-save killall pidof pkill poweroff reboot scp shutdown ssh tc ufw',
].flatMap((line) => line.split(' '));

export const adminToolsCode = new LazyCode(async () => {
  const [{ netTools }, { hostTools }] = await Promise.all([
    import('../../cli/net/net-tools.ts'),
    import('../../cli/host/host-tools.ts'),
  ]);
  return new Map([...netTools, ...hostTools]);
});

export const adminTools: readonly (readonly [string, Program])[] = [...clientNames, ...names].map((name) => [
  name,
  adminToolsCode.program((programs) => programs.get(name)!),
]);
