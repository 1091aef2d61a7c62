import type { ComponentChildren } from 'preact';
import { Suspense } from 'preact/compat';
import { useEffect, useErrorBoundary, useRef } from 'preact/hooks';
import { Redirect, Route, Switch, useLocation, useParams } from 'wouter-preact';
import { hasOnlyParts, orgHref, useSession } from '../api';
import { Button, Empty, ErrorNotice, Loading, Page } from '../ui';
import type { AreaRoute } from './area';
import { areas } from './areas';

const routes = areas.flatMap((area) => area.routes);
const ORG_WIDE = areas
  .flatMap((area) => area.nav ?? [])
  .filter(({ href, grants }) => href.includes(':org') && !grants)
  .map(({ href }) => href);

/** Renders the page that matches the URL. */
export function Pages() {
  const { org } = useSession();
  return (
    <ErrorBoundary>
      <Switch>
        {org && (
          <Route path="/">
            <Redirect to={orgHref(org)} replace />
          </Route>
        )}
        {routes.map((route) => (
          <Route key={route.path} path={route.path}>
            <GuardedPage route={route} />
          </Route>
        ))}
        <Route>
          <Unavailable title="Page not found">There is no page at this address.</Unavailable>
        </Route>
      </Switch>
    </ErrorBoundary>
  );
}

function GuardedPage({ route }: { route: AreaRoute }) {
  const { caller, org } = useSession();
  const wanted = useParams<{ org?: string }>().org;
  if (route.operator && !caller.operator) {
    return <Unavailable title="Operators only">This page requires a cluster operator.</Unavailable>;
  }
  if (route.path.startsWith('/orgs/:org') && wanted !== org?.name && wanted !== org?.org_id) {
    return <Unavailable title="Org not found">The org does not exist, or you are not a member of it.</Unavailable>;
  }
  if (hasOnlyParts(org) && ORG_WIDE.some((href) => route.path.startsWith(href))) {
    return <Unavailable title="No access">This page requires a role on the whole org.</Unavailable>;
  }
  return (
    <Suspense fallback={<Loading />}>
      <route.page key={org?.org_id} />
    </Suspense>
  );
}

function Unavailable({ title, children }: { title: string; children: string }) {
  return (
    <Page title={title}>
      <Empty icon="search" title={children} action={<Button href="/">Go to the overview</Button>} />
    </Page>
  );
}

/** Contains a rendering error, or a failure to load a page's code after an upgrade, until the user navigates away. */
function ErrorBoundary({ children }: { children: ComponentChildren }) {
  const [error, reset] = useErrorBoundary((cause) => console.error(cause)) as [unknown, () => void];
  const [location] = useLocation();
  const latestReset = useRef(reset);
  latestReset.current = reset;
  useEffect(() => () => latestReset.current(), [location]);
  if (!error) return <>{children}</>;
  return (
    <Page
      title="This page could not be shown"
      actions={<Button onClick={() => window.location.reload()}>Reload</Button>}
    >
      <ErrorNotice error={error} />
    </Page>
  );
}
