/** Serves a build to the browser tests. `vite preview` would compress every file again for every test. */
import { BUILD, readRelease, startStaticHost } from './static-host.ts';

const host = await startStaticHost({ folder: '/', port: Number(process.argv[2]) });
host.deploy(readRelease(BUILD));
