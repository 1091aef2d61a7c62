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
  const dark = useStore(theme) === 'dark';
  return (
    <nav class="sidebar" aria-label="Main">
      <Link class="brand" href="/">
        <img src={logo} alt="vt" width={22} height={22} />
        Console
      </Link>
      <div class="nav-groups">
        {NAV_GROUPS.map((group) => {
          const links = entries.filter((entry) => entry.group === group);
          return (
            links.length > 0 && (
              <div key={group} role="group" aria-label={group}>
                {group !== 'Org' && <p class="nav-heading">{group}</p>}
                {links.map(({ href, icon, label }) => (
                  <Link key={href} href={href} aria-current={href === current ? 'page' : undefined}>
                    <Icon name={icon} />
                    {label}
                  </Link>
                ))}
              </div>
            )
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
