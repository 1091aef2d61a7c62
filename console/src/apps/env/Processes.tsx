import { envFlags, send, useGet, type Schema } from '../../api';
import { Action, Meter, plural, Section, Status, Table } from '../../ui';
import { envPath, useStatus, type EnvProps } from '../context';
import { processGap, processHealth } from '../health';
import { ReleaseLink } from '../parts';

interface Props extends EnvProps {
  process: Schema<'Process'>;
}

/** The desired and actual state of each process type, with the reason for any gap. */
export function Processes({ context }: EnvProps) {
  const { data, error } = useStatus(context);
  return (
    <Section title="Processes">
      <Table
        label="Processes"
        rows={{ data: data?.processes, error }}
        rowKey={(process) => process.id}
        columns={[
          { header: 'Process', cell: (process) => <strong>{process.process_type}</strong> },
          { header: 'Status', cell: (process) => <ProcessState process={process} /> },
          {
            header: 'Desired',
            cell: (process) =>
              process.schedule ? <code>{process.schedule}</code> : plural(process.wanted, 'instance'),
          },
          {
            header: 'Actual',
            cell: ({ id, ready, wanted, starting, old, completed, unknown }) => (
              <Meter label={`Ready instances of ${id}`} value={ready} max={wanted} progress>
                {[
                  `${ready} ready`,
                  unknown && `${unknown} unknown`,
                  starting && `${starting} starting`,
                  old && `${old} old`,
                  completed && `${completed} completed`,
                ]
                  .filter(Boolean)
                  .join(', ')}
              </Meter>
            ),
          },
          { header: 'Release', cell: (process) => <ReleaseLink context={context} id={process.release_id} /> },
          {
            header: '',
            cell: (process) =>
              !process.schedule && (
                <>
                  <Scale context={context} process={process} />
                  <Restart context={context} process={process} />
                </>
              ),
          },
        ]}
      />
    </Section>
  );
}

function ProcessState({ process }: Pick<Props, 'process'>) {
  const { label, tone } = processHealth(process);
  const gap = processGap(process);
  return (
    <>
      <Status value={label} tone={tone} />
      {gap && <p class="reason muted">{gap}</p>}
    </>
  );
}

function Scale({ context, process: { process_type, wanted } }: Props) {
  const scale = useGet('/v1/orgs/{org_id}/envs/{env_id}/scale', envPath(context)).data;
  const limits = scale?.processes.find((process) => process.process_type === process_type);
  return (
    <Action
      label="Scale"
      title={`Scale ${process_type}`}
      small
      needs="developer"
      description={limits?.autoscale && 'Autoscaling continues from the new count, unless that is 0.'}
      fields={{
        count: {
          label: 'Instances',
          type: 'number',
          required: true,
          initial: String(wanted),
          min: 0,
          hint: limits && `Currently ${wanted}. The manifest allows at most ${limits.max}; 0 stops the process.`,
          path: '/scales',
          codes: ['scale_out_of_range', 'volume_replica_limit'],
        },
      }}
      command={({ count }) => ['vt', 'scale', `${process_type}=${count || 'N'}`, envFlags(context)]}
      run={({ count }, key) =>
        send('patch', '/v1/orgs/{org_id}/envs/{env_id}/scale', envPath(context), {
          body: { scales: [{ process_type, desired: Number(count) }] },
          key,
        })
      }
    />
  );
}

function Restart({ context, process: { process_type, wanted } }: Props) {
  return (
    <Action
      label="Restart"
      title={`Restart ${process_type}`}
      small
      needs="developer"
      disabled={wanted === 0 && 'The process is stopped'}
      description={`Replaces ${plural(wanted, 'instance')} with new ones of the same release.`}
      command={() => ['vt', 'restart', '--process', process_type, envFlags(context)]}
      run={(_, key) =>
        send('post', '/v1/orgs/{org_id}/envs/{env_id}/restarts', envPath(context), {
          body: { process_types: [process_type] },
          key,
        })
      }
    />
  );
}
