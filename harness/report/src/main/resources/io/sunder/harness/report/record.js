
// The Record tab: everything that happened to one record, in time order.

const OUTCOMES = {
  'fail': 'the send fails, with no effect', 'info': 'the outcome of the send is unknown',
  'ok-txn': 'its transaction commits', 'fail-txn': 'its transaction aborts', 'info-txn': 'the outcome of its transaction is unknown',
};

const isIn = (record, extent) => extent.key === record.key && extent.first <= record.offset && record.offset <= extent.last;

/** Selects a record, its partition and the time of its last client operation, and opens the Record tab. */
function showRecord(record) {
  const drawn = report.data.partitions.some(partition => partition.key === record.key);
  report.select({record, time: (record.completed ?? record.sent ?? record.firstRead)?.at ?? report.selection.time, ...drawn && {partition: record.key}});
  report.open('record-events');
}

report.tab('record-events', () => {
  const trace = new RecordTrace();
  return changed => changed.has('record') && report.selection.record && trace.trace(report.selection.record);
});

class RecordTrace {
  constructor() {
    const {records, anomalies} = report.data;
    [...new Set(records.map(record => record.key))].sort().forEach(key => element(byId('record-key'), 'option', key).value = key);
    byId('trace').onclick = () => this.find();
    byId('record').onkeydown = event => { if (event.key === 'Enter') this.find(); };
    for (const [id, direction] of [['previous', -1], ['following', 1]]) {
      byId(id).hidden = anomalies.length < 2;
      byId(id).onclick = () => showRecord(anomalies.at((anomalies.indexOf(report.selection.record) + direction) % anomalies.length));
    }
  }

  find() {
    const [key, by, wanted] = [byId('record-key').value, byId('record-by').value, byId('record').value.trim()];
    const found = report.data.records.filter(record => record.key === key && String(record[by]) === wanted).sort((a, b) => b.rank - a.rank);
    if (found.length) return showRecord(found[0]);
    report.select({record: undefined});
    byId('steps').replaceChildren();
    byId('traced').textContent = `This report has no record with ${by} ${wanted} in ${key}. "sunder explain" searches the entire history.`;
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
      ...states.filter((state, i) => state[0] <= to && !(states[i + 1]?.[0] <= from)).map(state => [state[0], describeState(state)]),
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
    byId('steps').replaceChildren();
    for (const [at, text, tone] of steps.sort((a, b) => a[0] - b[0])) {
      const row = element(byId('steps'), 'tr');
      Object.assign(element(element(row, 'td', '', 'n'), 'a', seconds(at)), {href: '#logs', title: 'Server logs around this time'}).dataset.at = at;
      element(row, 'td', text, tone).style.width = '100%';
    }
    const anomalies = record.findings.map(finding => `${finding.kind} (${finding.grade})`).join(', ');
    byId('traced').textContent = `Value ${record.value} of ${record.key}${record.offset < 0 ? '' : ', offset ' + record.offset}`
      + `${anomalies && ': ' + anomalies}.${record.reads ? '' : ' No consumer ever read it.'}`;
    byId('record-key').value = record.key;
    byId('record').value = record[byId('record-by').value];
  }
}
