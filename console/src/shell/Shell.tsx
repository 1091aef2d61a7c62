import { useEffect, useMemo, useState } from 'preact/hooks';
import { useLocation, useRoute } from 'wouter-preact';
import { ApiError, apiUrl, scopesAnywhere, type Caller, type Membership } from '../api';
import { useLiveUpdates } from '../api/live';
import { SessionContext } from '../api/session';
import { Button } from '../ui';
import { ContextSwitcher } from './ContextSwitcher';
import { Pages } from './Pages';
import { Search } from './Search';
import { Sidebar } from './Sidebar';

const LAST_ORG_KEY = 'vt.org';

/** The frame around every page of a signed-in user. */
export function Shell({ caller }: { caller: Caller }) {
  const org = useCurrentOrg(caller);
  const session = useMemo(() => ({ caller, org }), [caller, org]);
  const [location] = useLocation();
  const [menuOpen, setMenuOpen] = useState(false);
  useEffect(() => {
    setMenuOpen(false);
    window.scrollTo(0, 0);
  }, [location]);

  return (
    <SessionContext.Provider value={session}>
      <div class={menuOpen ? 'shell menu-open' : 'shell'}>
        <a class="skip-link" href="#content">
          Skip to content
        </a>
        <header class="topbar">
          <span class="menu-button">
            <Button
              variant="quiet"
              icon={menuOpen ? 'close' : 'menu'}
              label={menuOpen ? 'Close menu' : 'Open menu'}
              onClick={() => setMenuOpen(!menuOpen)}
            />
          </span>
          <ContextSwitcher />
          <span class="spacer" />
          <Search />
        </header>
        <Sidebar />
        <main id="content" tabIndex={-1}>
          <ConnectionBanner caller={caller} org={org} />
          <Pages />
        </main>
      </div>
    </SessionContext.Provider>
  );
}

function useCurrentOrg({ orgs }: Caller): Membership | undefined {
  const [, params] = useRoute('/orgs/:org/*?');
  const [, terminal] = useRoute('/terminal/instance/:org/*?');
  const wanted = params?.org ?? terminal?.org ?? localStorage.getItem(LAST_ORG_KEY);
  const org = orgs.find(({ name, org_id }) => wanted === name || wanted === org_id) ?? orgs[0];
  useEffect(() => {
    if (org) localStorage.setItem(LAST_ORG_KEY, org.org_id);
  }, [org]);
  return org;
}

function ConnectionBanner({ caller, org }: { caller: Caller; org: Membership | undefined }) {
  // The cluster's stream includes the events of all orgs, so one stream is enough for any user.
  const state = useLiveUpdates(
    caller.operator
      ? apiUrl('/v1/cluster/events/stream', {})
      : org && scopesAnywhere(org).includes('events:read')
        ? apiUrl('/v1/orgs/{org_id}/events/stream', { org_id: org.org_id })
        : undefined,
  );
  return (
    <div class="connection" role="status">
      {state === 'reconnecting' && <p>Connection lost. Reconnecting… This page may be out of date.</p>}
      {state instanceof ApiError && <p>Live updates have stopped: {state.message}.</p>}
    </div>
  );
}
