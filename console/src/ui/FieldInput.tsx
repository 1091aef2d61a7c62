import { useId } from 'preact/hooks';
import { normalizeOption, type Field, type Value } from './fields';

interface Props {
  name: string;
  field: Field;
  value: Value;
  error: string | undefined;
  onChange: (value: Value) => void;
}

/** One labelled control of a form, with its hint and error. */
export function FieldInput({ name, field, value, error, onChange }: Props) {
  const id = useId();
  const common = {
    id,
    name,
    required: field.required,
    'aria-invalid': error !== undefined,
    'aria-describedby': `${id}-notes`,
  };
  const notes = (
    <div id={`${id}-notes`} class="field-notes">
      {error && (
        <p class="field-error" role="alert">
          {error}
        </p>
      )}
      {field.hint && <p class="muted">{field.hint}</p>}
    </div>
  );
  const onInput = (event: { currentTarget: { value: string } }) => onChange(event.currentTarget.value);

  if (field.type === 'checkbox') {
    return (
      <div class="field">
        <label class="check">
          <input
            {...common}
            type="checkbox"
            checked={value === true}
            onChange={(event) => onChange(event.currentTarget.checked)}
          />
          {field.label}
        </label>
        {notes}
      </div>
    );
  }

  if (field.type === 'checkboxes') {
    const chosen = Array.isArray(value) ? value : [];
    const toggle = (option: string) =>
      onChange(chosen.includes(option) ? chosen.filter((other) => other !== option) : [...chosen, option]);
    return (
      <fieldset class="field" aria-describedby={common['aria-describedby']}>
        <legend>{field.label}</legend>
        <div class="checks">
          {field.options.map(normalizeOption).map((option) => (
            <label key={option.value} class="check">
              <input type="checkbox" checked={chosen.includes(option.value)} onChange={() => toggle(option.value)} />
              {option.label}
            </label>
          ))}
        </div>
        {notes}
      </fieldset>
    );
  }

  const text = { ...common, value: String(value), onInput };
  return (
    <div class="field">
      <label for={id}>{field.label}</label>
      {field.type === 'select' ? (
        <select {...text}>
          {field.options.map(normalizeOption).map((option) => (
            <option key={option.value} value={option.value}>
              {option.label}
            </option>
          ))}
        </select>
      ) : field.type === 'textarea' ? (
        <textarea {...text} class="mono" rows={field.rows ?? 6} placeholder={field.placeholder} spellcheck={false} />
      ) : (
        <input
          {...text}
          type={field.type ?? 'text'}
          class={field.mono ? 'mono' : undefined}
          placeholder={field.placeholder}
          autocomplete={field.autocomplete ?? 'off'}
          autocapitalize="off"
          spellcheck={false}
          min={field.min}
          max={field.max}
        />
      )}
      {notes}
    </div>
  );
}
