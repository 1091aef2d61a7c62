import { navigate } from 'wouter-preact/use-browser-location';
import { envHref, orgHref, send, useGet } from '../../api';
import { Action, KeyValues, plural, Section, Time } from '../../ui';
import { appFlags, CreateEnv, projectFlags } from '../appActions';
import { envPath, guarded, type EnvProps } from '../context';
import { DeletionPlan, useConfirmation, type Confirmation } from '../DeletionPlan';

export function Settings({ context }: EnvProps) {
  const { project, app, env } = context;
  return (
    <>
      <Section
        title="Environment"
        actions={
          <>
            <EditEnv context={context} />
            <Protection context={context} />
          </>
        }
      >
        <KeyValues
          items={{
            Name: env.name,
            Protected: env.protected ? 'Yes' : 'No',
            'Log retention': env.log_days ? plural(env.log_days, 'day') : 'Default',
            'Secrets in logs': env.log_redaction === false ? 'Not redacted' : 'Redacted',
            Created: <Time value={env.created_at} />,
            ID: <span class="mono">{env.id}</span>,
          }}
        />
      </Section>
      <Section
        title="App"
        actions={
          <>
            <EditApp context={context} />
            <CreateEnv context={context} />
          </>
        }
      >
        <KeyValues
          items={{
            Name: app.name,
            Description: app.description,
            Project: project.name,
            ID: <span class="mono">{app.id}</span>,
          }}
        />
      </Section>
      <Section
        title="Deletion"
        description="Once its last environment is deleted, the app can be deleted on the Apps page."
      >
        <div class="row">
          <DeleteEnv context={context} />
        </div>
      </Section>
    </>
  );
}

function EditEnv({ context }: EnvProps) {
  const { env } = context;
  const redacted = env.log_redaction ?? true;
  const changes = (values: { name: string; log_days: string; log_redaction: boolean }) => ({
    name: values.name === env.name ? undefined : values.name,
    log_days: values.log_days === '' || Number(values.log_days) === env.log_days ? undefined : Number(values.log_days),
    log_redaction: values.log_redaction === redacted ? undefined : values.log_redaction,
  });
  return (
    <Action
      label="Edit environment"
      submitLabel="Save"
      needs="developer"
      fields={{
        name: { label: 'Name', required: true, initial: env.name, codes: ['name_taken'] },
        log_days: {
          label: 'Log retention in days',
          type: 'number',
          min: 1,
          max: 30,
          initial: String(env.log_days ?? ''),
        },
        log_redaction: { label: 'Redact secret values in logs', type: 'checkbox', initial: redacted },
      }}
      command={(values) => {
        const { name, log_days, log_redaction } = changes(values);
        return [
          ['vt', 'envs', 'update', env.name, name && ['--name', name]],
          log_days !== undefined && ['--log-days', String(log_days)],
          log_redaction !== undefined && `--log-redaction=${log_redaction}`,
          appFlags(context),
        ];
      }}
      run={(values, key) =>
        send('patch', '/v1/orgs/{org_id}/envs/{env_id}', envPath(context), { body: changes(values), key })
      }
      onDone={(_, { name }) => navigate(envHref({ ...context, env: { ...env, name } }, '/settings'), { replace: true })}
    />
  );
}

function Protection({ context }: EnvProps) {
  const { env } = context;
  return (
    <Action
      label={env.protected ? 'Remove protection' : 'Protect'}
      needs={guarded(context)}
      description="In a protected environment, only admins can change secrets, run commands, apply destructive changes and delete resources."
      confirm={env.protected ? env.name : undefined}
      command={() => ['vt', 'envs', env.protected ? 'unprotect' : 'protect', env.name, appFlags(context)]}
      run={(_, key) =>
        send('patch', '/v1/orgs/{org_id}/envs/{env_id}', envPath(context), { body: { protected: !env.protected }, key })
      }
    />
  );
}

function EditApp({ context }: EnvProps) {
  const { org, app } = context;
  return (
    <Action
      label="Edit app"
      submitLabel="Save"
      needs="developer"
      fields={{
        name: { label: 'Name', required: true, initial: app.name, codes: ['name_taken'] },
        description: { label: 'Description', initial: app.description },
      }}
      command={({ name, description }) => [
        ['vt', 'apps', 'update', app.name, name !== app.name && ['--name', name]],
        description !== app.description && `--description=${description}`,
        projectFlags(context),
      ]}
      run={(body, key) =>
        send('patch', '/v1/orgs/{org_id}/apps/{app_id}', { org_id: org.org_id, app_id: app.id }, { body, key })
      }
      onDone={(_, { name }) => navigate(envHref({ ...context, app: { ...app, name } }, '/settings'), { replace: true })}
    />
  );
}

function DeleteEnv({ context }: EnvProps) {
  const { body, show } = useConfirmation();
  const { org, app, env } = context;
  return (
    <Action
      label="Delete environment"
      variant="danger"
      needs={guarded(context)}
      disabled={env.protected && 'Remove its protection first'}
      description={`Deletes ${app.name} / ${env.name} with everything below, and stops its instances. This cannot be undone.`}
      preview={() => <EnvContents show={show} {...envPath(context)} />}
      confirm={env.name}
      command={() => ['vt', 'envs', 'delete', env.name, '--cascade', appFlags(context)]}
      run={(_, key) => send('post', '/v1/orgs/{org_id}/envs/{env_id}/deletion', envPath(context), { body, key })}
      onDone={() => navigate(orgHref(org, '/apps'))}
    />
  );
}

function EnvContents({ show, ...path }: { show: Confirmation['show']; org_id: string; env_id: string }) {
  return <DeletionPlan show={show} plan={useGet('/v1/orgs/{org_id}/envs/{env_id}/deletion', path)} />;
}
