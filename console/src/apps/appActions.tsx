import { navigate } from 'wouter-preact/use-browser-location';
import { envHref, orgHref, send, useGet, type EnvContext } from '../api';
import { Action, type Words } from '../ui';
import { DeletionPlan, useConfirmation, type Confirmation } from './DeletionPlan';

export type AppContext = Omit<EnvContext, 'env'>;

interface Props {
  context: AppContext;
  small?: boolean;
}

export function projectFlags({ org, project }: AppContext): Words {
  return ['--org', org.name, '--project', project.name];
}

export function appFlags(context: AppContext): Words {
  return [projectFlags(context), '--app', context.app.name];
}

export function CreateEnv({ context, small }: Props) {
  const path = { org_id: context.org.org_id, app_id: context.app.id };
  return (
    <Action
      label="Create environment"
      small={small}
      needs="developer"
      description={`An environment of ${context.app.name} has its own instances, secrets, routes and volumes.`}
      fields={{
        name: { label: 'Name', required: true, placeholder: 'staging', codes: ['name_taken'] },
        protected: { label: 'Protected', type: 'checkbox', hint: 'Sensitive changes require the admin role.' },
      }}
      command={(env) => ['vt', 'envs', 'create', env.name || 'NAME', env.protected && '--protected', appFlags(context)]}
      run={(body, key) => send('post', '/v1/orgs/{org_id}/apps/{app_id}/envs', path, { body, key })}
      onDone={({ resource: env }) => env && navigate(envHref({ ...context, env }))}
    />
  );
}

export function DeleteApp({ context, small }: Props) {
  const { body, show } = useConfirmation();
  const { org, app } = context;
  const path = { org_id: org.org_id, app_id: app.id };
  return (
    <Action
      label="Delete app"
      variant="danger"
      small={small}
      needs="developer"
      description={`Deletes ${app.name} with everything below. This cannot be undone.`}
      preview={() => <AppContents show={show} {...path} />}
      confirm={app.name}
      command={() => ['vt', 'apps', 'delete', app.name, '--cascade', projectFlags(context)]}
      run={(_, key) => send('post', '/v1/orgs/{org_id}/apps/{app_id}/deletion', path, { body, key })}
      onDone={() => navigate(orgHref(org, '/apps'))}
    />
  );
}

function AppContents({ show, ...path }: { show: Confirmation['show']; org_id: string; app_id: string }) {
  return <DeletionPlan show={show} plan={useGet('/v1/orgs/{org_id}/apps/{app_id}/deletion', path)} />;
}
