
// The rows of the sequence diagram: decodes them, filters them, and folds repeated empty fetches. DiagramRow defines the fields.

const METADATA_LOG = '__cluster_metadata-0';

const DIAGRAM_FIELDS = {
  arrow: ['at', 'sequence', 'releases', 'from', 'to', 'api', 'response', 'request', 'connection', 'bytes', 'folded', 'fate', 'heldMs', 'labels', 'learned', 'version', 'fields'],
  change: ['at', 'sequence', 'label', 'leader', 'until', 'fields'],
  gap: ['at', 'sequence', 'text'],
  omitted: ['at', 'count'],
};

class DiagramRows {
  constructor({rows, lanes}, faults, end) {
    const label = ([partition, text, tone]) => ({partition, text, tone});
    const entries = rows.map(([type, values]) => ({type, ...Object.fromEntries(DIAGRAM_FIELDS[type].map((name, i) => [name, values[i]]))}));
    this.bySequence = new Map(entries.filter(row => row.type !== 'omitted').map(row => [row.sequence, row]));
    for (const row of entries) {
      if (row.type === 'change') row.label = label(row.label);
      if (row.type !== 'arrow') continue;
      Object.assign(row, {from: lanes[row.from], to: lanes[row.to], labels: row.labels.map(label), learned: row.learned.map(label)});
      row.asked = this.bySequence.get(row.request);
      if (row.asked && row.releases < 0) row.asked.answer = row;
    }
    const marks = faults.flatMap(fault => [
      {type: 'fault', at: fault.from, fault, text: `${fault.id} is requested: ${fault.what}`},
      fault.witnessed && {type: 'fault', at: fault.witnessedAt, fault, text: `${fault.id} has taken effect: ${fault.witness}`},
      !fault.instant && fault.to < end && {type: 'fault', at: fault.to, fault, healed: true, text: `${fault.id} ends`},
    ]).filter(Boolean).sort((a, b) => a.at - b.at).reverse();
    this.rows = [];
    for (const row of entries) {
      while (marks.at(-1)?.at < row.at) this.rows.push(marks.pop());
      // The trace lists a change after the first response that commits it, but it happened before.
      const committing = row.type === 'change' && this.rows.at(-1)?.learned?.length && this.rows.at(-1).at === row.at;
      committing ? this.rows.splice(-1, 0, row) : this.rows.push(row);
    }
    this.rows.push(...marks.reverse());
    this.rows.forEach((row, order) => row.order = order);
    this.countRetries();
  }

  /** Counts on a message that never arrives how often the same happens to the next ones, until one of them does arrive. */
  countRetries() {
    const firsts = new Map();
    for (const row of this.rows.filter(each => each.type === 'arrow')) {
      const link = JSON.stringify([row.from, row.to, row.api, row.response, row.releases < 0]);
      const first = firsts.get(link);
      row.retry = first?.fate === row.fate && JSON.stringify(first.labels) === JSON.stringify(row.labels);
      if (row.retry) Object.assign(first, {retries: (first.retries ?? 0) + 1, until: row.at});
      else firsts.set(link, ['', 'delayed'].includes(row.fate) ? undefined : row);
    }
  }

  /**
   * Returns the rows to draw. "partition" is the selected one, and "filter" hides the others. "detail" is 'proof', 'key' or
   * 'all'; a row of type "hidden" replaces the messages that it leaves out. The messages of the finding, if any, and the one with the
   * sequence number "pinned" are always drawn. A predicate "matches" replaces all of that: it selects the messages of a search.
   */
  select({partition, filter, detail, fold, finding, pinned, matches}) {
    this.scope = filter && !matches ? partition : undefined;
    this.markLeaders(partition);
    if (matches) return this.rows.filter(row => row.sequence === pinned || matches(row));
    const highlighted = new Set(finding?.messages);
    const kept = row => highlighted.has(row.sequence) || row.sequence === pinned;
    const rows = this.rows.filter(row => !filter || kept(row) || this.concerns(row));
    if (detail === 'all') return this.fold(rows, row => !fold || kept(row));
    if (detail === 'key') return this.hide(rows, row => kept(row) || this.isKey(row));
    // Between the messages of a proof, the key messages remain, except for what nodes other than the faulty one learn.
    const [first, last] = [finding.messages[0], finding.messages.at(-1)].map(sequence => this.bySequence.get(sequence)?.order);
    const faulty = rows.find(row => row.sequence === finding.step)?.from;
    return this.hide(rows, row => kept(row)
      || (row.order > first && row.order < last && row.type !== 'fault' && this.isKey(row) && (!row.learned?.length || row.to === faulty)));
  }

