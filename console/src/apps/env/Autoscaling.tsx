import { useGet } from '../../api';
import { KeyValues, Section, Table, Time } from '../../ui';
import { envPath, type EnvProps } from '../context';

/** The load of each autoscaled process, and the reasons for its recent changes. */
export function Autoscaling({ context }: EnvProps) {
  const { data } = useGet('/v1/orgs/{org_id}/envs/{env_id}/scale', envPath(context), { poll: 10_000 });
  return (
    <>
      {data?.processes.map(
        ({ process_type, wanted, min, max, autoscale }) =>
          autoscale && (
            <Section key={process_type} title={`Autoscaling of ${process_type}`}>
              <KeyValues items={{ Instances: `${wanted} (minimum ${min}, maximum ${max})`, Load: autoscale.summary }} />
              {autoscale.changes.length > 0 && (
                <Table
                  label={`Automatic changes of ${process_type}`}
                  rows={{ data: autoscale.changes, error: null }}
                  rowKey={(change) => change.changed_at}
                  columns={[
                    { header: 'Changed', cell: (change) => <Time value={change.changed_at} /> },
                    { header: 'Instances', cell: (change) => `${change.previous} → ${change.desired}` },
                    { header: 'Reason', cell: (change) => change.reason },
                  ]}
                />
              )}
            </Section>
          ),
      )}
    </>
  );
}
