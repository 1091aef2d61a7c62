import { useQuery } from '@tanstack/preact-query';
import { send, useDenial, useGet, useOrg, type Schema } from '../../api';
import { Action, KeyValues, lines, Loaded, Notice, Page, Section } from '../../ui';
import { GroupMappings } from './GroupMappings';

type Rules = Schema<'OrgPolicy'>;
type Entered = Omit<Rules, 'max_token_days' | 'allowed_registries'> &
  Record<'max_token_days' | 'allowed_registries', string>;

const required = (rule: boolean) => (rule ? 'Required' : 'Not required');

const toRules = (values: Entered): Rules => ({
  ...values,
  max_token_days: Number(values.max_token_days),
  allowed_registries: lines(values.allowed_registries),
});

export default function Policy() {
  const { org_id } = useOrg();
  const admin = !useDenial('admin');
  return (
    <Page title="Security">
      <Loaded query={useGet('/v1/orgs/{org_id}/policy', { org_id })}>
        {({ rules, resource_version }) => (
          <Section title="Policy" actions={<EditPolicy rules={rules} version={resource_version} />}>
            <KeyValues
              items={{
                'Single sign-on': required(rules.require_sso),
                'Second factor': required(rules.require_second_factor),
                'Token lifetime in days': rules.max_token_days || 'No limit',
                'Allowed registries': rules.allowed_registries.join(', ') || 'Any',
                'Deploy approval': required(rules.require_deploy_approval),
              }}
            />
            {admin && <Violations rules={rules} />}
          </Section>
        )}
      </Loaded>
      {admin && <GroupMappings />}
    </Page>
  );
}

function EditPolicy({ rules, version }: { rules: Rules; version: number }) {
  const { org_id } = useOrg();
  return (
    <Action
      label="Edit policy"
      submitLabel="Save"
      needs="owner"
      fields={{
        require_sso: { label: 'Require single sign-on', type: 'checkbox', initial: rules.require_sso },
        require_second_factor: {
          label: 'Require a second factor',
          type: 'checkbox',
          initial: rules.require_second_factor,
        },
        require_deploy_approval: {
          label: 'Require approval of deploys to protected environments',
          type: 'checkbox',
          initial: rules.require_deploy_approval,
        },
        max_token_days: {
          label: 'Token lifetime in days',
          type: 'number',
          initial: String(rules.max_token_days || ''),
        },
        allowed_registries: {
          label: 'Allowed registries',
          type: 'textarea',
          rows: 3,
          hint: 'One per line, such as ghcr.io/acme or built-in.',
          initial: rules.allowed_registries.join('\n'),
        },
      }}
      // Without the registries, so that typing them sends no requests. They lock no user out.
      preview={(values) => <Violations rules={toRules({ ...values, allowed_registries: '' })} />}
      run={(values, key) =>
        send('put', '/v1/orgs/{org_id}/policy', { org_id }, { body: toRules(values), key, ifMatch: version })
      }
    />
  );
}

function Violations({ rules }: { rules: Rules }) {
  const { org_id } = useOrg();
  const path = '/v1/orgs/{org_id}/policy/preview';
  const query = useQuery({
    queryKey: [path, { org_id }, rules],
    queryFn: () => send('post', path, { org_id }, { body: rules }),
  });
  return (
    <Loaded query={query}>
      {({ violations }) =>
        violations.length > 0 && (
          <Notice tone="warn">
            {violations.map(({ subject, detail }) => (
              <p key={subject + detail}>{`${subject}: ${detail}`}</p>
            ))}
          </Notice>
        )
      }
    </Loaded>
  );
}
