import { envFlags, envHref, send, type Schema } from '../../api';
import { ExplainInstance } from '../../cluster/placement/Explanation';
import { Action, Button, Empty, formatBytes, Section, shortId, Table, Time } from '../../ui';
import { guarded, useInstances, type EnvProps } from '../context';
import { ReleaseLink, State } from '../parts';
import { SleepState } from './SleepState';

export function Instances({ context }: EnvProps) {
  return (
    <Section title="Instances">
      <Table
        label="Instances"
        rows={useInstances(context)}
        rowKey={(instance) => instance.id}
        search={({ id, process_type, status }) => `${id} ${process_type} ${status}`}
        columns={[
          {
            header: 'Instance',
            cell: (instance) => (
              <span class="mono" title={instance.id}>
                {instanceName(instance)}
              </span>
            ),
            sort: instanceName,
          },
          {
            header: 'Status',
            cell: (instance) =>
              instance.sleep ? <SleepState sleep={instance.sleep} /> : <State value={instance.status} of={instance} />,
            sort: ({ status }) => status,
          },
          { header: 'Release', cell: (instance) => <ReleaseLink context={context} id={instance.release_id} /> },
          {
            header: 'Size',
            cell: ({ resources }) => `${resources.cpu_millis / 1000} CPU, ${formatBytes(resources.memory_bytes)}`,
          },
          {
            header: 'Restarts',
            cell: (instance) => instance.restart_count,
            sort: (instance) => instance.restart_count,
          },
          {
            header: 'Created',
            cell: (instance) => <Time value={instance.created_at} />,
            sort: (instance) => instance.created_at,
          },
          { header: '', cell: (instance) => <InstanceActions context={context} instance={instance} /> },
        ]}
        empty={<Empty title="No running instances" />}
      />
    </Section>
  );
}

/** The name that log lines use for their source. */
export function instanceName({ process_type, id }: Schema<'Instance'>): string {
  return `${process_type}.${id.slice(-6)}`;
}

function InstanceActions({ context, instance }: EnvProps & { instance: Schema<'Instance'> }) {
  const path = { org_id: context.org.org_id, instance_id: instance.id };
  return (
    <>
      <Button small href={envHref(context, `/logs?instance=${instance.id}`)}>
        Logs
      </Button>
      <Button
        small
        icon="terminal"
        needs={guarded(context, 'exec')}
        disabled={instance.status !== 'ready' && 'The instance is not ready'}
        href={`/terminal/instance/${path.org_id}/${instance.id}`}
      >
        Shell
      </Button>
      <ExplainInstance id={instance.id} name={instanceName(instance)} />
      <Action
        label="Restart"
        title={`Restart instance ${shortId(instance.id)}`}
        small
        needs="developer"
        disabled={
          instance.task_id
            ? 'The instance runs a task'
            : instance.desired.state !== 'running' && 'The instance is stopping'
        }
        description="Other instances are not affected."
        command={() => ['vt', 'instances', 'restart', instance.id, envFlags(context)]}
        run={(_, key) => send('post', '/v1/orgs/{org_id}/instances/{instance_id}/restart', path, { body: {}, key })}
      />
    </>
  );
}
