import { send, type Schema } from '../../api';
import { Action, lines, type Values } from '../../ui';
import { parseRule, RULE_FORM, ruleText } from './rules';

type Policy = Schema<'PlacementPolicy'>;

export const STRATEGIES = { spread: 'Spread', binpack: 'Bin-pack', most_free: 'Most free' };

function policyFields(current?: Policy) {
  return {
    strategy: {
      label: 'Strategy',
      type: 'select',
      initial: current?.strategy,
      options: [
        { value: '', label: "The cluster's default" },
        ...Object.entries(STRATEGIES).map(([value, label]) => ({ value, label })),
      ],
    },
    priority: {
      label: 'Priority',
      type: 'number',
      hint: 'From 0 to 1000. Higher priorities are placed first.',
      required: true,
      initial: String(current?.priority ?? 500),
      min: 0,
      max: 1000,
    },
    max_per_node: {
      label: 'Maximum per node',
      type: 'number',
      hint: 'Counts the VMs with this policy, or the instances of one process.',
      placeholder: 'No limit',
      initial: current?.max_per_node?.toString(),
      min: 1,
    },
    rules: {
      label: 'Rules',
      type: 'textarea',
      rows: 3,
      hint: `One per line: ${RULE_FORM}`,
      placeholder: 'forbid vm_labels role=db',
      initial: current?.rules.map(ruleText).join('\n'),
    },
  } as const;
}

function policyBody({ strategy, priority, max_per_node, rules }: Values<ReturnType<typeof policyFields>>) {
  return {
    strategy: (['spread', 'binpack', 'most_free'] as const).find((word) => word === strategy),
    priority: Number(priority),
    max_per_node: max_per_node ? Number(max_per_node) : undefined,
    rules: lines(rules).map(parseRule),
  };
}

export function CreatePolicy() {
  return (
    <Action
      label="Create policy"
      variant="primary"
      icon="plus"
      fields={{ name: { label: 'Name', required: true, codes: ['name_taken'] }, ...policyFields() }}
      command={({ name, strategy, priority, max_per_node, rules }) => [
        'vt',
        'placement',
        'policies',
        'create',
        name || 'NAME',
        strategy && ['--strategy', strategy],
        priority && ['--priority', priority],
        max_per_node && ['--max-per-node', max_per_node],
        lines(rules).map((rule) => ['--rule', rule]),
      ]}
      run={(values, key) =>
        send('post', '/v1/placement-policies', {}, { body: { name: values.name, ...policyBody(values) }, key })
      }
    />
  );
}

export function PolicyActions({ policy }: { policy: Policy }) {
  const path = { placement_policy_id: policy.id };
  return (
    <>
      <Action
        small
        label="Edit"
        title={`Edit ${policy.name}`}
        submitLabel="Save"
        description="Running workloads stay where they are until they are moved or rebalanced."
        fields={policyFields(policy)}
        command={({ strategy, priority, max_per_node, rules }) => [
          'vt',
          'placement',
          'policies',
          'update',
          policy.name,
          ['--strategy', strategy || 'default'],
          priority && ['--priority', priority],
          ['--max-per-node', max_per_node || '0'],
          rules.trim() ? lines(rules).map((rule) => ['--rule', rule]) : '--no-rules',
        ]}
        run={(values, key) => {
          const { strategy = null, max_per_node = null, ...rest } = policyBody(values);
          const body = { strategy, max_per_node, ...rest };
          return send('patch', '/v1/placement-policies/{placement_policy_id}', path, { body, key });
        }}
      />
      <Action
        small
        label="Delete"
        title={`Delete ${policy.name}`}
        description="A policy that is in use cannot be deleted."
        confirm={policy.name}
        command={() => ['vt', 'placement', 'policies', 'delete', policy.name]}
        run={(_, key) => send('delete', '/v1/placement-policies/{placement_policy_id}', path, { key })}
      />
    </>
  );
}
