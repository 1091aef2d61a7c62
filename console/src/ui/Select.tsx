import { normalizeOption, type Option } from './fields';

interface Props {
  /** The accessible name. */
  label: string;
  value: string;
  options: readonly Option[];
  onChange: (value: string) => void;
}

/** A compact drop-down list for toolbars. */
export function Select({ label, value, options, onChange }: Props) {
  return (
    <select class="inline" aria-label={label} value={value} onChange={(event) => onChange(event.currentTarget.value)}>
      {options.map(normalizeOption).map((option) => (
        <option key={option.value} value={option.value}>
          {option.label}
        </option>
      ))}
    </select>
  );
}
