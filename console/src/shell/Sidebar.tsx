import { useState } from 'preact/hooks';
import { Link } from 'wouter-preact';
import { send, useSession } from '../api';
import { useStore } from '../lib/store';
import { Button, Dialog, ErrorNotice, Icon, showDialog } from '../ui';
import { useCurrentHref } from '../ui/Page';
import { NAV_GROUPS } from './area';
import { useNavEntries } from './areas';
import logo from './logo.svg';
import { theme, toggleTheme } from './theme';

function signOut() {
  // A full page load discards everything that the session left in memory.
  send('post', '/v1/auth/logout', {}).then(
    () => location.assign('/'),
    (error: unknown) =>
      showDialog((close) => (
        <Dialog title="Could not sign out" onClose={close}>
          <ErrorNotice error={error} />
        </Dialog>
      )),
  );
}

export function Sidebar() {
  const { caller } = useSession();
  const entries = useNavEntries();
  const current = useCurrentHref(entries.map((entry) => entry.href));
  // One group is open beside the org's pages, so that the sidebar fits the window: the one chosen on this page, or else the page's own.
  const [chosen, setChosen] = useState<{ group: string | undefined; on: string | undefined }>();
  const open = chosen && chosen.on === current ? chosen.group : entries.find(({ href }) => href === current)?.group;
  const dark = useStore(theme) === 'dark';
  return (
    <nav class="sidebar" aria-label="Main">
      <Link class="brand" href="/">
        <img src={logo} alt="vt" width={22} height={22} />
        Console
      </Link>
      <div class="nav-groups">
        {NAV_GROUPS.map((group) => {
          const links = entries
            .filter((entry) => entry.group === group)
            .map(({ href, icon, label }) => (
              <Link
                key={href}
                href={href}
                aria-current={href === current ? 'page' : undefined}
                onClick={() => setChosen(undefined)}
              >
                <Icon name={icon} />
                {label}
              </Link>
            ));
          if (links.length === 0) return null;
          return group === 'Org' ? (
            <div key={group} role="group" aria-label={group}>
              {links}
            </div>
          ) : (
            <details key={group} open={group === open}>
              <summary
                class="nav-heading"
                onClick={(event) => {
                  event.preventDefault();
                  setChosen({ group: group === open ? undefined : group, on: current });
                }}
              >
                {group}
              </summary>
              {links}
            </details>
          );
        })}
      </div>
      <div class="sidebar-footer">
        <span class="truncate" title={caller.email}>
          {caller.display_name || caller.email}
        </span>
        <Button
          variant="quiet"
          small
          icon={dark ? 'sun' : 'moon'}
          label={`Use the ${dark ? 'light' : 'dark'} theme`}
          onClick={toggleTheme}
        />
        <Button variant="quiet" small icon="signOut" label="Sign out" onClick={signOut} />
      </div>
    </nav>
  );
}
