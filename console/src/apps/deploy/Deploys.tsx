import { Link } from 'wouter-preact';
import { envFlags, envHref, useGet, type Schema } from '../../api';
import {
  Button,
  capitalize,
  Command,
  Empty,
  formatDuration,
  humanize,
  KeyValues,
  Loaded,
  Notice,
  Section,
  shortId,
  Status,
  Table,
  Time,
} from '../../ui';
import { isActive, useDeploys, type EnvProps } from '../context';
import { EventTimeline } from '../env/Events';
import { Instances } from '../env/Instances';
import { Processes } from '../env/Processes';
import { reasonOf } from '../health';
import { ReleaseLink, State } from '../parts';
import { TaskOutput } from '../tasks/Task';
import { Approvals } from './Approvals';

type Deploy = Schema<'Deploy'>;

function duration(deploy: Deploy): string {
  const seconds = (Date.parse(deploy.updated_at) - Date.parse(deploy.created_at)) / 1000;
  return isActive(deploy) ? 'In progress' : formatDuration(seconds);
}

export function NotDeployed({ context }: EnvProps) {
  const action = (
    <Button needs="developer" href={envHref(context, '/deploys/new')}>
      Create the first deploy
    </Button>
  );
  return (
    <Empty icon="apps" title="Nothing is deployed" action={action} command={['vt', 'deploy', envFlags(context)]}>
      Deploy an image here, or run this command in a directory with a vt.toml.
    </Empty>
  );
}

export function Deploys({ context }: EnvProps) {
  return (
    <>
      <Approvals context={context} />
      <History context={context} />
    </>
  );
}

function History({ context }: EnvProps) {
  return (
    <Table
      label="Deploys"
      rows={useDeploys(context)}
      rowKey={(deploy) => deploy.id}
      columns={[
        {
          header: 'Deploy',
          cell: ({ id }) => (
            <Link class="mono" href={envHref(context, `/deploys/${id}`)}>
              {shortId(id)}
            </Link>
          ),
        },
        { header: 'Status', cell: (deploy) => <State value={deploy.status} of={deploy} /> },
        { header: 'Release', cell: (deploy) => <ReleaseLink context={context} id={deploy.release_id} /> },
        { header: 'Kind', cell: (deploy) => humanize(deploy.kind) },
        { header: 'Started', cell: (deploy) => <Time value={deploy.created_at} /> },
        { header: 'Duration', cell: duration },
      ]}
      empty={<NotDeployed context={context} />}
    />
  );
}

/** Explains a deploy's failure, with links to investigate it. */
export function DeployFailure({ context, deploy }: EnvProps & { deploy: Deploy }) {
  const logs =
    deploy.release_task_id && deploy.reason_code?.startsWith('release_')
      ? `/tasks/${deploy.release_task_id}`
      : `/logs?release=${deploy.release_id}`;
  return (
    <Notice tone="bad">
      <p>{`The ${deploy.kind} failed. ${reasonOf(deploy) || capitalize(deploy.message ?? '')}`}</p>
      <Link href={envHref(context, logs)}>View logs</Link>
    </Notice>
  );
}

/** One deploy, with live progress while it is the latest. */
export function DeployProgress({ context, id }: EnvProps & { id: string }) {
  const query = useGet('/v1/orgs/{org_id}/deploys/{deploy_id}', { org_id: context.org.org_id, deploy_id: id });
  const isLatest = useDeploys(context).data?.[0]?.id === id;
  return (
    <Loaded query={query}>
      {(deploy) => (
        <>
          <Section title={`${humanize(deploy.kind)} ${shortId(id)}`}>
            <div role="status" class="stack">
              {isActive(deploy) && (
                <Notice>{`The ${deploy.kind} is in progress. It continues if you leave this page.`}</Notice>
              )}
              {deploy.status === 'succeeded' && <Notice tone="good">{`The ${deploy.kind} succeeded.`}</Notice>}
              {deploy.status === 'failed' && <DeployFailure context={context} deploy={deploy} />}
            </div>
            <KeyValues
              items={{
                Status: <Status value={deploy.status} />,
                Release: <ReleaseLink context={context} id={deploy.release_id} />,
                Strategy: humanize(deploy.strategy),
                Processes: deploy.process_types.join(', '),
                Started: <Time value={deploy.created_at} />,
                Duration: duration(deploy),
              }}
            />
            {isActive(deploy) && <Command words={['vt', 'wait', 'deploy', id, envFlags(context)]} />}
          </Section>
          {deploy.release_task_id && (
            <Section title="Release command">
              <TaskOutput context={context} id={deploy.release_task_id} />
            </Section>
          )}
          {isLatest && <Processes context={context} />}
          {isLatest && <Instances context={context} />}
          <Section title="Timeline">
            <EventTimeline context={context} query={{ aggregate_type: 'deploy', aggregate_id: id }} />
          </Section>
        </>
      )}
    </Loaded>
  );
}
