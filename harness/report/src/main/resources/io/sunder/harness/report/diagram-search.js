
// The search of the sequence diagram. It looks at the labels of a row and at its decoded fields.

/** Returns a text in lower case, with one space around each word. A list such as "1,2,3" is one word. */
const plainWords = text => ` ${text.toLowerCase().replace(/[\s"{}[\]():=;]+|,(?!\d)/g, ' ')} `.replace(/ +/g, ' ');

/** Every message has all fields of its API. These values say that a field is not in use. */
const UNUSED_VALUES = ['', '0', '-1', 'false', 'null', 'NONE'];

/** Returns [name, value] for each field, at any depth. The value of a field that has fields of its own is its name. */
function flatFields(fields) {
  return Object.entries(fields).flatMap(([name, value]) => {
    const nested = [value].flat().filter(item => item && typeof item === 'object');
    return nested.length ? [[name, name], ...nested.flatMap(flatFields)] : [[name, String(value)]];
  });
}

/** Returns the texts of a row: "all" has every field, and "used" only those that are in use. */
function searchedTexts(row, drawing) {
  const labels = row.type !== 'arrow' ? [row.text, row.label?.partition, row.label?.text]
    : [drawing.title(row), row.response ? 'response' : 'request', drawing.name(row.from), drawing.name(row.to), drawing.fate(row)?.text,
      ...[...row.labels, ...row.learned].flatMap(label => [label.partition, label.text])];
  const fields = flatFields(JSON.parse(row.fields ?? '{}'));
  // The bar keeps a word from being paired with the number of the next label or field.
  const text = pairs => plainWords([...labels, ...pairs.map(pair => pair.join(' '))].join(' | '));
  return {all: text(fields), used: text(fields.filter(([, value]) => !UNUSED_VALUES.includes(value)))};
}

/** Returns a predicate for one term of a search. "texts" returns the searchedTexts of a row. */
function searchTerm(term, drawing, apis, texts) {
  const [, end, node] = term.match(/^(from|to) (.*)/) ?? [];
  if (end) {
    const parts = name => plainWords(name.replaceAll('-', ' '));
    return row => row.type === 'arrow' && parts(drawing.name(row[end])).includes(parts(node)) || texts(row).used.includes(` ${term} `);
  }
  // The name of an API selects that API, so "produce" does not find the producer-id of every fetched batch.
  if (apis.has(term)) return row => row.type === 'arrow' && plainWords(drawing.title(row)).includes(` ${term} `);
  const [, name, number] = term.match(/^(?:(\S+) )?(-?\d+)$/) ?? [];
  if (!number) return row => texts(row).used.includes(term.includes(' ') ? ` ${term} ` : term);
  const values = new RegExp(`${name ? ` ${name.replace(/s$/, '').replace(/[\^$.*+?()|\\]/g, '\\$&')}s?` : ''} (-?\\d[\\d,-]*)(?= )`, 'g');
  const covers = value => {
    const [, first, last] = value.match(/^(\d+)-(\d+)$/) ?? [];
    return first ? Number(first) <= number && number <= Number(last) : value.split(',').includes(number);
  };
  return row => [...texts(row)[name ? 'all' : 'used'].matchAll(values)].some(([, value]) => covers(value));
}

/**
 * Returns a predicate for the rows that match all terms of a search. "from" and "to" take the name of a lane. A number belongs to the
 * word before it: "offset 21" finds "offsets 20-22", but not offset 211, epoch 21 or log-start-offset 21. Any other word may be part of
 * a longer one, but does not find a field that is not in use: "error" does not find the error NONE.
 */
function searchRows(search, drawing) {
  const apis = new Set(drawing.model.rows.map(row => row.api?.toLowerCase()));
  const texts = row => row.searched ??= searchedTexts(row, drawing);
  const terms = (plainWords(search).match(/(?:from|to) \S+(?: \d+(?= ))?|[^\s\d-]\S* -?\d\S*|\S+/g) ?? [])
    .map(term => searchTerm(term, drawing, apis, texts));
  return row => terms.every(matches => matches(row));
}
