/** The names that `node:dns` and `node:dns/promises` share. */

const ERRORS =
  'NODATA FORMERR SERVFAIL NOTFOUND NOTIMP REFUSED BADQUERY BADNAME BADFAMILY BADRESP CONNREFUSED TIMEOUT FILE NOMEM ' +
  'DESTRUCTION BADSTR BADFLAGS NONAME BADHINTS NOTINITIALIZED LOADIPHLPAPI ADDRGETNETWORKPARAMS CANCELLED';

export const ERROR_CODES = { ...Object.fromEntries(ERRORS.split(' ').map((name) => [name, `E${name}`])), EOF: 'EOF' };

/** The methods of a `Resolver` that are not simulated. */
export const OTHER_METHODS =
  'cancel getServers setServers setLocalAddress reverse resolve6 resolveAny resolveCaa resolveCname resolveMx ' +
  'resolveNaptr resolveNs resolvePtr resolveSoa resolveSrv resolveTlsa resolveTxt';
