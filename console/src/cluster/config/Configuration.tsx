import { useGet, type Schema } from '../../api';
import { Button, download, Empty, Loaded, Notice, Page, Select, Table, Tag, useSearchParam } from '../../ui';
import { ChangeSetting, ChangeSettings } from './ChangeSettings';
import './config.css';
import { DESCRIPTIONS } from './descriptions';
import { Advice, TABS } from './parts';
import { readableSize, settingsOf, type Setting } from './settings';

export default function Configuration() {
  const config = useGet('/v1/cluster/config', {});
  const { data } = config;
  return (
    <Page
      title="Configuration"
      badge={data && <Tag>{`Revision ${data.resource_version}`}</Tag>}
      description="Settings of the whole cluster. Each change is a revision that can be rolled back."
      tabs={TABS}
      actions={
        data && (
          <>
            <Button
              icon="download"
              onClick={() =>
                download(`vt-config-${data.resource_version}.json`, JSON.stringify(data.document, null, 2))
              }
            >
              Download
            </Button>
            <ChangeSettings config={data} />
          </>
        )
      }
    >
      <Rollout />
      <Loaded query={config}>{(loaded) => <Settings config={loaded} />}</Loaded>
    </Page>
  );
}

/** Names the servers that do not use the current revision yet. */
function Rollout() {
  const components = useGet('/v1/cluster/config/status', {}).data?.components ?? [];
  return (
    <>
      {components
        .filter(({ lags, restart_keys }) => lags || restart_keys.length > 0)
        .map(({ id, name, restart_keys }) => (
          <Notice key={id} tone="warn">
            {restart_keys.length > 0
              ? `Restart server ${name} to apply ${restart_keys.join(', ')}.`
              : `Server ${name} has not applied this revision yet.`}
          </Notice>
        ))}
    </>
  );
}

function Settings({ config }: { config: Schema<'Config'> }) {
  const [search, setSearch] = useSearchParam('q');
  const [section, setSection] = useSearchParam('section');
  const [only, setOnly] = useSearchParam('only');
  // The latest revision is compared, so that the query stays loaded across changes.
  const fromDefaults = useGet('/v1/cluster/config/diff', {}, { query: { from: 0 } });
  const defaults = new Map(fromDefaults.data?.changes.map((change) => [change.path, change.old]));
  const defaultOf = ({ path, value }: Setting) => (defaults.has(path) ? defaults.get(path) : value);

  const words = search.toLowerCase().split(/\s+/);
  const rows = settingsOf(config.document).filter(
    ({ path }) =>
      words.every((word) => matches(path, word)) &&
      (!section || path.startsWith(`${section}.`)) &&
      (!only || defaults.has(path)),
  );
  return (
    <>
      <Advice advice={config.advice} />
      <div class="stack tight">
        <div class="row">
          <input
            type="search"
            class="filter"
            aria-label="Search keys"
            placeholder="Search keys…"
            value={search}
            onInput={(event) => setSearch(event.currentTarget.value)}
          />
          <Select
            label="Section"
            value={section}
            onChange={setSection}
            options={[{ value: '', label: 'All sections' }, ...Object.keys(config.document)]}
          />
          <Select
            label="Keys to show"
            value={only}
            onChange={setOnly}
            options={[
              { value: '', label: 'All keys' },
              { value: 'changed', label: 'Changed keys' },
            ]}
          />
        </div>
        <Table
          key={[search, section, only].join()}
          label="Settings"
          rows={{ data: fromDefaults.data && rows, error: fromDefaults.error }}
          rowKey={(setting) => setting.path}
          columns={[
            {
              header: 'Key',
              cell: ({ path }) => (
                <div class="setting-key">
                  <span class="mono">{path}</span>
                  <p class="muted">{DESCRIPTIONS.get(path)?.text}</p>
                </div>
              ),
            },
            { header: 'Value', cell: (setting) => <Value {...setting} /> },
            {
              header: 'Default',
              cell: ({ path }) =>
                defaults.has(path) ? <Value path={path} value={defaults.get(path)} /> : <span class="muted">Same</span>,
            },
            {
              header: '',
              cell: (setting) => <ChangeSetting config={config} setting={setting} fallback={defaultOf(setting)} />,
            },
          ]}
          empty={<Empty icon="search" title="No keys match" />}
        />
      </div>
    </>
  );
}

/** A word with a dot is part of a key; any other word may also be in the description. */
function matches(path: string, word: string): boolean {
  return (
    path.includes(word) || (!word.includes('.') && (DESCRIPTIONS.get(path)?.text.toLowerCase().includes(word) ?? false))
  );
}

function Value(setting: Setting) {
  const size = readableSize(setting);
  const lines = [setting.value ?? '']
    .flat()
    .filter((item) => item !== '')
    .map((item) => (typeof item === 'string' ? item : JSON.stringify(item)));
  return (
    <div class="setting-value">
      {lines.length === 0 && <span class="muted">None</span>}
      {lines.map((line, index) => (
        <div key={index} class="mono">
          {line}
        </div>
      ))}
      {size && <span class="muted">{size}</span>}
    </div>
  );
}
