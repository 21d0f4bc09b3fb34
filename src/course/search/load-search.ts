/** Loads the search's code and passages when it is first used. */
import type { Passage } from './passage.ts';
import type { Search } from './search.ts';

interface FetchResponse {
  ok: boolean;
  status: number;
  json(): Promise<unknown>;
}

/** The returned function downloads once, and again only after a failure. */
export function searchLoader(download: () => Promise<FetchResponse>): () => Promise<Search> {
  let loading: Promise<Search> | null = null;
  const load = async (): Promise<Search> => {
    const [response, { Search }] = await Promise.all([download(), import('./search.ts')]);
    if (!response.ok) throw new Error(`The search's passages could not be fetched (status ${response.status}).`);
    return new Search((await response.json()) as Passage[]);
  };
  return () => {
    loading ??= load().catch((error: unknown) => {
      loading = null;
      throw error;
    });
    return loading;
  };
}
