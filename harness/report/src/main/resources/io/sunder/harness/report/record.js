
// The Record tab: everything that happened to one record, in time order.

const OUTCOMES = {
  'fail': 'the send fails, with no effect', 'info': 'the outcome of the send is unknown',
  'ok-txn': 'its transaction commits', 'fail-txn': 'its transaction aborts', 'info-txn': 'the outcome of its transaction is unknown',
};

const isIn = (record, extent) => extent.key === record.key && extent.first <= record.offset && record.offset <= extent.last;

/** Returns the record that a selection names. Of several at one offset, that is the one with the worst fate. */
function findRecord({record: wanted, by, of}, records = report.data.records) {
  return records.filter(record => record.key === of && String(record[by]) === wanted.trim()).sort((a, b) => b.rank - a.rank)[0];
}

/** Returns the fields of the selection that name a record: by its offset if that is wanted and finds it, or else by its value. */
function nameRecord(record, by = report.selection.by, records = report.data.records) {
  const byOffset = {record: String(record.offset), by: 'offset', of: record.key};
  return by === 'offset' && record.offset >= 0 && findRecord(byOffset, records) === record
    ? byOffset : {record: String(record.value), by: 'value', of: record.key};
}

/** Returns the fields that select a record, its partition and the time of its last client operation. */
function atRecord(record) {
  const drawn = report.data.partitions.some(partition => partition.key === record.key);
  const step = record.completed ?? record.sent ?? record.firstRead;
  return {...nameRecord(record), ...step && {time: step.at}, ...drawn && {partition: record.key}};
}

report.tab('record-events', () => {
  const trace = new RecordTrace();
  return changed => ['record', 'by', 'of'].some(name => changed.has(name)) && trace.show();
});

class RecordTrace {
  constructor() {
    const {records, anomalies} = report.data;
    [...new Set(records.map(record => record.key))].sort().forEach(key => element(byId('record-key'), 'option', key).value = key);
    report.bind('record-key', 'of');
    report.bind('record-by', 'by');
    report.bind('record', 'record');
    byId('trace').onclick = () => this.record && report.select(atRecord(this.record));
    byId('record').onkeydown = event => { if (event.key === 'Enter') byId('trace').click(); };
    for (const [id, direction] of [['previous', -1], ['following', 1]]) {
      byId(id).hidden = anomalies.length < 2;
      byId(id).onclick = () => report.select(atRecord(anomalies.at((anomalies.indexOf(this.record) + direction) % anomalies.length)));
    }
  }

  show() {
    const {record, by, of} = report.selection;
    this.record = findRecord(report.selection);
    byId('steps').replaceChildren();
    if (this.record) return this.trace(this.record);
    byId('traced').textContent = record.trim()
      && `This report has no record with ${by} ${record.trim()} in ${of}. "sunder explain" searches the entire history.`;
  }

  /** Returns [time, text, class] for each client operation on a record. */
  ownSteps({value, sent, completed, firstRead, lastRead, outcome, error, reads}) {
    const where = step => step.offset < 0 ? '' : ' at offset ' + step.offset;
    return [
      sent && [sent.at, `${sent.client} sends value ${value}`],
      completed && [completed.at, (OUTCOMES[outcome] ?? `the record is ${report.data.sendSuccess}`) + where(completed) + (error && ': ' + error)],
      firstRead && [firstRead.at, `${firstRead.client} reads it${where(firstRead)}`],
      lastRead && [lastRead.at, `${lastRead.client} reads it${where(lastRead)}, the last of ${reads} reads`],
    ].filter(Boolean).map(step => [...step, 'strong']);
  }

  /** Returns the steps of other records at the same offset. */
  otherSteps(record) {
    return report.data.records.filter(other => other !== record && other.key === record.key && other.offset === record.offset && other.offset >= 0)
      .flatMap(({value, offset, outcome, completed, firstRead}) => [
        outcome.startsWith('ok') && [completed.at, `another record, value ${value}, is ${report.data.sendSuccess} at offset ${offset}`],
        firstRead && [firstRead.at, `${firstRead.client} reads another record, value ${value}, at offset ${firstRead.offset}`],
      ]).filter(Boolean);
  }

  /** Returns the faults and leader changes in a period as steps. */
  clusterSteps(key, from, to) {
    const states = report.data.partitions.find(partition => partition.key === key)?.states ?? [];
    return [
      ...report.data.faults.filter(fault => fault.from <= to && fault.to >= from).flatMap(fault => [
        [fault.from, `fault ${fault.id} is requested: ${fault.what}, ${fault.span}`],
        fault.witnessed && [fault.witnessedAt, `fault ${fault.id} has taken effect`],
      ]).filter(Boolean),
      // A state that is replaced in the same instant would seem to follow the election that has ended it.
      ...states.filter(([at], i) => at <= to && !(states[i + 1]?.[0] <= Math.max(from, at))).map(state => [state[0], describeState(state)]),
    ].map(step => [...step, 'faint']);
  }

  trace(record) {
    const own = this.ownSteps(record);
    const begin = own[0]?.[0] ?? report.data.from;
    // Offsets are reused after a truncation, and may be lost again.
    const causes = new Map(record.findings.flatMap(finding => finding.extents.find(extent => isIn(record, extent) && extent.to + 20 >= begin)?.causes ?? [])
      .map(cause => [cause.text, [cause.at, cause.text, 'bad']]));
    const end = Math.max(begin, record.completed?.at ?? begin, ...[...causes.values()].map(step => step[0]));
    const steps = [...own, ...this.otherSteps(record), ...causes.values(), ...this.clusterSteps(record.key, begin, end)];
    for (const [at, text, tone] of steps.sort((a, b) => a[0] - b[0])) {
      const row = element(byId('steps'), 'tr');
      Object.assign(element(element(row, 'td', '', 'n'), 'a', seconds(at)), {href: '#logs', title: 'Server logs around this time'}).dataset.at = at;
      element(row, 'td', text, tone).style.width = '100%';
    }
    const anomalies = record.findings.map(finding => `${finding.kind} (${finding.grade})`).join(', ');
    byId('traced').textContent = `Value ${record.value} of ${record.key}${record.offset < 0 ? '' : ', offset ' + record.offset}`
      + `${anomalies && ': ' + anomalies}.${record.reads ? '' : ' No consumer ever read it.'}`;
  }
}
