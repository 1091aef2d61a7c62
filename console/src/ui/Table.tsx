import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from './Button';
import { Empty, Loaded, type Loadable } from './Feedback';

export interface Column<T> {
  /** An empty header marks the column of row actions. */
  header: string;
  cell: (row: T) => ComponentChildren;
  /** Makes the column sortable. */
  sort?: (row: T) => string | number;
  align?: 'right';
}

interface Props<T> {
  /** The accessible name, a plural noun such as "Nodes". */
  label: string;
  /** The rows, or the query that loads them. */
  rows: readonly T[] | Loadable<readonly T[]>;
  rowKey: (row: T) => string | number;
  /** Falsy entries are skipped. */
  columns: (Column<T> | false | undefined)[];
  /** Returns a row's text for the filter box, which appears on longer lists. */
  search?: (row: T) => string;
  empty?: ComponentChildren;
}

/** Only one page of rows is in the DOM, which keeps long lists responsive. */
const PAGE_ROWS = 50;
const MIN_ROWS_FOR_FILTER = 8;

const collator = new Intl.Collator(undefined, { numeric: true });

function compare(a: string | number, b: string | number): number {
  return typeof a === 'number' && typeof b === 'number' ? a - b : collator.compare(String(a), String(b));
}

/** A sortable, filterable, paged table. On a narrow screen each row becomes a card. */
export function Table<T>({ rows, empty, ...props }: Props<T>) {
  return (
    <Loaded query={'error' in rows ? rows : { data: rows, error: null }}>
      {(data) =>
        data.length > 0 ? (
          <Rows {...props} rows={data} />
        ) : (
          (empty ?? <Empty title={`No ${props.label.toLowerCase()}`} />)
        )
      }
    </Loaded>
  );
}

function Rows<T>({ label, rows, rowKey, columns: all, search }: Omit<Props<T>, 'rows'> & { rows: readonly T[] }) {
  const [filter, setFilter] = useState('');
  const [order, setOrder] = useState<{ header: string; sign: 1 | -1 }>();
  const [wantedPage, setPage] = useState(0);

  const columns = all.filter((column) => !!column);
  const needle = filter.trim().toLowerCase();
  const matching = rows.filter((row) => !needle || !search || search(row).toLowerCase().includes(needle));
  const sortKey = columns.find(({ header }) => header === order?.header)?.sort;
  if (order && sortKey) matching.sort((a, b) => order.sign * compare(sortKey(a), sortKey(b)));
  const lastPage = Math.max(0, Math.ceil(matching.length / PAGE_ROWS) - 1);
  const page = Math.min(wantedPage, lastPage);
  const shown = matching.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS);
  const cellClass = ({ header, align }: Column<T>) => (header ? align : 'actions');

  return (
    <div class="stack tight">
      {search && (rows.length >= MIN_ROWS_FOR_FILTER || filter) && (
        <input
          type="search"
          class="filter"
          placeholder="Filter…"
          aria-label={`Filter ${label}`}
          value={filter}
          onInput={(event) => {
            setFilter(event.currentTarget.value);
            setPage(0);
          }}
        />
      )}
      <div class="table">
        <table aria-label={label}>
          <thead>
            <tr>
              {columns.map((column) => {
                const { header, sort } = column;
                const sign = order?.header === header ? order.sign : undefined;
                return (
                  <th
                    key={header}
                    class={cellClass(column)}
                    aria-sort={sign && (sign > 0 ? 'ascending' : 'descending')}
                  >
                    {sort ? (
                      <button type="button" onClick={() => setOrder({ header, sign: sign === 1 ? -1 : 1 })}>
                        {header}
                      </button>
                    ) : (
                      header || <span class="visually-hidden">Actions</span>
                    )}
                  </th>
                );
              })}
            </tr>
          </thead>
          <tbody>
            {shown.map((row) => (
              <tr key={rowKey(row)}>
                {columns.map((column) => (
                  <td key={column.header} class={cellClass(column)} data-label={column.header}>
                    <div>{column.cell(row)}</div>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
        {shown.length === 0 && <p class="table-note muted">No rows match the filter.</p>}
      </div>
      {lastPage > 0 && (
        <div class="row end">
          <span
            class="muted"
            role="status"
          >{`${page * PAGE_ROWS + 1}–${page * PAGE_ROWS + shown.length} of ${matching.length}`}</span>
          <Button small disabled={page === 0} onClick={() => setPage(page - 1)}>
            Previous
          </Button>
          <Button small disabled={page === lastPage} onClick={() => setPage(page + 1)}>
            Next
          </Button>
        </div>
      )}
    </div>
  );
}
