import { FieldInput } from '../../ui/FieldInput';
import { children, hasTable, readValue, writeValue } from './tomlEdit';

interface Props {
  manifest: string;
  onChange: (manifest: string) => void;
}

interface SettingProps extends Props {
  label: string;
  path: string[];
  kind: 'text' | 'number' | 'flag';
  hint?: string;
}

/** A form for the common keys of a manifest. The text is its only state, so the two cannot disagree. */
export function CommonSettings(props: Props) {
  const { manifest } = props;
  return (
    <>
      {children(manifest, ['processes']).map((name) => {
        const at = (...keys: string[]) => ['processes', name, ...keys];
        return (
          <fieldset key={name} class="process-settings">
            <legend>Process {name}</legend>
            <Setting
              {...props}
              label="Memory"
              path={at('resources', 'memory')}
              kind="text"
              hint="Such as 512Mi or 2Gi."
            />
            <Setting {...props} label="CPU cores" path={at('resources', 'cpu')} kind="number" hint="Default: 1." />
            <Setting
              {...props}
              label="Minimum instances"
              path={at('scaling', 'min')}
              kind="number"
              hint="Default: 1."
            />
            {hasTable(manifest, at('ports')) && (
              <Setting {...props} label="Listening port" path={at('ports', 'internal')} kind="number" />
            )}
          </fieldset>
        );
      })}
      {readValue(manifest, ['routes', 'kind']) === 'http' && (
        <Setting {...props} label="Route hostname" path={['routes', 'hostname']} kind="text" />
      )}
      <Setting {...props} label="Undo a failed deploy automatically" path={['deploy', 'auto_rollback']} kind="flag" />
    </>
  );
}

function Setting({ manifest, onChange, label, path, kind, hint }: SettingProps) {
  const value = readValue(manifest, path);
  if (value === undefined) return <p class="muted">{label}: edit it in the text.</p>;
  // Anything but a number is quoted, so that the plan reports it as a wrong value and not as a syntax error.
  const literal = (text: string) =>
    kind === 'flag' || (kind === 'number' && /^[\d.]+$/.test(text)) ? text : JSON.stringify(text);
  return (
    <FieldInput
      name={path.join('.')}
      field={kind === 'flag' ? { label, type: 'checkbox' } : { label, hint, mono: true }}
      value={kind === 'flag' ? value === 'true' : value}
      error={undefined}
      onChange={(next) => onChange(writeValue(manifest, path, next === '' ? undefined : literal(String(next))))}
    />
  );
}
