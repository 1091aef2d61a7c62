interface Searchable {
  kind: string;
  label: string;
  detail?: string;
  id?: string;
}

/** Returns how well an item matches one word; lower is better. */
function distance({ kind, label, detail = '', id = '' }: Searchable, word: string): number {
  const name = label.toLowerCase();
  if (name === word) return 0;
  if (name.startsWith(word)) return 1;
  if (name.includes(word)) return 2;
  if (`${kind} ${detail}`.toLowerCase().includes(word)) return 3;
  // Ids are random, so a short word would match many of them by chance.
  return word.length >= 6 && id.includes(word) ? 3 : Infinity;
}

/** Returns the items that match every word of the text, best first. */
export function rank<T extends Searchable>(items: T[], text: string): T[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  return items
    .map((item) => ({ item, score: words.reduce((sum, word) => sum + distance(item, word), 0) }))
    .filter(({ score }) => score < Infinity)
    .sort((a, b) => a.score - b.score)
    .map(({ item }) => item);
}
