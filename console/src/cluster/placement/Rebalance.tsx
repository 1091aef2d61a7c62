import { Link } from 'wouter-preact';
import { send, useGet, type Schema } from '../../api';
import { Action, capitalize, Empty, Loaded, Notice, plural, Section, Table } from '../../ui';
import { clusterHref } from '../hrefs';
import { NodeLink } from '../links';

type Plan = Schema<'RebalancePlan'>;

export function Rebalance() {
  const plan = useGet('/v1/rebalance/plan', {});
  const mode = plan.data?.automatic ? 'The leader runs it periodically.' : 'It runs only when you start it.';
  return (
    <Section
      title="Rebalance plan"
      description={plan.data && `The live migrations that would improve the placement of VMs. ${mode}`}
      actions={plan.data && <RunPlan plan={plan.data} />}
    >
      <Loaded query={plan}>{(data) => <Moves plan={data} />}</Loaded>
    </Section>
  );
}

function Moves({ plan }: { plan: Plan }) {
  const { moves, paused_because, running_migrations, min_gain_percent, resting_vms } = plan;
  const resting = `The plan omits ${plural(resting_vms, 'VM')} that migrated within scheduler.rebalance_rest_hours.`;
  return (
    <>
      {running_migrations > 0 && <Notice>{`${plural(running_migrations, 'migration')} in progress.`}</Notice>}
      {resting_vms > 0 && <Notice>{resting}</Notice>}
      <Table
        label="Planned migrations"
        rows={moves}
        rowKey={(move) => `${move.vm_id}/${move.to_node_id}`}
        columns={[
          { header: 'VM', cell: ({ vm_name }) => <Link href={clusterHref('vms', vm_name)}>{vm_name}</Link> },
          { header: 'From', cell: (move) => <NodeLink id={move.from_node_id} /> },
          { header: 'To', cell: (move) => <NodeLink id={move.to_node_id} /> },
          {
            header: 'Reason',
            cell: ({ cause, gain_percent }) =>
              cause === 'policy_violated' ? 'Its node violates its policy' : `Its score improves by ${gain_percent}%`,
          },
        ]}
        empty={
          <Empty title={paused_because ? 'Rebalancing is paused' : 'Nothing to move'}>
            {paused_because
              ? capitalize(paused_because)
              : `No migration would satisfy a violated policy or improve a VM's score by ${min_gain_percent}%.`}
          </Empty>
        }
      />
    </>
  );
}

function RunPlan({ plan: { moves, free_slots } }: { plan: Plan }) {
  return (
    <Action
      label="Run plan"
      description={`Starts up to ${plural(Math.min(moves.length, free_slots), 'migration')} from the top of the plan. The VMs continue to run. Run the plan again for the rest.`}
      disabled={moves.length === 0 ? 'The plan is empty' : free_slots === 0 && 'Wait for a migration to finish'}
      command={() => ['vt', 'placement', 'rebalance', 'run']}
      run={(_, key) => send('post', '/v1/rebalance/run', {}, { key })}
    />
  );
}