  /** Returns the labels of an arrow that are about the entire message, the metadata log, or a partition that is shown. */
  shown(labels) {
    return labels.filter(({partition}) => this.scope === undefined || ['', METADATA_LOG, this.scope].includes(partition));
  }

  concerns(row) {
    if (row.type === 'change') return ['', this.scope].includes(row.label.partition);
    if (row.type !== 'arrow') return true;
    // Within a fetch session, a response omits the partitions that have not changed.
    const labels = [...row.labels, ...row.asked?.labels ?? []];
    if ([...labels, ...row.learned].some(label => label.partition === this.scope)) return true;
    // A broker that is cut off from the controller misses the changes of every partition.
    return this.isDisturbed(row) && labels.some(label => label.partition === METADATA_LOG);
  }

  isDisturbed(row) {
    return row.fate !== '' && (row.fate !== 'delayed' || row.heldMs >= 1000);
  }

  isKey(row) {
    if (row.type !== 'arrow' || row.api === 'AlterPartition') return true;
    return !row.retry && (this.isDisturbed(row) || this.shown([...row.labels, ...row.learned]).some(label => label.tone === 'key'));
  }

  /** Sets the leader of each row, as far as the changes in this report show it. */
  markLeaders(partition) {
    let state;
    for (const row of this.rows) {
      if (row.type === 'change' && row.label.partition === partition) state = row;
      else if (state?.until >= 0 && row.sequence > state.until) state = undefined;
      row.leads = state?.leader ?? -1;
    }
  }

  hide(rows, isShown) {
    const result = [];
    for (const row of rows) {
      const last = result.at(-1);
      const [count, omitted] = [row.type === 'arrow' ? 1 : 0, row.type === 'omitted' ? row.count : 0];
      if (!omitted && isShown(row)) result.push(row);
      else if (last?.type === 'hidden') Object.assign(last, {count: last.count + count, omitted: last.omitted + omitted});
      else if (count || omitted) result.push({type: 'hidden', at: row.at, order: row.order, leads: row.leads, count, omitted});
    }
    return result;
  }

  /** Replaces empty fetches and ListOffsets exchanges that repeat the previous one on their connection by one row. */
  fold(rows, isKept) {
    const result = [];
    const connections = new Map();
    const skipped = new Set();
    const text = row => this.shown(row.labels).map(label => label.partition + label.text).join();
    const repeat = (last, row, count, until) => {
      if (!last.run) {
        last.run = {...row, type: 'repeat', sequence: undefined, fate: '', retries: 0, labels: last.labels ?? [], count: 0, since: last.at};
        result.push(last.run);
      }
      Object.assign(last.run, {count: last.run.count + count, until});
    };
    for (const row of rows) {
      if (row.type === 'omitted') connections.clear();
      if (row.type === 'arrow' && ['Fetch', 'ListOffsets'].includes(row.api) && !row.response && row.releases < 0) {
        const last = connections.get(row.connection) ?? {};
        if (row.folded) repeat(last, row, row.folded, row.at);
        const {answer} = row;
        const answered = answer && text(answer);
        const empty = answer && (row.api === 'ListOffsets' || this.shown(answer.labels).every(label => label.tone === 'empty'));
        if (empty && ![row, answer].some(each => isKept(each) || each.fate) && text(row) === last.asked && ['', last.answered].includes(answered)) {
          repeat(last, row, 1, answer.at);
          connections.set(row.connection, last);
          skipped.add(answer);
          continue;
        }
        connections.set(row.connection, {asked: text(row), answered: answered || last.answered, labels: row.labels, at: (answer ?? row).at});
      }
      if (!skipped.has(row)) result.push(row);
    }
    return result;
  }
}
