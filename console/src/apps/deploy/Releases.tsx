import { envFlags, useGet, type Schema } from '../../api';
import {
  Button,
  Changes,
  Command,
  download,
  KeyValues,
  Loaded,
  Section,
  Select,
  Table,
  Tag,
  Time,
  useSearchParam,
} from '../../ui';
import { useRelease, useReleases, useStatus, type EnvProps } from '../context';
import { ReleaseLink } from '../parts';
import { NotDeployed } from './Deploys';
import { manifestToml } from './manifest';
import { DeployRelease } from './PlanButton';

export function Releases({ context }: EnvProps) {
  const current = useStatus(context).data?.processes.map((process) => process.release_id) ?? [];
  return (
    <Table
      label="Releases"
      rows={useReleases(context)}
      rowKey={(release) => release.id}
      search={(release) => `v${release.number} ${release.image_ref} ${release.image_digest}`}
      columns={[
        {
          header: 'Release',
          cell: ({ id }) => (
            <div class="row">
              <ReleaseLink context={context} id={id} />
              {current.includes(id) && <Tag>Current</Tag>}
            </div>
          ),
        },
        { header: 'Image', cell: (release) => <span class="mono address">{release.image_ref}</span> },
        { header: 'Digest', cell: (release) => <span class="mono">{release.image_digest.slice(7, 19)}</span> },
        { header: 'Created', cell: (release) => <Time value={release.created_at} /> },
        {
          header: '',
          cell: (release) =>
            !current.includes(release.id) && <DeployRelease small context={context} release={release} />,
        },
      ]}
      empty={<NotDeployed context={context} />}
    />
  );
}

export function Release({ context, id }: EnvProps & { id: string }) {
  return (
    <Loaded query={useRelease(context, id)}>
      {(release) => {
        const manifest = manifestToml(release.manifest);
        const save = (
          <Button icon="download" onClick={() => download('vt.toml', manifest)}>
            Download
          </Button>
        );
        return (
          <>
            <Section
              title={`Release v${release.number}`}
              actions={<DeployRelease context={context} release={release} />}
            >
              <KeyValues
                items={{
                  Image: <span class="mono">{release.image_ref}</span>,
                  Digest: <span class="mono">{release.image_digest}</span>,
                  Platforms: release.resolved_digests.map(({ os, arch }) => `${os}/${arch}`).join(', '),
                  ...Object.fromEntries(
                    Object.entries(release.process_images ?? {}).map(([name, { image_ref, image_digest }]) => [
                      `Image of ${name}`,
                      <span key={name} class="mono">{`${image_ref} (${image_digest.slice(7, 19)})`}</span>,
                    ]),
                  ),
                  Created: <Time value={release.created_at} />,
                }}
              />
            </Section>
            <Comparison context={context} release={release} />
            <Section title="vt.toml" description="Comments and default values are not shown." actions={save}>
              <pre class="card source">{manifest}</pre>
            </Section>
          </>
        );
      }}
    </Loaded>
  );
}

function Comparison({ context, release }: EnvProps & { release: Schema<'Release'> }) {
  const others = useReleases(context).data?.filter(({ id }) => id !== release.id) ?? [];
  const [from, setFrom] = useSearchParam('from');
  const base =
    others.find(({ number }) => String(number) === from) ??
    others.find(({ number }) => number < release.number) ??
    others.at(-1);
  const diff = useGet(
    '/v1/orgs/{org_id}/releases/{release_id}/diff',
    { org_id: context.org.org_id, release_id: base?.id ?? '' },
    { query: { to: release.id }, enabled: base !== undefined, poll: false },
  );
  if (!base) return null;
  const options = others.map(({ number }) => ({ value: String(number), label: `Compared with v${number}` }));
  return (
    <Section
      title="Changes"
      actions={<Select label="Compare with" value={String(base.number)} options={options} onChange={setFrom} />}
    >
      <Loaded query={diff}>
        {({ changes }) => (
          <Changes changes={changes.map(({ path, from, to }) => ({ path, before: from, after: to }))} />
        )}
      </Loaded>
      <Command words={['vt', 'releases', 'diff', String(base.number), String(release.number), envFlags(context)]} />
    </Section>
  );
}
