import { useEffect, useState } from 'preact/hooks';
import { useLocation } from 'wouter-preact';
import { envHref, hasCode, orgHref, useEnvironments, useSession } from '../api';
import { rank } from '../lib/rank';
import { Icon } from '../ui';
import { useModal } from '../ui/Dialog';
import type { SearchItem } from './area';
import { areas, useNavEntries } from './areas';

const MAX_RESULTS = 50;

/** The search button and the palette that it, or Ctrl+K, opens. */
export function Search() {
  const [open, setOpen] = useState(false);
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent) {
      // A terminal handles Ctrl+K itself and prevents the default.
      if (event.key !== 'k' || !(event.ctrlKey || event.metaKey) || event.defaultPrevented) return;
      event.preventDefault();
      setOpen((wasOpen) => !wasOpen && !document.querySelector('dialog[open]'));
    }
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
  return (
    <>
      <button type="button" class="button search-button" aria-keyshortcuts="Control+K" onClick={() => setOpen(true)}>
        <Icon name="search" />
        <span>Search</span>
        <kbd aria-hidden="true">Ctrl K</kbd>
      </button>
      {open && <Palette onClose={() => setOpen(false)} />}
    </>
  );
}

function useSearchItems() {
  const session = useSession();
  const pages = useNavEntries();
  const environments = useEnvironments(session.org).data ?? [];
  const [sources] = useState(() => areas.flatMap((area) => area.search ?? []).map((source) => source(session)));
  /** One entry for each source that has finished; null if it failed. */
  const [results, setResults] = useState<(SearchItem[] | null)[]>([]);
  useEffect(() => {
    for (const source of sources) {
      void source
        .catch((error: unknown) => (hasCode(error, 'insufficient_scope') ? [] : null))
        .then((items) => setResults((previous) => [...previous, items]));
    }
  }, [sources]);

  const items: SearchItem[] = [
    ...environments.map((context) => ({
      kind: 'App',
      label: context.app.name,
      detail: context.env.name,
      id: `${context.app.id} ${context.env.id}`,
      href: envHref(context),
    })),
    ...pages.map(({ label, href }) => ({ kind: 'Page', label, href })),
    ...session.caller.orgs.map((org) => ({ kind: 'Org', label: org.name, id: org.org_id, href: orgHref(org) })),
    ...results.flatMap((found) => found ?? []),
  ];
  return { items, loading: results.length < sources.length, failed: results.includes(null) };
}

function Palette({ onClose }: { onClose: () => void }) {
  const dialog = useModal();
  const [, navigate] = useLocation();
  const { items, loading, failed } = useSearchItems();
  const [text, setText] = useState('');
  const [wanted, setSelected] = useState(0);
  const matches = rank(items, text).slice(0, MAX_RESULTS);
  const selected = Math.min(wanted, matches.length - 1);

  useEffect(() => {
    document.getElementById(`result-${selected}`)?.scrollIntoView({ block: 'nearest' });
  }, [selected]);

  function choose(item: SearchItem | undefined) {
    if (!item) return;
    onClose();
    navigate(item.href);
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.key === 'Enter') choose(matches[selected]);
    else if (event.key === 'ArrowDown') setSelected(selected + 1 < matches.length ? selected + 1 : 0);
    else if (event.key === 'ArrowUp') setSelected(selected > 0 ? selected - 1 : Math.max(0, matches.length - 1));
    else return;
    event.preventDefault();
  }

  return (
    <dialog
      ref={dialog}
      class="dialog palette"
      aria-label="Search"
      onClose={onClose}
      onClick={(event) => event.target === event.currentTarget && onClose()}
    >
      <div class="palette-input">
        <Icon name="search" />
        <input
          role="combobox"
          aria-label="Search by name or id"
          aria-expanded="true"
          aria-controls="results"
          aria-activedescendant={selected < 0 ? undefined : `result-${selected}`}
          placeholder="Search by name or id…"
          autocomplete="off"
          spellcheck={false}
          value={text}
          onKeyDown={onKeyDown}
          onInput={(event) => {
            setText(event.currentTarget.value);
            setSelected(0);
          }}
        />
        <kbd>Esc</kbd>
      </div>
      <ul id="results" role="listbox" aria-label="Results">
        {matches.map((item, index) => (
          <li
            key={index}
            id={`result-${index}`}
            role="option"
            aria-selected={index === selected}
            onPointerMove={() => setSelected(index)}
            onClick={() => choose(item)}
          >
            <span class="truncate">
              {item.label} <span class="muted">{item.detail}</span>
            </span>
            <span class="muted nowrap">{item.kind}</span>
          </li>
        ))}
      </ul>
      <p class="muted" role="status">
        {failed
          ? 'Some resources could not be loaded.'
          : matches.length > 0
            ? ''
            : loading
              ? 'Searching…'
              : 'No results.'}
      </p>
    </dialog>
  );
}
