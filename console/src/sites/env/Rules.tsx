import { send, type Schema } from '../../api';
import { Empty, Section, Table } from '../../ui';
import { ENV, envPath, notInstalled, type EnvProps } from '../context';
import { JobAction } from '../jobs/JobAction';
import { envLabel, type Env } from '../names';

type List = keyof Schema<'SiteRules'>;

/** The label and the flag of each kind of rule. */
const KINDS: Record<List, readonly [string, string]> = {
  redirects: ['Redirect', '--redirect'],
  denied_paths: ['Denied path', '--deny'],
  headers: ['Header', '--header'],
  uncached_paths: ['Uncached path', '--uncached-path'],
  uncached_cookies: ['Uncached cookie', '--uncached-cookie'],
  uncached_parameters: ['Uncached parameter', '--uncached-parameter'],
};
const EXCLUSIONS = ['uncached_paths', 'uncached_cookies', 'uncached_parameters'] as const;

interface Rule {
  list: List;
  name: string;
  value?: string;
}

function flatten(rules: Schema<'SiteRules'> = {}): Rule[] {
  const { redirects = [], headers = [] } = rules;
  const named = (list: 'denied_paths' | (typeof EXCLUSIONS)[number]) =>
    (rules[list] ?? []).map((name): Rule => ({ list, name }));
  return [
    ...redirects.map(({ path, to, status = 301 }): Rule => ({
      list: 'redirects',
      name: path,
      value: `${status} ${to}`,
    })),
    ...named('denied_paths'),
    ...headers.map((header): Rule => ({ list: 'headers', ...header })),
    ...EXCLUSIONS.flatMap(named),
  ];
}

const add = (env: Env, body: Schema<'SiteRules'>, key: string) =>
  send('post', `${ENV}/rules`, envPath(env), { body, key });

const exclusion = (kind: string) => EXCLUSIONS.find((list) => list === kind) ?? 'uncached_paths';

export function Rules({ env }: EnvProps) {
  const common = { stay: true, submitLabel: 'Add', disabled: notInstalled(env) };
  const command = ['vt', 'sites', 'rules', 'add', envLabel(env)];
  const actions = (
    <>
      <JobAction
        {...common}
        label="Add redirect"
        fields={{
          path: {
            label: 'Path',
            required: true,
            placeholder: '/old',
            hint: 'End it with /* to include the paths below it.',
          },
          to: {
            label: 'Target',
            required: true,
            placeholder: '/new',
            hint: 'A path or a URL. End it with /* to append the rest of the path.',
          },
          status: { label: 'Status', type: 'select', options: ['301', '302', '307', '308'] },
        }}
        command={({ path, to, status }) => [
          command,
          '--redirect',
          path || 'PATH',
          '--to',
          to || 'TARGET',
          '--status',
          status,
        ]}
        run={({ path, to, status }, key) =>
          add(env, { redirects: [{ path: path.trim(), to: to.trim(), status: Number(status) }] }, key)
        }
      />
      <JobAction
        {...common}
        label="Deny path"
        fields={{
          path: {
            label: 'Path',
            required: true,
            placeholder: '/xmlrpc.php',
            hint: 'It answers 403, as do the paths below it. One * stands for any text.',
          },
        }}
        command={({ path }) => [command, '--deny', path || 'PATH']}
        run={({ path }, key) => add(env, { denied_paths: [path.trim()] }, key)}
      />
      <JobAction
        {...common}
        label="Add header"
        fields={{
          name: { label: 'Name', required: true, placeholder: 'X-Frame-Options' },
          value: { label: 'Value', required: true, placeholder: 'SAMEORIGIN' },
        }}
        command={({ name, value }) => [command, '--header', `${name || 'NAME'}: ${value || 'VALUE'}`]}
        run={({ name, value }, key) => add(env, { headers: [{ name: name.trim(), value: value.trim() }] }, key)}
      />
      <JobAction
        {...common}
        label="Exclude from cache"
        fields={{
          kind: {
            label: 'Kind',
            type: 'select',
            options: EXCLUSIONS.map((value) => ({ value, label: KINDS[value][0] })),
          },
          name: { label: 'Path or name', required: true, hint: 'For example /members, wp_member_* or gclid.' },
        }}
        command={({ kind, name }) => [command, KINDS[exclusion(kind)][1], name || 'NAME']}
        run={({ kind, name }, key) => add(env, { [exclusion(kind)]: [name.trim()] }, key)}
      />
    </>
  );
  return (
    <Section title="Rules" description="nginx applies these before WordPress runs." actions={actions}>
      <Table
        label="Rules"
        rows={flatten(env.settings.rules)}
        rowKey={({ list, name }) => list + name}
        columns={[
          { header: 'Kind', cell: ({ list }) => KINDS[list][0] },
          { header: 'Name', cell: ({ name }) => <span class="mono site-text">{name}</span> },
          { header: 'Value', cell: ({ value }) => <span class="mono site-text">{value}</span> },
          {
            header: '',
            cell: ({ list, name }) => (
              <JobAction
                label="Remove"
                title={`Remove the rule for ${name}`}
                small
                danger
                stay
                command={() => ['vt', 'sites', 'rules', 'remove', envLabel(env), KINDS[list][1], name]}
                run={(_, key) => send('post', `${ENV}/rules/remove`, envPath(env), { body: { [list]: [name] }, key })}
              />
            ),
          },
        ]}
        empty={<Empty icon="globe" title="No rules" />}
      />
    </Section>
  );
}
