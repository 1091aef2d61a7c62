// The steps of each guide.
import { envFlags, envHref, orgHref, type EnvContext, type Membership } from '../../api';
import * as commands from './commands';
import { LinkStep, RunStep } from './Step';

export interface EnvProps {
  context: EnvContext;
}

const LOG_LINES = 20;

export function FirstDeploy({ org, context }: { org: Membership; context: EnvContext | undefined }) {
  return (
    <>
      <LinkStep
        title="Launch an app"
        command={[
          'vt',
          'launch',
          '--name',
          'APP',
          '--image',
          'IMAGE',
          '--org',
          org.name,
          '--project',
          'PROJECT',
          '--env',
          'prod',
        ]}
        href={orgHref(org, '/apps/launch')}
        label="Open the launch form"
      >
        Creates an app and its first environment from a container image, and deploys it.
      </LinkStep>
      <RunStep
        title="Find it among your apps"
        command={() => ['vt', 'apps', 'list', '--org', org.name]}
        run={() => commands.listApps(org.org_id)}
      >
        An app has one or more environments, such as staging and prod.
      </RunStep>
      {context && <StatusStep key={context.env.id} context={context} />}
    </>
  );
}

function StatusStep({ context }: EnvProps) {
  return (
    <RunStep
      title="Check the status"
      command={() => ['vt', 'status', envFlags(context)]}
      run={() => commands.status(context)}
    >
      Shows the latest deploy, and how many instances of each process are ready.
    </RunStep>
  );
}

export function Status({ context }: EnvProps) {
  return (
    <>
      <StatusStep context={context} />
      <RunStep
        title="List the instances"
        command={() => ['vt', 'instances', 'list', envFlags(context)]}
        run={() => commands.listInstances(context)}
      >
        Each instance is one microVM. The reason explains an instance that is not ready.
      </RunStep>
    </>
  );
}

export function Logs({ context }: EnvProps) {
  return (
    <>
      <RunStep
        title="Read the latest lines"
        fields={{ grep: { label: 'Only lines that contain', mono: true } }}
        command={({ grep }) => ['vt', 'logs', '--limit', `${LOG_LINES}`, grep && ['--grep', grep], envFlags(context)]}
        run={({ grep }) => commands.logs(context, LOG_LINES, grep)}
      >
        Logs are the standard output and standard error of all instances.
      </RunStep>
      <LinkStep
        title="Follow new lines"
        command={['vt', 'logs', '--follow', envFlags(context)]}
        href={envHref(context, '/logs')}
        label="Open live logs"
      >
        Streams lines as the app writes them.
      </LinkStep>
    </>
  );
}

export function Rollback({ context }: EnvProps) {
  return (
    <>
      <RunStep
        title="Review the deploys"
        command={() => ['vt', 'deploys', 'list', envFlags(context)]}
        run={() => commands.listDeploys(context)}
      >
        Every deploy records its release. This step prints the latest ten.
      </RunStep>
      <RunStep
        title="Roll back"
        confirm={context.env.name}
        command={() => ['vt', 'rollback', '--no-wait', envFlags(context)]}
        run={(_, key) => commands.rollBack(context, key)}
      >
        Deploys the previous successful release again, which replaces the running instances.
      </RunStep>
      <StatusStep context={context} />
    </>
  );
}

export function Secrets({ context }: EnvProps) {
  return (
    <>
      <RunStep
        title="Set a secret"
        fields={{
          name: { label: 'Key', required: true, mono: true, placeholder: 'DATABASE_URL', path: '/set' },
          value: { label: 'Value', type: 'password', required: true, autocomplete: 'off' },
        }}
        confirm={context.env.protected ? context.env.name : undefined}
        command={({ name }) => ['vt', 'secrets', 'set', name.trim() || 'KEY', '--no-wait', envFlags(context)]}
        run={({ name, value }, key) => commands.setSecret(context, name.trim(), value, key)}
      >
        The command prompts for the value, so it stays out of your shell history. A change replaces the running
        instances.
      </RunStep>
      <RunStep
        title="List the secrets"
        command={() => ['vt', 'secrets', 'list', envFlags(context)]}
        run={() => commands.listSecrets(context)}
      >
        Only the keys are shown. A value cannot be read back.
      </RunStep>
    </>
  );
}
