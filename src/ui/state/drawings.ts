/** Stores which drawings (optional details in the Overview, such as volumes) the user or a lesson has turned on. */
import { create } from 'zustand';
import type { Drawing, RequestedDrawings } from '../../course/format/page-parts.ts';

export const useDrawings = create<RequestedDrawings>()(() => ({}));

export const openDrawing = (name: Drawing, subject = ''): void => useDrawings.setState({ [name]: subject });

export const closeDrawing = (name: Drawing): void => useDrawings.setState({ [name]: undefined });

export const toggleDrawing = (name: Drawing, subject = ''): void =>
  useDrawings.getState()[name] === subject ? closeDrawing(name) : openDrawing(name, subject);

/** Opens these drawings, and closes all others. */
export const showDrawings = (requested: RequestedDrawings = {}): void => useDrawings.setState(requested, true);
