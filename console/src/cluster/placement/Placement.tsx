import { useList } from '../../api';
import { Empty, Page, Section, Table } from '../../ui';
import { CreatePolicy, PolicyActions, STRATEGIES } from './policyActions';
import { Rebalance } from './Rebalance';
import { ruleText } from './rules';

export default function Placement() {
  return (
    <Page title="Placement" description="How the scheduler chooses nodes." actions={<CreatePolicy />}>
      <Section title="Policies">
        <Table
          label="Policies"
          rows={useList('/v1/placement-policies', {})}
          rowKey={(policy) => policy.id}
          search={({ name, rules }) => [name, ...rules.map(ruleText)].join(' ')}
          columns={[
            { header: 'Name', sort: (policy) => policy.name, cell: (policy) => policy.name },
            { header: 'Strategy', cell: ({ strategy }) => (strategy ? STRATEGIES[strategy] : 'Default') },
            { header: 'Priority', sort: (policy) => policy.priority, cell: (policy) => policy.priority },
            { header: 'Maximum per node', cell: (policy) => policy.max_per_node ?? '–' },
            {
              header: 'Rules',
              cell: ({ rules }) =>
                rules.length === 0
                  ? '–'
                  : rules.map((rule, index) => (
                      <div key={index} class="mono">
                        {ruleText(rule)}
                      </div>
                    )),
            },
            { header: '', cell: (policy) => <PolicyActions policy={policy} /> },
          ]}
          empty={
            <Empty
              icon="layers"
              title="No policies"
              command={['vt', 'placement', 'policies', 'create', 'NAME', '--rule', 'forbid vm_labels role=db']}
            >
              A policy keeps workloads apart, together, or on nodes with certain labels.
            </Empty>
          }
        />
      </Section>
      <Rebalance />
    </Page>
  );
}
