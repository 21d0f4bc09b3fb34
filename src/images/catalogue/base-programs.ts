/**
 * The programs of the plain distributions that `image-tools.ts` does not list. A build must not fail for one of them.
 * Debian's are those of the required packages of Debian 12. A language model has added Ubuntu's and Alpine's from memory.
 */

const ALPINE: ReadonlySet<string> = new Set(
  `acpid add-shell adjtimex bbconfig beep blkdiscard blkid blockdev bunzip2 bzcat chattr chpasswd chvt cpio cryptpw
  deallocvt delgroup depmod dnsdomainname dumpkmap ed eject ether-wake fallocate fatattr fbset fbsplash fdflush
  findfs fsck fstrim fsync getconf getty hd hwclock iconv ifdown ifenslave ifup init inotifyd insmod ionice
  iostat ipaddr ipcrm ipcs iplink ipneigh iproute iprule iptunnel kbd_mode killall5 klogd last ldconfig ldd
  linux32 linux64 loadfont loadkmap login logread losetup lsattr lsmod lsusb lzcat lzma lzop lzopcat makemime
  mdev mesg microcom mkdosfs mkfs.vfat mkpasswd mkswap modinfo modprobe mountpoint mpstat nameif nanddump
  nandwrite nbd-client nmeter nologin ntpd openvt partprobe pipe_progress pivot_root pmap pscan pwdx raidautorun
  rdate rdev readahead reformime remove-shell renice reset resize rfkill rmmod run-parts scanelf sendmail
  setconsole setfont setkeycodes setlogcons setpriv setserial sha3sum showkey slattach ssl_client sum swapoff
  swapon switch_root syslogd traceroute6 ttysize tunctl udhcpc udhcpc6 unix2dos unlzma unlzop unxz uudecode
  uuencode vconfig vlock volname watchdog xzcat zcip`.split(/\s+/),
);

const DEBIAN: ReadonlySet<string> = new Set(
  `add-shell addgroup addpart adduser agetty b2sum badblocks basenc bashbug blkdiscard blkid blkzone blockdev
  bunzip2 bzcat bzip2 captoinfo chage chattr chcon chcpu chfn chgpasswd chmem choom chpasswd chrt chsh
  clear_console cpgr cppw csplit ctrlaltdel delgroup delpart deluser diff3 dir dircolors dnsdomainname
  domainname dumpe2fs e4crypt e4defrag expiry faillock faillog fallocate fdisk filefrag findfs fsck fsfreeze
  fstab-decode fstrim getty gpasswd gpgv groupdel groupmems groupmod grpck grpconv grpunconv gzexe hardlink
  hwclock i386 iconv iconvconfig infocmp infotocap installkernel invoke-rc.d ionice ipcmk ipcrm ipcs ischroot
  isosize killall5 last lastb lastlog ld.so ldattach ldconfig linux32 linux64 locale localedef login logname
  logsave losetup lsattr lsipc lslocks lslogins lsmem lsns mawk mcookie md5sum.textutils mesg mke2fs mkfs
  mkhomedir_helper mkswap mountpoint namei nawk newgrp newusers nisdomainname nologin pager partx pathchk
  pidwait pinky pivot_root pkill pldd pmap pr prlimit ptx pwck pwconv pwdx pwhistory_helper pwunconv rbash
  readprofile remove-shell rename.ul renice reset resize2fs resizepart rgrep rmt rmt-tar rtcwake run-parts
  runcon runuser savelog script scriptlive scriptreplay sdiff select-editor setarch setpriv setterm sfdisk sg
  sh.distrib sha224sum sha384sum shadowconfig skill slabtop snice sqv start-stop-daemon sulogin sum swaplabel
  swapoff swapon switch_root sysctl tabs tarcat taskset tempfile tic tload toe tset tsort tune2fs tzselect
  uclampset uncompress unix_chkpwd unix_update unminimize uptime userdel users utmpdump vdir vigr vipw vmstat w
  wall wdctl which.debianutils who wipefs x86_64 ypdomainname zcmp zdiff zdump zegrep zfgrep zforce zgrep zic
  zless zmore znew zramctl`.split(/\s+/),
);
const DEBIAN_FAMILIES = /^(apt-|deb|dpkg-|e2|fsck|mkfs|pam|perl|sensible-|update-(?!ca-))/;

export function isFurtherProgram(base: 'alpine' | 'debian' | 'ubuntu', name: string): boolean {
  return base === 'alpine' ? ALPINE.has(name) : DEBIAN.has(name) || DEBIAN_FAMILIES.test(name);
}
