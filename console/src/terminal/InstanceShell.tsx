import { useState } from 'preact/hooks';
import { useParams } from 'wouter-preact';
import { envFlags, envHref, useEnvironments, useGet, useSession, type EnvContext, type Schema } from '../api';
import { Command, Form, Loaded, Notice, Page, Status } from '../ui';
import { instanceGrant } from './grants';
import { TerminalView } from './TerminalView';

/** A shell in an instance. */
export default function InstanceShell() {
  const instance_id = useParams<{ instance: string }>().instance;
  const { org } = useSession();
  const instance = useGet('/v1/orgs/{org_id}/instances/{instance_id}', { org_id: org?.org_id ?? '', instance_id });
  const environments = useEnvironments(org);
  const context = environments.data?.find(({ env }) => env.id === instance.data?.env_id);
  const data = instance.data && context && { instance: instance.data, context };
  return (
    <Page
      title={data ? `Shell in ${data.instance.process_type}` : 'Shell'}
      badge={data && <Status value={data.instance.status} />}
      crumbs={context && [{ label: `${context.app.name} / ${context.env.name}`, href: envHref(context) }]}
    >
      {/* A failed reload of the instance must not close an open terminal. */}
      <Loaded query={{ data, error: data ? null : (instance.error ?? environments.error) }}>
        {(props) => <Shell key={instance_id} {...props} />}
      </Loaded>
    </Page>
  );
}

function Shell({ instance, context }: { instance: Schema<'Instance'>; context: EnvContext }) {
  const [reason, setReason] = useState<string>();
  const command = (why?: string) => ['vt', 'ssh', instance.id, envFlags(context), why && ['--reason', why]];
  if (context.env.protected && !reason) {
    return (
      <div class="card stack">
        <Notice tone="warn">
          This environment is protected. A shell requires a reason, which the audit log records.
        </Notice>
        <Form
          fields={{ why: { label: 'Reason', required: true } }}
          command={({ why }) => command(why || 'REASON')}
          submitLabel="Open shell"
          onSubmit={({ why }) => Promise.resolve(setReason(why.trim()))}
        />
      </div>
    );
  }
  return (
    <>
      <TerminalView requestGrant={(size) => instanceGrant(instance.org_id, instance.id, size, reason)} />
      <Command words={command(reason)} />
    </>
  );
}
