
// Renders the record trace, the server log lines around a time, and the suggested commands. RunReport provides the data.

const OUTCOMES = {
  'ok': 'the send is acknowledged', 'fail': 'the send fails, with no effect', 'info': 'the outcome of the send is unknown',
  'ok-txn': 'its transaction commits', 'fail-txn': 'its transaction aborts', 'info-txn': 'the outcome of its transaction is unknown',
};

async function load() {
  const text = atob(byId('data').textContent);
  const bytes = new Uint8Array(text.length).map((_, i) => text.charCodeAt(i));
  const data = await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('gzip'))).json();
  const step = ([process, at, offset]) => at === undefined ? null : {process, at, offset};
  data.records = data.records.map(([key, value, numbers, outcome, error, reads, ...steps]) => {
    const [sent, completed, firstRead, lastRead] = steps.map(step);
    const findings = numbers.map(number => data.findings[number]);
    const rank = findings.length ? (findings[0].grade === 'violation' ? 3 : 2) : outcome.startsWith('ok') ? 0 : 1;
    const offset = completed?.offset >= 0 ? completed.offset : firstRead?.offset ?? -1;
    return {key, value, findings, outcome, error, reads, sent, completed, firstRead, lastRead, rank, offset};
  });
  return data;
}

class RecordTrace {
  constructor(data) {
    this.data = data;
    const order = record => data.findings.indexOf(record.findings[0]);
    this.anomalies = data.records.filter(record => record.findings.length)
      .sort((a, b) => order(a) - order(b) || (a.key > b.key) - (a.key < b.key) || a.offset - b.offset);
    const show = record => {
      this.trace(record);
      byId('story').scrollIntoView();
    };
    this.timeline = new Timeline(data, {
      record: show,
      moment: (at, text) => {
        byId('picked').textContent = text + '. ';
        element(byId('picked'), 'a', 'Server logs').href = '#logs';
        this.showLines(at);
      },
      extent: (finding, extent) => {
        const record = this.anomalies.find(each => each.findings.includes(finding) && this.isIn(each, extent));
        record ? show(record) : this.timeline.on.moment(extent.from, extent.headline);
      },
    });
    [...new Set(data.records.map(record => record.key))].sort().forEach(key => element(byId('record-key'), 'option', key).value = key);
    byId('trace').onclick = () => this.find();
    byId('record').onkeydown = event => { if (event.key === 'Enter') this.find(); };
    byId('filter').oninput = () => this.showLines(this.moment);
    for (const [id, direction] of [['previous', -1], ['following', 1]]) {
      byId(id).hidden = this.anomalies.length < 2;
      byId(id).onclick = () => this.trace(this.anomalies.at((this.anomalies.indexOf(this.record) + direction) % this.anomalies.length));
    }
    addEventListener('click', ({target}) => target.dataset?.at && this.showLines(Number(target.dataset.at)));
    const latency = record => record ? record.completed.at - record.sent.at : -1;
    const first = this.anomalies[0] ?? this.timeline.dots.reduce((slowest, each) => latency(each) > latency(slowest) ? each : slowest, null);
    first ? this.trace(first) : this.showLines(data.from);
  }

  isIn(record, extent) {
    return extent.key === record.key && extent.first <= record.offset && record.offset <= extent.last;
  }

  find() {
    const [key, by, wanted] = [byId('record-key').value, byId('record-by').value, byId('record').value.trim()];
    const found = this.data.records.filter(record => record.key === key && String(record[by]) === wanted).sort((a, b) => b.rank - a.rank);
    if (found.length) return this.trace(found[0]);
    byId('steps').replaceChildren();
    byId('traced').textContent = `This report has no record with ${by} ${wanted} in ${key}. "sunder explain" searches the entire history.`;
  }

  /** Returns [time, text, class] for each client operation on a record. */
  ownSteps({value, sent, completed, firstRead, lastRead, outcome, error, reads}) {
    const where = step => step.offset < 0 ? '' : ' at offset ' + step.offset;
    return [
      sent && [sent.at, `client ${sent.process} sends value ${value}`],
      completed && [completed.at, OUTCOMES[outcome] + where(completed) + (error && ': ' + error)],
      firstRead && [firstRead.at, `client ${firstRead.process} reads it${where(firstRead)}`],
      lastRead && [lastRead.at, `client ${lastRead.process} reads it${where(lastRead)}, the last of ${reads} reads`],
    ].filter(Boolean).map(step => [...step, 'strong']);
  }

