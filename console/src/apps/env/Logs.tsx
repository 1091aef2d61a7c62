import { apiUrl, envFlags } from '../../api';
import { Command, LogView, Select, shortId, useSearchParam } from '../../ui';
import { envPath, useInstances, useProcessTypes, useReleases, type EnvProps } from '../context';
import { instanceName } from './Instances';

const TAIL_LINES = 1000;

export function Logs({ context }: EnvProps) {
  const [process] = useSearchParam('process');
  const [instance] = useSearchParam('instance');
  const [release] = useSearchParam('release');
  const [stream] = useSearchParam('stream');
  const [text] = useSearchParam('q');
  const processes = useProcessTypes(context).map((name) => ({ value: name, label: name }));
  const instances = (useInstances(context).data ?? []).map((item) => ({ value: item.id, label: instanceName(item) }));
  const releases = (useReleases(context).data ?? []).map(({ id, number }) => ({ value: id, label: `v${number}` }));
  const streams = ['stdout', 'stderr', 'system'].map((name) => ({ value: name, label: name }));

  const url = apiUrl('/v1/orgs/{org_id}/envs/{env_id}/logs/stream', envPath(context), {
    process_type: process,
    instance_id: instance,
    release_id: release,
    stream,
    tail_lines: TAIL_LINES,
  });
  const flags = Object.entries({ process, instance, release, stream, grep: text }).map(
    ([flag, value]) => value && [`--${flag}`, value],
  );
  return (
    <div class="stack tight">
      <LogView url={url} name={`${context.app.name}-${context.env.name}`}>
        <Filter name="process" label="Process" all="All processes" options={processes} />
        <Filter name="instance" label="Instance" all="All instances" options={instances} />
        <Filter name="release" label="Release" all="All releases" options={releases} />
        <Filter name="stream" label="Stream" all="All streams" options={streams} />
      </LogView>
      <Command words={['vt', 'logs', '--follow', flags, envFlags(context)]} />
    </div>
  );
}

interface FilterProps {
  /** The query parameter. */
  name: string;
  label: string;
  all: string;
  options: { value: string; label: string }[];
}

function Filter({ name, label, all, options }: FilterProps) {
  const [value, setValue] = useSearchParam(name);
  // A link may name an instance that has stopped since.
  const unlisted = value && !options.some((option) => option.value === value) ? [{ value, label: shortId(value) }] : [];
  return (
    <Select
      label={label}
      value={value}
      options={[{ value: '', label: all }, ...options, ...unlisted]}
      onChange={setValue}
    />
  );
}
