import { useLocation, useRoute } from 'wouter-preact';
import { ENV_ROUTE, envHref, orgHref, useEnvironments, useSession } from '../api';
import { Select } from '../ui';

/** Switches the org and the environment by navigating; the URL is the only state. */
export function ContextSwitcher() {
  const { caller, org } = useSession();
  const [location, navigate] = useLocation();
  const [, params] = useRoute(`${ENV_ROUTE}/*?`);
  const environments = useEnvironments(org).data ?? [];
  if (!org) return null;

  const appIdsByName = new Map<string, Set<string>>();
  for (const { app } of environments)
    appIdsByName.set(app.name, (appIdsByName.get(app.name) ?? new Set<string>()).add(app.id));
  const options = environments.map((context) => {
    const { project, app, env } = context;
    const ambiguous = appIdsByName.get(app.name)?.size !== 1;
    return { value: envHref(context), label: `${ambiguous ? `${project.name} / ` : ''}${app.name} / ${env.name}` };
  });
  const current = options.find(({ value }) => `${location}/`.startsWith(`${value}/`))?.value ?? '';
  // The tab carries over to the other environment; the ids below it do not.
  const tab = params?.['*']?.split('/')[0];

  return (
    <div class="switcher">
      <Select
        label="Org"
        value={orgHref(org)}
        options={caller.orgs.map((other) => ({ value: orgHref(other), label: other.name }))}
        onChange={navigate}
      />
      {options.length > 0 && (
        <>
          <span aria-hidden="true">/</span>
          <Select
            label="Environment"
            value={current}
            options={[{ value: '', label: 'All environments' }, ...options]}
            onChange={(href) => navigate(!href ? orgHref(org, '/apps') : tab ? `${href}/${tab}` : href)}
          />
        </>
      )}
    </div>
  );
}