  /** Returns the steps of other records at the same offset. */
  otherSteps(record) {
    return this.data.records.filter(other => other !== record && other.key === record.key && other.offset === record.offset && other.offset >= 0)
      .flatMap(({value, offset, outcome, completed, firstRead}) => [
        outcome.startsWith('ok') && [completed.at, `another record, value ${value}, is acknowledged at offset ${offset}`],
        firstRead && [firstRead.at, `client ${firstRead.process} reads another record, value ${value}, at offset ${firstRead.offset}`],
      ]).filter(Boolean);
  }

  /** Returns the faults and leader changes in a period as steps. */
  clusterSteps(key, from, to) {
    const states = this.data.partitions.find(partition => partition.key === key)?.states ?? [];
    return [
      ...this.data.faults.filter(fault => fault.from <= to && fault.to >= from).map(fault => [fault.from, `fault ${fault.id}: ${fault.what}, ${fault.span}`]),
      ...states.filter((state, i) => state[0] <= to && !(states[i + 1]?.[0] <= from)).map(state => [state[0], describeState(state)]),
    ].map(step => [...step, 'faint']);
  }

  trace(record) {
    this.record = record;
    const own = this.ownSteps(record);
    const begin = own[0]?.[0] ?? this.data.from;
    // Offsets are reused after a truncation, and may be lost again.
    const causes = new Map(record.findings.flatMap(finding => finding.extents.find(extent => this.isIn(record, extent) && extent.to + 20 >= begin)?.causes ?? [])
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
    this.showLines(causes.values().next().value?.[0] ?? end);
  }

  showLines(moment) {
    this.moment = moment;
    this.timeline.point(moment);
    const wanted = byId('filter').value.toLowerCase();
    const lines = this.data.lines.filter(line => (line.node + ' ' + line.text).toLowerCase().includes(wanted));
    const before = lines.filter(line => line.ms < moment - 20).length;
    const first = Math.max(0, before - 100);
    const body = byId('lines');
    body.replaceChildren();
    for (const line of lines.slice(first, before + 200)) {
      const row = element(body, 'tr', '', Math.abs(line.ms - moment) <= 20 ? 'hit' : '');
      element(row, 'td', seconds(line.ms), 'n');
      element(row, 'td', line.node, 'short');
      element(row, 'td', line.text);
    }
    body.closest('.scroll').scrollTop = body.rows[Math.max(0, before - first - 3)]?.offsetTop ?? 0;
    byId('around').value = this.data.lines.length ? `${body.rows.length} of ${lines.length} lines of all nodes, around ${seconds(moment)}`
      : 'No server logs were saved with this history.';
  }
}

/** Points the commands at the report's current directory, which differs from the original after a download. */
function offerCommands() {
  if (document.body.dataset.inRun === 'true' && location.protocol === 'file:' && !location.pathname.includes('/latest/')) {
    const directory = decodeURIComponent(location.pathname).replace(/\/[^/]*$/, '');
    const quoted = /^[\w./-]+$/.test(directory) ? directory : `'${directory.replaceAll("'", "'\\''")}'`;
    document.querySelectorAll('.subject').forEach(subject => subject.textContent = quoted);
  }
  // The report server does not serve the nodes' configuration files.
  if (location.hostname === 'localhost') document.querySelectorAll('.files a[href$=".properties"]').forEach(link => link.removeAttribute('href'));
  document.querySelectorAll('.copy').forEach(button => button.onclick = () => {
    getSelection().selectAllChildren(button.nextElementSibling);
    navigator.clipboard?.writeText(button.nextElementSibling.textContent)
      .then(() => button.textContent = 'Copied', () => button.textContent = 'Press Ctrl+C');
  });
}

offerCommands();
load().then(data => {
  new RecordTrace(data);
  document.body.dataset.ready = Math.round(performance.now());
});
