import { send, useGet, type Schema } from '../../api';
import { Empty, humanize, Section, Table } from '../../ui';
import { ENV, envPath, type EnvProps } from '../context';
import { JobAction } from '../jobs/JobAction';
import { envLabel } from '../names';

type Update = Schema<'SiteUpdate'>;

const idOf = ({ kind, name }: Update) => `${kind}/${name}`;
const nameOf = ({ kind, name }: Update) => (kind === 'core' ? 'WordPress' : name);

export function Updates({ env }: EnvProps) {
  const { data, error } = useGet(`${ENV}/updates`, envPath(env), { poll: false });
  const updates = data?.items ?? [];

  function selection(ids: string[]) {
    const names = (kind: Update['kind']) =>
      updates.filter((update) => update.kind === kind && ids.includes(idOf(update))).map(({ name }) => name);
    return { core: names('core').length > 0, plugins: names('plugin'), themes: names('theme') };
  }

  const update = updates.length > 0 && (
    <JobAction
      label="Update"
      title={`Update ${envLabel(env)}`}
      variant="primary"
      fields={{
        ids: {
          label: 'Components',
          type: 'checkboxes',
          initial: updates.map(idOf),
          options: updates.map((item) => ({ value: idOf(item), label: `${nameOf(item)} ${item.new_version}` })),
        },
      }}
      command={({ ids }) => {
        const { core, plugins, themes } = selection(ids);
        return [
          'vt',
          'sites',
          'updates',
          'apply',
          envLabel(env),
          core && '--core',
          plugins.map((name) => ['--plugin', name]),
          themes.map((name) => ['--theme', name]),
        ];
      }}
      run={({ ids }, key) => send('post', `${ENV}/update`, envPath(env), { body: selection(ids), key })}
    />
  );
  return (
    <Section
      title="Available updates"
      description="A backup is taken first. An update that breaks the site is reverted, and the others are retained."
      actions={update}
    >
      <Table
        label="Updates"
        rows={{ data: data?.items, error }}
        rowKey={idOf}
        columns={[
          { header: 'Name', cell: nameOf, sort: nameOf },
          { header: 'Kind', cell: ({ kind }) => humanize(kind) },
          { header: 'Installed', cell: ({ version }) => version },
          { header: 'Available', cell: ({ new_version }) => new_version },
        ]}
        empty={<Empty icon="check" title="No updates are available" />}
      />
    </Section>
  );
}
