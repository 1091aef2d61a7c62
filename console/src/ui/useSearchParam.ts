import { useSearch } from 'wouter-preact';
import { navigate } from 'wouter-preact/use-browser-location';

/** State that is stored in the URL's query string, so that it survives a reload and can be shared. */
export function useSearchParam(name: string, fallback = ''): [string, (value: string) => void] {
  // Subscribes to changes. The router's value is already decoded, so it cannot be parsed again.
  useSearch();
  const set = (value: string) => {
    const url = new URL(location.href);
    if (value === fallback) url.searchParams.delete(name);
    else url.searchParams.set(name, value);
    navigate(url.pathname + url.search, { replace: true });
  };
  return [new URLSearchParams(location.search).get(name) ?? fallback, set];
}
