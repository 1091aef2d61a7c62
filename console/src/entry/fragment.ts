const PATHS_WITH_CODE = ['/invite', '/signin'];

const hasCode = () => PATHS_WITH_CODE.includes(location.pathname) && location.hash.length > 1;

/** The one-time code of the link that opened the page, or ''. It is removed from the address bar and the history on load. */
export const linkCode = hasCode() ? location.hash.slice(1) : '';

if (linkCode) history.replaceState(null, '', location.pathname);

// Opening another link in the same tab changes only the fragment, which does not load the page again.
addEventListener('hashchange', () => {
  if (hasCode()) location.reload();
});
