/** The icon for each severity of a diagnosed finding, so that colour is not the only difference. */
import { Hourglass, Info, type LucideIcon, TriangleAlert } from 'lucide-react';
import type { Severity } from '../../protocol/finding.ts';

export const SEVERITY_ICONS: Record<Severity, LucideIcon> = { problem: TriangleAlert, progress: Hourglass, note: Info };
