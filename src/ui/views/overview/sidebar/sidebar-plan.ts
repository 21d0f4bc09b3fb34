/**
 * Decides which optional details the sidebar's Services and Clients cards show in the available height. The plan does
 * not depend on the services' health, so that a failure never moves a button.
 */

/** The optional details below a service row. */
export interface RowDetails {
  slots: 'none' | 'thin' | 'numbered';
  hasImage: boolean;
  /** The rows have no space between them. */
  isTight: boolean;
  /** Even tight rows do not all fit, so their notes are left to the tooltips. */
  isOverfull?: boolean;
}

export interface ClientsDetails {
  /** The visitors' newest answer, or the labelled button that sends them. */
  hasVisitors: boolean;
  /** The slider and Rush hour. Otherwise they are one click away. */
  hasControls: boolean;
}

export interface SidebarPlan extends RowDetails, ClientsDetails {
  /** There is room for what comes and goes: the managers' belief, and the curve of waiting times. */
  hasSpare: boolean;
}

export interface SidebarContent {
  services: number;
  headings: number;
  /** `offered`: visitors can be sent. `visiting`: they are active. Null: a real swarm, without clients. */
  clients: 'plain' | 'offered' | 'visiting' | null;
  canControl: boolean;
  /** A lesson's step points at the slots. */
  asksForSlots: boolean;
}

/** In pixels, as the components draw them. `clients` includes the gap between the cards. */
const HEIGHT = {
  frame: 44,
  heading: 18,
  row: 28,
  tightRow: 24,
  thin: 10,
  numbered: 24,
  image: 28,
  clients: { plain: 82, offered: 82, visiting: 64 },
  visitors: { plain: 0, offered: 28, visiting: 62 },
  controls: 30,
  spare: 28,
} as const;

/** Up to this many services get their details before the clients' controls get any height. */
export const FEW_SERVICES = 2;

/** Grants each part its height in the order of importance, as long as there is some left. */
export function planSidebar(height: number, content: SidebarContent): SidebarPlan {
  const { services, headings, clients, canControl, asksForSlots } = content;
  let remaining = height - HEIGHT.frame - headings * HEIGHT.heading - services * HEIGHT.row;
  const reserveHeight = (needed: number, isForced = false): boolean => {
    if (needed > remaining && !isForced) return false;
    remaining -= needed;
    return true;
  };
  if (clients) reserveHeight(HEIGHT.clients[clients], true);
  const hasVisitors = clients !== null && reserveHeight(HEIGHT.visitors[clients]);
  const isNumbered = asksForSlots && reserveHeight(services * HEIGHT.numbered);
  const hasAskedSlots = isNumbered || (asksForSlots && reserveHeight(services * HEIGHT.thin));
  // The details are forced for a real swarm (no `clients`), whose operator looks for image tags and ports first.
  const reserveDetails = (): boolean =>
    reserveHeight(services * (HEIGHT.image + (hasAskedSlots ? 0 : HEIGHT.thin)), clients === null);
  const isFew = services <= FEW_SERVICES;
  const hasEarlyDetails = isFew && reserveDetails();
  const hasControls = canControl && reserveHeight(HEIGHT.controls);
  const hasSpare = reserveHeight(HEIGHT.spare);
  const hasImage = isFew ? hasEarlyDetails : reserveDetails();
  // With height to spare, a few services get numbered slots, which show which replica is missing.
  const hasNumbers = isNumbered || (isFew && hasImage && reserveHeight(services * (HEIGHT.numbered - HEIGHT.thin)));
  const slots = hasNumbers ? 'numbered' : hasAskedSlots || hasImage ? 'thin' : 'none';
  const isTight = remaining < 0 && !hasImage;
  const isOverfull =
    isTight && services > FEW_SERVICES && remaining + services * (HEIGHT.row - HEIGHT.tightRow) < -HEIGHT.heading;
  return { slots, hasImage, isTight, isOverfull, hasVisitors, hasControls, hasSpare };
}
