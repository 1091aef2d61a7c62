import { useMemo } from 'preact/hooks';
import { Link, useParams } from 'wouter-preact';
import { get, orgHref, send, useGet, useOrg, type Schema } from '../../api';
import {
  Action,
  Empty,
  humanize,
  KeyValues,
  Loaded,
  LogPane,
  Notice,
  Page,
  Section,
  Time,
  Timeline,
  type Tone,
} from '../../ui';
import { useEnvs } from '../context';
import { envHref, jobTitle } from '../names';
import { Finding, HostLink, List } from '../parts';
import { pollLog } from '../polling';
import { outcomeOf } from './outcome';
import { duration, isFinished, JobStatus, type Job } from './parts';

const JOB = '/v1/orgs/{org_id}/jobs/{job_id}';

/** The server holds a request until there are new entries, so this only limits the request rate. */
const LOG_INTERVAL_MS = 500;
const TIMELINE_INTERVAL_MS = 1500;

const TASK_TONES: Record<string, Tone | undefined> = {
  ok: 'good',
  changed: 'good',
  running: 'info',
  interrupted: 'warn',
  failed: 'bad',
  unreachable: 'bad',
};

const pathOf = (job: Job) => ({ org_id: job.org_id, job_id: job.id });

export default function JobPage() {
  const { id = '' } = useParams<{ id?: string }>();
  const job = useGet(JOB, { org_id: useOrg().org_id, job_id: id });
  return <Loaded query={job}>{(data) => <Details key={data.id} job={data} />}</Loaded>;
}

function Details({ job }: { job: Job }) {
  const org = useOrg();
  const env = useEnvs().data?.find(({ id }) => id === job.site_env_id);
  const { done, warnings } = outcomeOf(job.result);
  const finished = isFinished(job);
  return (
    <Page
      title={`${jobTitle(job.type)}: ${job.target}`}
      crumbs={[{ label: 'Jobs', href: orgHref(org, '/jobs') }]}
      badge={<JobStatus job={job} />}
      actions={
        !finished && (
          <Action
            label="Cancel job"
            description="A running job stops its current task and lifts any write pause. Its environment may then need a reset."
            needs="developer"
            danger
            disabled={job.cancel_requested && 'The job is stopping'}
            command={() => ['vt', 'sites', 'jobs', 'cancel', job.id, '--org', org.name]}
            run={(_, key) => send('post', `${JOB}/cancel`, pathOf(job), { body: {}, key })}
          />
        )
      }
    >
      {job.error && (
        <Finding {...job.error} tone={job.status === 'failed' ? 'bad' : 'warn'}>
          {!finished && 'The previous attempt failed. '}
        </Finding>
      )}
      {done.length > 0 && (
        <Notice tone="good">
          <List items={done} />
        </Notice>
      )}
      {warnings.length > 0 && (
        <Notice tone="warn">
          <List items={warnings} />
        </Notice>
      )}
      <div class="columns">
        <Section title="Timeline">
          <Tasks job={job} />
        </Section>
        <Section title="Details">
          <KeyValues
            items={{
              Environment: env && <Link href={envHref(org, env)}>{job.target}</Link>,
              Host: <HostLink id={job.host_id} />,
              Queued: <Time value={job.created_at} />,
              Attempts: job.attempt,
              'Next attempt': job.status === 'queued' && job.not_before && <Time value={job.not_before} />,
              Duration: duration(job),
              ID: <span class="mono">{job.id}</span>,
            }}
          />
        </Section>
      </div>
      <Section title="Log">
        <Log {...pathOf(job)} />
      </Section>
    </Page>
  );
}

function Tasks({ job }: { job: Job }) {
  const timeline = useGet(`${JOB}/timeline`, pathOf(job), { poll: job.status === 'running' && TIMELINE_INTERVAL_MS });
  return (
    <Loaded query={timeline}>
      {({ tasks }) =>
        tasks.length === 0 ? (
          <Empty title="No task has started" />
        ) : (
          <div class="card">
            <Timeline
              entries={tasks.map((task, key) => ({
                key,
                title: task.name,
                tone: TASK_TONES[task.status],
                time: task.started_at,
                detail: [humanize(task.status), duration(task), job.attempt > 1 && `attempt ${task.attempt}`]
                  .filter(Boolean)
                  .join(' · '),
              }))}
            />
          </div>
        )
      }
    </Loaded>
  );
}

function toMessage({ at, kind, text, status = '' }: Schema<'JobLogEntry'>) {
  const line = kind === 'task_started' ? `==> ${text}` : `    ${kind === 'line' ? text : status}`;
  return { type: 'log', ts: at, line, stream: kind === 'line' ? 'stdout' : 'system' };
}

function Log({ org_id, job_id }: { org_id: string; job_id: string }) {
  const source = useMemo(
    () =>
      pollLog(async (cursor, signal) => {
        const page = await get(`${JOB}/log`, { org_id, job_id }, { cursor, follow: true }, signal);
        return { messages: page.entries.map(toMessage), cursor: page.complete ? undefined : page.cursor };
      }, LOG_INTERVAL_MS),
    [org_id, job_id],
  );
  return (
    <div class="job-log">
      <LogPane source={source} name={job_id} />
    </div>
  );
}
