/** Makes the clusters on which recordings are replayed. */
import { Cluster } from '../../../engine/cluster.ts';
import type { ImageLibrary } from '../../../engine/runtime/image-library.ts';
import type { Program } from '../../../engine/runtime/program.ts';
import { busyboxHttpd } from '../../../images/busybox/httpd.ts';
import { imageLibrary } from '../../../images/library.ts';
import { nginx as staticServer } from '../../../images/servers/web.ts';
import type { Start } from '../../../protocol/start.ts';

/** The recorded `nginx` is busybox's httpd. Unlike the real one, it has that command, and runs on a read-only root. */
const recordedImages: ImageLibrary = {
  ...imageLibrary,
  mainProcess(container) {
    const { config } = container;
    if (config.command[0] === 'httpd') return { program: busyboxHttpd as Program, argv: [...config.command] };
    const main = imageLibrary.mainProcess(container);
    const isReadOnlyNginx = main.program.name === staticServer.name && config.carried?.ReadonlyRootfs === true;
    return isReadOnlyNginx ? { ...main, program: staticServer as Program } : main;
  },
};

export const recordedCluster = (start: Start): Cluster => Cluster.create(start, recordedImages);
