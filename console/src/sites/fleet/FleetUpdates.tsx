import { Link, useLocation } from 'wouter-preact';
import { orgHref, send, useGet, useList, useOrg, type Schema } from '../../api';
import { Action, Empty, Page, Section, Select, Status, Table, Time, useSearchParam } from '../../ui';
import { runHref, siteHref } from '../names';
import { RUNS, summarize } from './runs';
import { Schedule } from './Schedule';
import { PARTS, siteOptions } from './selection';

type Site = Schema<'SiteVersions'>;

const VERSIONS = '/v1/orgs/{org_id}/site-versions';
/** Checks change the table without events. */
const POLL_MS = 5000;
const RECENT_RUNS = 10;

const pending = (site: Site, kind: string) => site.updates.filter((update) => update.kind === kind);
const withUpdate = (version = '?', update?: Schema<'SiteUpdate'>) =>
  update ? `${version} → ${update.new_version}` : version;

export default function FleetUpdates() {
  const org = useOrg();
  const path = { org_id: org.org_id };
  const { data, error } = useGet(VERSIONS, path, { poll: POLL_MS });
  const sites = data?.items ?? [];
  const actions = (
    <>
      <Action
        label="Check now"
        description="Asks every site for its versions and updates. The table fills in as the checks end."
        needs="developer"
        command={() => ['vt', 'sites', 'updates', 'list', '--refresh', '--org', org.name]}
        run={(_, key) => send('post', `${VERSIONS}/refresh`, path, { body: {}, key })}
      />
      {sites.length > 0 && <StartRun sites={sites} />}
    </>
  );
  return (
    <Page title="Updates" actions={actions}>
      <Versions sites={data?.items} error={error} />
      <Schedule sites={sites} />
      <Section title="Recent runs">
        <Table
          label="Update runs"
          rows={useList(RUNS, path, { query: { order: 'desc' }, max: RECENT_RUNS })}
          rowKey={(run) => run.id}
          columns={[
            {
              header: 'Started',
              cell: (run) => (
                <Link href={runHref(org, run.id)}>
                  <Time value={run.created_at} />
                </Link>
              ),
            },
            { header: 'By', cell: (run) => (run.scheduled ? 'Schedule' : 'Request') },
            { header: 'Status', cell: (run) => <Status value={run.status} /> },
            { header: 'Result', cell: (run) => summarize(run.sites) },
          ]}
          empty={<Empty icon="clock" title="No update runs" />}
        />
      </Section>
    </Page>
  );
}

function Versions({ sites, error }: { sites: Site[] | undefined; error: Error | null }) {
  const org = useOrg();
  const [plugin, setPlugin] = useSearchParam('plugin');
  const plugins = (site: Site) => site.components.filter(({ kind }) => kind === 'plugin');
  const chosen = (site: Site) => plugins(site).find(({ name }) => name === plugin);
  const names = [...new Set(sites?.flatMap(plugins).map(({ name }) => name))].sort();
  const updates = (kind: string) => (site: Site) =>
    site.checked_at
      ? pending(site, kind)
          .map(({ name }) => name)
          .join(', ') || 'None'
      : '?';
  const version = (site: Site) =>
    withUpdate(
      chosen(site)?.version,
      pending(site, 'plugin').find(({ name }) => name === plugin),
    ) + (chosen(site)?.active === false ? ' (inactive)' : '');
  return (
    <Section
      title="Versions"
      actions={
        <Select
          label="Plugin"
          value={plugin}
          onChange={setPlugin}
          options={[{ value: '', label: 'Any plugin' }, ...names]}
        />
      }
    >
      <Table
        label="Versions"
        rows={{ data: sites?.filter((site) => !plugin || !site.checked_at || chosen(site)), error }}
        rowKey={(site) => site.id}
        columns={[
          {
            header: 'Site',
            cell: (site) => <Link href={siteHref(org, site.name)}>{site.name}</Link>,
            sort: (site) => site.name,
          },
          { header: 'WordPress', cell: (site) => withUpdate(site.wordpress_version, pending(site, 'core')[0]) },
          { header: 'PHP', cell: (site) => site.php_version ?? '?' },
          plugin ? { header: plugin, cell: version } : { header: 'Plugin updates', cell: updates('plugin') },
          { header: 'Theme updates', cell: updates('theme') },
          { header: 'Checked', cell: (site) => <Checked site={site} /> },
        ]}
        empty={<Empty icon="globe" title="No sites" />}
      />
    </Section>
  );
}

const CHECKS = { pending: 'Check due', busy: 'Job running', failed: 'Check failed' };

function Checked({ site }: { site: Site }) {
  return (
    <div class="stack tight">
      <span class="row">
        {site.checked_at ? <Time value={site.checked_at} /> : 'Never'}
        {site.status !== 'checked' && <Status value={site.status}>{CHECKS[site.status]}</Status>}
      </span>
      {site.status === 'failed' && <span class="muted">{site.error?.message}</span>}
    </div>
  );
}

function StartRun({ sites }: { sites: Site[] }) {
  const org = useOrg();
  const [, navigate] = useLocation();
  const others = (ids: string[]) => sites.filter(({ id }) => !ids.includes(id));
  return (
    <Action
      label="Update sites"
      description="Each site is backed up and rehearses its updates first. An update that breaks a site is reverted."
      variant="primary"
      needs="developer"
      fields={{
        parts: {
          label: 'Update',
          type: 'checkboxes',
          options: PARTS,
          initial: PARTS.map(({ value }) => value),
          path: '/selection',
        },
        ids: {
          label: 'Sites',
          type: 'checkboxes',
          options: siteOptions(sites),
          initial: sites.map(({ id }) => id),
          path: '/site_ids',
        },
      }}
      command={({ parts, ids }) => [
        ['vt', 'sites', 'updates', 'apply', '--all-sites'],
        others(ids).map(({ name }) => ['--exclude', name]),
        parts.map((part) => (part === 'core' ? '--core' : `--all-${part}`)),
        ['--wait', '--org', org.name],
      ]}
      run={({ parts, ids }, key) => {
        const selection = {
          core: parts.includes('core'),
          all_plugins: parts.includes('plugins'),
          all_themes: parts.includes('themes'),
        };
        return send('post', RUNS, { org_id: org.org_id }, { body: { selection, site_ids: ids }, key });
      }}
      onDone={({ receipt }) => navigate(receipt.wait ? runHref(org, receipt.wait.id) : orgHref(org, '/site-updates'))}
    />
  );
}
